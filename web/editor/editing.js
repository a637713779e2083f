// The editing behaviour that both editors share.

import { EditorView } from '@codemirror/view';

/** The smallest single change from one text to another, which leaves the caret in place. @param {string} old @param {string} text */
export function difference(old, text) {
  const shorter = Math.min(old.length, text.length);
  let [from, tail] = [0, 0];
  while (from < shorter && old[from] === text[from]) from += 1;
  while (from + tail < shorter && old.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
  return { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
}

/** Types over a selection without the browser, whose own editing skips closed sections and adds inline styles. */
export const typeOver = EditorView.domEventHandlers({
  beforeinput({ inputType, data, isComposing, cancelable }, view) {
    const { from, to } = view.state.selection.main;
    if (inputType !== 'insertText' || !data || isComposing || !cancelable || from === to) return false;
    const insert = () => view.state.update(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    if (!view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert());
    return true;
  },
});
