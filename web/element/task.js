// `embed-task.js`: the task and the buttons below an operated figure, in the markup that `web/styles/task.css` describes.

import styles from '../styles/task.css';

/** @typedef {import('../embed.d.ts').RaftPlaygroundEvents['task']} Task */

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);

/** @param {string} className @param {Element[]} children */
function span(className, ...children) {
  const element = Object.assign(document.createElement('span'), { className });
  element.append(...children);
  return element;
}

/** Changes a text only if it differs, so that a screen reader does not repeat it. @param {Element | null} element @param {string} text */
function setText(element, text) {
  if (element && element.textContent !== text) element.textContent = text;
}

class TaskPanel {
  #player;
  /** @type {Element | undefined} The panel of a figure that was not rendered. */
  #created;
  /** @type {Task | undefined} */
  #task;

  /** @param {import('../embed.d.ts').RaftPlaygroundElement} player */
  constructor(player) {
    this.#player = player;
    player.shadowRoot?.adoptedStyleSheets.push(sheet);
    player.addEventListener('click', (event) => this.#click(/** @type {MouseEvent} */ (event)));

    // The buttons show from now on. An article has kept the clicks on them so far.
    this.#panel?.setAttribute('data-ready', '');
    player.dispatchEvent(new Event('buttonsready'));
  }

  get #panel() {
    return this.#player.querySelector('.raft-task') ?? this.#created;
  }

  /** The buttons, with Start again last. */
  get #buttons() {
    return [...this.#panel?.querySelectorAll('button') ?? []];
  }

  /** Handles a click in the figure. One on the picture presses the first button. @param {MouseEvent} event */
  #click(event) {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    const path = event.composedPath();
    const buttons = this.#buttons;
    const isOnPicture = path.some((it) => it instanceof SVGElement);
    const button = isOnPicture ? buttons[0] : buttons.find((it) => path.includes(it));
    if (!button) return;
    event.preventDefault();

    // Start again disappears, and would take the focus with it.
    const isReset = button === buttons.at(-1);
    if (isReset) buttons[0].focus({ preventScroll: true });

    button.ariaBusy = 'true';
    const request = isReset ? this.#player.reset() : this.#player.press(buttons.indexOf(button));
    request.then(() => this.show(this.#task), (error) => this.#refuse(error.message)).finally(() => {
      button.ariaBusy = null;
    });
  }

  /** Shows the task as the player reports it. @param {Task} [task] */
  show(task) {
    if (!task) return;
    this.#task = task;
    const slot = this.#player.shadowRoot?.querySelector('slot[name=task]');
    if (!slot || task.buttons.length === 0) return;

    const panel = this.#panel ?? this.#create(slot);
    panel.ariaLabel = task.goal;
    panel.querySelector('.raft-lines')?.setAttribute('data-goal', task.goal);
    setText(panel.querySelector('.raft-says'), task.says);
    setText(panel.querySelector('.raft-then'), task.conclusion);

    panel.classList.remove('raft-refused');
    panel.classList.toggle('raft-missed', task.missed === true);
    panel.classList.toggle('raft-won', task.won);
    panel.classList.toggle('raft-touched', task.clicks > 0);
    panel.classList.toggle('raft-stuck', task.stuck);
    this.#showButtons(panel, task);
  }

  /** Updates the buttons in place, so that one keeps the focus. @param {Element} panel @param {Task} task */
  #showButtons(panel, task) {
    const all = [...task.buttons, { label: task.again, disabled: false }];
    if (this.#buttons.length !== all.length) {
      const created = all.map(() => Object.assign(document.createElement('button'), { type: 'button' }));
      panel.querySelector('.raft-buttons')?.replaceChildren(...created);
    }

    const buttons = this.#buttons;
    all.forEach(({ label, disabled }, position) => {
      setText(buttons[position], label);
      buttons[position].ariaDisabled = disabled ? 'true' : null;
    });
    Object.assign(buttons[task.buttons.length], { className: 'raft-again', ariaLabel: task.again });
  }

  /** Says why a button did nothing, and then returns to the task. @param {string} reason */
  #refuse(reason) {
    const READING_MS = 4000;
    const panel = this.#panel;
    // A player that did not start has its own message.
    if (!panel || !this.#task) return;

    panel.classList.remove('raft-won');
    panel.classList.add('raft-refused');
    setText(panel.querySelector('.raft-says'), reason);
    setTimeout(() => this.show(this.#task), READING_MS);
  }

  /** @param {Element} slot */
  #create(slot) {
    const says = Object.assign(span('raft-says'), { role: 'status' });
    const panel = span('raft-task', span('raft-lines', says, span('raft-then')), span('raft-buttons'));
    panel.role = 'group';
    panel.dataset.ready = '';
    slot.append(panel);
    this.#created = panel;
    return panel;
  }
}

/** @type {WeakMap<Element, TaskPanel>} */
const panels = new WeakMap();

/** Gives an element its panel, and shows a task in it. @param {import('../embed.d.ts').RaftPlaygroundElement} player @param {Task} [task] */
export function show(player, task) {
  const panel = panels.get(player) ?? new TaskPanel(player);
  panels.set(player, panel);
  panel.show(task);
}
