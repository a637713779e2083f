// The parts of the editor that need the browser's layout or its keys. Tab indents unless Escape came before
// it, Enter keeps the indentation, and Alt with an arrow goes to the next open cell.

const EDITOR = '.own-code:not(.is-folded) textarea';
const INDENT = '  ';

let leaves = false;
/** The element that got the focus last, which a cell loses when it closes. @type {EventTarget | null} */
let focused = null;
addEventListener('focusin', ({ target }) => { focused = target; });
/** The fields in which the browser has something to undo. @type {WeakSet<EventTarget>} */
const typedIn = new WeakSet();
addEventListener('input', ({ target }) => target && typedIn.add(target));

/** Types a text, so that the browser can undo it. @param {string} text */
const type = (text) => document.execCommand('insertText', false, text);

/** @param {string} line */
const indentOf = (line) => line.slice(0, line.length - line.trimStart().length);

addEventListener('keydown', (event) => {
  const { target, key } = event;
  if (!(target instanceof HTMLTextAreaElement) || !target.matches(EDITOR)) return;
  const isPlain = !(event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || event.isComposing);
  if (isPlain && key === 'Tab' && !leaves && type(INDENT)) event.preventDefault();
  if (isPlain && key === 'Enter') {
    const line = target.value.slice(0, target.selectionStart).split('\n').pop() ?? '';
    if (type(`\n${indentOf(line)}${line.endsWith('{') ? INDENT : ''}`)) event.preventDefault();
  }
  if (event.ctrlKey || event.metaKey) {
    const undo = document.querySelector('.own .undoes');
    if (key === 'Enter') target.closest('.own-code')?.scrollTo({ left: 0 });
    if (key === 'z' && !typedIn.has(target) && undo instanceof HTMLElement) {
      event.preventDefault();
      undo.click();
      // The fields are new ones then.
      setTimeout(() => [...document.querySelectorAll('textarea')].find((it) => it.matches(EDITOR))?.focus());
    }
  }
  if (event.altKey && (key === 'ArrowDown' || key === 'ArrowUp')) {
    const fields = [...document.querySelectorAll(EDITOR)];
    const next = fields[fields.indexOf(target) + (key === 'ArrowDown' ? 1 : -1)];
    if (next instanceof HTMLElement) next.focus();
  }
  leaves = key === 'Escape';
});

/**
 * Scrolls to a line, from 1.
 * @param {number} number
 * @param {boolean} edits true if the caret goes to its end
 */
export function caret(number, edits) {
  const row = document.querySelector(`.own-lines > [data-line="${number}"]`);
  const box = row?.closest('.own-code');
  const field = box?.querySelector('textarea');
  if (!(field && row instanceof HTMLElement && box)) return;
  box.scrollTo(0, row.offsetTop - box.clientHeight / 2);
  if (!edits && !(focused instanceof HTMLElement && focused.closest('.is-folded'))) return;
  const [lines, place] = [field.value.split('\n'), [...box.querySelectorAll('[data-line]')].indexOf(row)];
  const end = lines.slice(0, place + 1).join('\n').length;
  field.focus({ preventScroll: true });
  field.setSelectionRange(end, end);
  if (!edits) return;
  row.scrollIntoView({ block: 'nearest' });
  if (lines[place] === '') type(indentOf(lines[place + 1] ?? ''));
}

/** Draws an arrow from the server that is asked to the line that will answer, while that is in sight. */
export function wire() {
  const picture = document.querySelector('.own-wire');
  if (!picture) return;
  const places = [`.front-column.at-${picture.getAttribute('data-place')} .front-server`, '.own-lines .is-next', '.own-code'];
  const [server, line, code] = places.map((it) => document.querySelector(it)?.getBoundingClientRect());
  let path = '';
  if (server && line && code && code.top < line.top && line.bottom < code.bottom) {
    const [from, to] = [server, line].map((it) => it.top + it.height / 2);
    const bend = Math.max(-6, Math.min(6, (to - from) / 2));
    path = `M${server.right + 4} ${from}H${code.left - 26}q6 0 6 ${bend}V${to - bend}q0 ${bend} 6 ${bend}h12m-6-5 6 5-6 5`;
  }
  picture.firstElementChild?.setAttribute('d', path);
}

for (const name of ['resize', 'scroll', 'transitionend']) addEventListener(name, wire, true);
