// The scenario editor. Parsing, completion and messages come from Rust (`web/src/tools/scenario/field.rs`).

import { acceptCompletion, autocompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, Transaction } from '@codemirror/state';
import { EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { difference, typeOver } from './editing.js';
import { scenarioSyntax } from './scenario-syntax.js';
import { theme } from './theme.js';

/**
 * @typedef {{ line: number, column: number, message: string, is_error: boolean, fix?: string }} Problem
 * @typedef {{ text: string, label: string, problems: Problem[] }} Contents
 * @typedef {{ Write: string } | { TypeOver: string } | { PasteOver: string } | { Follow: number } | { Fix: [number, number] } | 'Run'} Input
 */

/** The pause in typing after which the run follows, in milliseconds. */
const FOLLOW_MS = 300;

const labels = new Compartment();
const look = [
  syntaxHighlighting(HighlightStyle.define([{ tag: tags.name, fontWeight: '700' }])),
  EditorView.theme({
    '.cm-activeLine': { background: 'color-mix(in srgb, var(--accent) 6%, transparent)' },
    '.cm-lintRange': { backgroundImage: 'none !important', textDecoration: 'underline wavy var(--warning)', textUnderlineOffset: '0.2em' },
    '.cm-lintRange-error': { textDecorationColor: 'var(--danger)' },
    '.cm-tooltip': { maxWidth: 'min(42em, 90vw)' },
    '.cm-tooltip .cm-completionDetail': { marginLeft: '1em' },
  }),
];

/**
 * The input for a changed text. One that keeps nothing of the old text but white space starts another run.
 * @param {import('@codemirror/view').ViewUpdate} update
 * @returns {Input}
 */
function inputOf({ changes, startState, state, transactions }) {
  const text = state.sliceDoc();
  let kept = '';
  changes.iterGaps((from, _, length) => { kept += startState.sliceDoc(from, from + length); });

  // An input method replaces its own letters while it composes them.
  const isComposing = transactions.some((it) => it.isUserEvent('input.type.compose') && !it.isUserEvent('input.type.compose.start'));
  if (kept.trim() || isComposing) return { Write: text };

  const isTyped = transactions.some((it) => it.isUserEvent('input.type') || it.isUserEvent('delete'));
  return isTyped ? { TypeOver: text } : { PasteOver: text };
}

export class ScenarioEditor {
  /** The texts that were typed and that the page has not shown yet. @type {string[]} */
  #sent = [];
  /** The text that the page showed last. */
  #shown = '';
  #timer = 0;
  #notify;
  #view;

  /**
   * @param {HTMLElement} host
   * @param {(input: Input) => void} notify
   * @param {(line: string) => [string, string][]} complete gives the words that can end a line, with their meanings
   */
  constructor(host, notify, complete) {
    // The page redraws in answer, which must not happen during an update.
    this.#notify = (/** @type {Input} */ input) => queueMicrotask(() => notify(input));
    const cancel = () => clearTimeout(this.#timer);
    const run = () => {
      cancel();
      this.#notify('Run');
      return true;
    };
    /** @type {import('@codemirror/autocomplete').CompletionSource} */
    const source = ({ state, pos, explicit }) => {
      const line = state.sliceDoc(state.doc.lineAt(pos).from, pos);
      if (!line.trim() && !explicit) return null;
      return { from: pos - line.length + line.search(/\S*$/), options: complete(line).map(([label, detail]) => ({ label, detail })), filter: false };
    };
    const isReadOnly = Boolean(host.closest('fieldset:disabled'));
    const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    this.#view = new EditorView({
      parent: root,
      root,
      extensions: [
        scenarioSyntax, look, theme, labels.of([]), lineNumbers(), highlightActiveLine(), history(), typeOver, EditorView.lineWrapping,
        EditorState.readOnly.of(isReadOnly), autocompletion({ override: [source], icons: false }),
        keymap.of([{ key: 'Mod-Enter', run }, { key: 'Ctrl-Enter', run }, { key: 'Tab', run: acceptCompletion }, ...defaultKeymap, ...historyKeymap]),
        // The page opens a dropped file.
        EditorView.domEventHandlers({ blur: cancel, drop: (event) => Boolean(event.dataTransfer?.files.length) }),
        EditorView.updateListener.of((update) => this.#changed(update)),
      ],
    });
  }

  /** @param {import('@codemirror/view').ViewUpdate} update */
  #changed(update) {
    const { docChanged, transactions, state } = update;
    if (transactions.some((it) => it.annotation(Transaction.remote))) return;
    if (docChanged) {
      this.#sent.push(state.sliceDoc());
      this.#notify(inputOf(update));
    }
    if (docChanged || transactions.some((it) => it.isUserEvent('select')) && state.selection.main.empty) this.#follow();
  }

  #follow() {
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => {
      const { doc, selection } = this.#view.state;
      this.#notify({ Follow: doc.lineAt(selection.main.head).number });
    }, FOLLOW_MS);
  }

  /** @param {Contents} contents */
  show({ text: raw, label, problems }) {
    const view = this.#view;
    const text = view.state.toText(raw).toString();
    // The page can be some keystrokes behind.
    const echo = this.#sent.lastIndexOf(text);
    if (echo === -1 && text !== this.#shown) {
      const isFirst = !view.state.doc.length;
      view.dispatch({
        changes: difference(view.state.sliceDoc(), text),
        annotations: [Transaction.remote.of(true), isolateHistory.of('full'), Transaction.addToHistory.of(!isFirst)],
      });
    }
    this.#shown = text;
    this.#sent = text === view.state.sliceDoc() ? [] : this.#sent.slice(echo + 1);
    if (this.#sent.length) return;
    const attributes = { tabindex: '0', 'aria-label': label, 'aria-invalid': String(problems.some((it) => it.is_error)) };
    view.dispatch(setDiagnostics(view.state, problems.map((it, place) => this.#diagnostic(it, place))), {
      effects: labels.reconfigure(EditorView.contentAttributes.of(attributes)),
    });
  }

  /** @param {Problem} problem @param {number} place @returns {import('@codemirror/lint').Diagnostic} */
  #diagnostic({ line, column, message, is_error, fix }, place) {
    const start = this.#position(line, column);
    const { from, to } = this.#view.state.doc.lineAt(start);
    // An error marks its word. A warning, or something that is missing, marks the line.
    const word = is_error ? this.#view.state.sliceDoc(start, to).search(/\s|$/) : 0;
    const actions = fix ? [{ name: fix, apply: () => this.#notify({ Fix: [place, line] }) }] : [];
    return { ...(word ? { from: start, to: start + word } : { from, to }), severity: is_error ? 'error' : 'warning', message, actions };
  }

  /** The offset of a line and a column, which counts characters from 1. @param {number} number @param {number} column */
  #position(number, column) {
    const { doc } = this.#view.state;
    const { from, text } = doc.line(Math.max(1, Math.min(number, doc.lines)));
    return from + [...text].slice(0, column - 1).join('').length;
  }

  /** Moves the caret and the focus there. @param {number} line @param {number} column */
  reveal(line, column) {
    this.#view.focus();
    this.#view.dispatch({ selection: { anchor: this.#position(line, column) }, scrollIntoView: true });
    this.#follow();
  }

  destroy() {
    clearTimeout(this.#timer);
    this.#view.destroy();
  }
}
