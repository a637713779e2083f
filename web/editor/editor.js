// The code editor of the exercises: one CodeMirror document, so that typing and buttons share one undo
// history. It lives in a shadow root, where its styles need no exception from the content security policy.

import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { Compartment, EditorState, StateEffect, StateField, Transaction } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { completion } from './completion.js';
import { decorate, extents } from './decorations.js';
import { theme } from './theme.js';

/** @typedef {import('./decorations.js').Contents} Contents */

/** @type {import('@codemirror/state').StateEffectType<import('@codemirror/view').DecorationSet>} */
const redecorate = StateEffect.define();
const decorations = StateField.define({
  create: () => Decoration.none,
  update: (old, change) => change.effects.find((it) => it.is(redecorate))?.value ?? old.map(change.changes),
  provide: (field) => EditorView.decorations.from(field),
});
const labels = new Compartment();

/** The smallest single change from one text to another, which leaves the caret in place. @param {string} old @param {string} text */
function difference(old, text) {
  const shorter = Math.min(old.length, text.length);
  let [from, tail] = [0, 0];
  while (from < shorter && old[from] === text[from]) from += 1;
  while (from + tail < shorter && old.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
  return { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
}

/** Types over a selection without the browser, whose own editing skips closed sections and adds inline styles. */
const typeOver = EditorView.domEventHandlers({
  beforeinput({ inputType, data, isComposing, cancelable }, view) {
    const { from, to } = view.state.selection.main;
    if (inputType !== 'insertText' || !data || isComposing || !cancelable || from === to) return false;
    const insert = () => view.state.update(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    if (!view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert());
    return true;
  },
});

export class Editor {
  host = document.createElement('div');
  root = this.host.attachShadow({ mode: 'open' });
  /** The contents that the decorations show, as JSON. */
  drawn = '';

  /**
   * @param {HTMLElement} parent
   * @param {Contents} contents
   * @param {(input: string | number) => void} notify gets the typed code, or the section to open or close
   */
  constructor(parent, contents, notify) {
    this.contents = contents;
    this.notify = notify;
    parent.append(this.host);
    // The page handles Ctrl+Enter.
    const run = ['Mod-Enter', 'Ctrl-Enter'].map((key) => ({ key, run: () => true }));
    const keys = [...run, { key: 'Tab', run: acceptCompletion }, indentWithTab, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap];
    this.view = new EditorView({
      doc: contents.code,
      parent: this.root,
      root: this.root,
      extensions: [
        javascriptLanguage, theme, decorations, labels.of([]), lineNumbers(), history(), indentOnInput(), bracketMatching(),
        closeBrackets(), typeOver, completion(() => this.contents.api), keymap.of(keys), EditorState.tabSize.of(2),
        // On focus by keyboard, the browser would put the caret before the first heading.
        EditorView.domEventObservers({ focus: (_, view) => view.focus() }),
        EditorView.updateListener.of((update) => this.#changed(update)),
      ],
    });
  }

  /** @param {import('@codemirror/view').ViewUpdate} update */
  #changed({ docChanged, transactions, state }) {
    if (docChanged) this.drawn = '';
    if (transactions.some((it) => it.annotation(Transaction.remote))) return;
    const isMoved = transactions.some((it) => it.isUserEvent('select')) && state.selection.main.empty;
    const input = docChanged ? state.sliceDoc() : isMoved ? this.#closedAtCaret() : -1;
    // The page redraws in answer, which must not happen during an update.
    if (input !== -1) queueMicrotask(() => this.notify(input));
  }

  /** The closed section that holds the caret, or -1. @returns {number} */
  #closedAtCaret() {
    const [{ doc, selection }, { sections }] = [this.view.state, this.contents];
    const { head } = selection.main;
    return this.drawn ? extents(doc, sections).findIndex(([from, to], place) => !sections[place].is_open && from <= head && head <= to) : -1;
  }

  /** @param {HTMLElement} parent @param {Contents} contents */
  show(parent, contents) {
    const { view } = this;
    if (this.host.parentNode !== parent) parent.append(this.host);
    if (contents.edition !== this.contents.edition) {
      view.dispatch({ changes: difference(view.state.sliceDoc(), contents.code), annotations: [Transaction.remote.of(true), isolateHistory.of('full')] });
    }
    this.contents = contents;
    const json = JSON.stringify(contents);
    // The page can be a keystroke behind.
    if (json === this.drawn || contents.code !== view.state.sliceDoc()) return;
    this.drawn = json;
    const heading = this.root.activeElement?.getAttribute('data-place');
    const attributes = {
      tabindex: '0',
      'aria-label': (contents.sections.find((it) => it.is_open) ?? contents.sections[0]).title,
      'aria-description': contents.description,
      'aria-invalid': String(contents.marks.some(([, look]) => look === 'is-blamed')),
    };
    view.dispatch({ effects: [redecorate.of(decorate(view.state.doc, contents, this.notify)), labels.reconfigure(EditorView.contentAttributes.of(attributes))] });
    /** @type {HTMLElement | null} */ (this.root.querySelector(`[data-place="${heading}"]`))?.focus();
  }

  /** Scrolls to a line, from 1. @param {number} number @param {boolean} edits true if the caret goes to its end */
  reveal(number, edits) {
    const { view } = this;
    const { doc } = view.state;
    if (number < 1) return;
    const line = doc.line(Math.min(number, doc.lines));
    if (edits) {
      const insert = line.text ? '' : /^ */.exec(doc.sliceString(line.to + 1))?.[0] ?? '';
      view.focus();
      view.dispatch({ changes: { from: line.to, insert }, selection: { anchor: line.to + insert.length }, effects: EditorView.scrollIntoView(line.from, { yMargin: 40 }) });
      return;
    }
    if (this.#closedAtCaret() !== -1) view.dispatch({ selection: { anchor: line.to } });
    // Only the editor scrolls: on a phone the page stays at the picture.
    view.requestMeasure({
      read: () => view.lineBlockAt(Math.min(line.from, view.state.doc.length)).top - view.scrollDOM.clientHeight / 2,
      write: (top) => view.scrollDOM.scrollTo(0, top),
    });
  }
}
