// The keys of the editor: Tab indents unless Escape came before it, and Enter keeps the indentation.

const EDITOR = '.own-code textarea';
const INDENT = '  ';

let leaves = false;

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
  leaves = key === 'Escape';
});

/**
 * Scrolls to a line, from 1.
 * @param {number} number
 * @param {boolean} edits true if the caret goes to its end
 */
export function caret(number, edits) {
  const [field, row] = [document.querySelector(EDITOR), document.querySelector(`.own-lines > :nth-child(${number})`)];
  const box = field?.closest('.own-code');
  if (!(field instanceof HTMLTextAreaElement && row instanceof HTMLElement && box)) return;
  box.scrollTop = row.offsetTop - box.clientHeight / 2;
  if (!edits) return;
  const lines = field.value.split('\n');
  const end = lines.slice(0, number).join('\n').length;
  field.focus({ preventScroll: true });
  field.setSelectionRange(end, end);
  row.scrollIntoView({ block: 'nearest' });
  if (lines[number - 1] === '') type(indentOf(lines[number] ?? ''));
}
