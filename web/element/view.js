// The shadow tree of an element: its picture or a link, the player in their place, the Play button and a failure.

import { PLAY_LABELS } from 'build:languages';
import styles from './element.css';
import { create } from './page.js';

/**
 * @typedef {object} Appearance
 * @property {string} title the element's; may be empty
 * @property {string} link the address of its run
 * @property {Record<string, string>} options
 * @property {Element | null} picture the picture of that run
 * @property {string} height that of the player, in pixels
 * @property {import('./player.js').Player} [player]
 * @property {boolean} loadsOnClick
 * @property {boolean} hasTask
 * @property {{ message: string, retry?: () => void }} [failure]
 */

const PRODUCT = 'Raft Playground';
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);

export class View {
  button = create('button');
  #picture = create('slot');
  #link = create('a', { target: '_blank', className: 'link' });
  #task = create('slot', { name: 'task' });
  #alert = create('p', { role: 'alert' });
  /** The failure that the alert shows. @type {Appearance['failure']} */
  #failure;

  /** @param {Element} element */
  constructor(element) {
    const root = element.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    root.append(this.#picture, this.#link, this.button, this.#task, this.#alert);
  }

  /** Shows a frame that has its address, so that loading it adds no entry to the browser's history. @param {HTMLIFrameElement} frame */
  add(frame) {
    this.#picture.after(frame);
  }

  /** @param {Appearance} appearance */
  draw({ title, link, options, picture, height, player, loadsOnClick, hasTask, failure }) {
    const isReady = Boolean(player?.isReady);
    const isPending = !isReady && !failure;

    const pictureClass = picture?.matches('.raft-figure') ? 'picture figure' : 'picture';
    this.#picture.className = picture ? pictureClass : '';
    this.#picture.style.colorScheme = options.theme === 'auto' ? '' : options.theme;
    this.#task.hidden = !hasTask;

    if (player) {
      const { frame } = player;
      Object.assign(frame, { part: 'player', title: title || PRODUCT, height, className: isReady ? 'ready' : '', inert: !isReady });
      if (isReady && this.button.matches(':focus-visible')) frame.focus({ preventScroll: true });
    }

    // The link stands in for a missing picture, until the player is there.
    const hasButton = loadsOnClick && isPending && !hasTask && Boolean(picture || !player);
    Object.assign(this.#link, { href: link, textContent: title || PRODUCT });
    this.#link.classList.toggle('placeholder', isPending && !picture && !hasButton);
    this.#link.style.setProperty('--raft-height', `${parseInt(height)}px`);

    const label = PLAY_LABELS[options.lang.slice(0, 2).toLowerCase()] ?? PLAY_LABELS.en;
    const ariaLabel = title ? `${label}: ${title}` : label;
    Object.assign(this.button, { part: 'play', hidden: !hasButton, ariaLabel, ariaBusy: player ? 'true' : null, textContent: picture ? label : ariaLabel });

    this.#alert.hidden = !failure;
    if (failure && failure !== this.#failure) this.#drawFailure(failure, link);
    this.#failure = failure;
  }

  /** @param {NonNullable<Appearance['failure']>} failure @param {string} href */
  #drawFailure({ message, retry }, href) {
    this.#alert.replaceChildren(create('span', { textContent: `${PRODUCT}: ${message}` }));
    if (!retry) return;

    this.#alert.append(create('button', { textContent: 'Retry', onclick: retry }));
    // The link of a scenario file leads to that file.
    if (href.includes('#')) this.#alert.append(create('a', { textContent: 'Open in the playground', target: '_blank', href }));
  }
}
