// The browser's side of the exercises, loaded when one opens: styles, engine and editor.

import quickjsAddress from '@jitl/quickjs-ng-wasmfile-release-sync/wasm';
import styles from '../styles/exercises/index.css';
import { wire } from './own-wire.js';

/** @type {WebAssembly.Module | undefined} */
let quickjs;
/** @type {import('../editor/editor.js').Editor | undefined} */
let editor;

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);

/** Loads all that an exercise needs. */
export async function start() {
  const [{ Editor }, engine] = await Promise.all([import('../editor/index.js'), loadEngine()]);
  editor?.view.destroy();
  editor = undefined;
  return {
    /** @type {(contents: import('../editor/editor.js').Contents, notify: (input: string | number) => void) => void} */
    draw(contents, notify) {
      const parent = document.querySelector('.own-code');
      if (!(parent instanceof HTMLElement)) return;
      editor ??= new Editor(parent, contents, notify);
      editor.show(parent, contents);
      editor.view.scrollDOM.onscroll = wire;
      wire();
    },
    /** @type {(line: number, edits: boolean) => void} */
    caret: (line, edits) => editor?.reveal(line, edits),
    engine,
  };
}

/** Starts QuickJS on this thread. Returns what a worker needs to start it too. */
async function loadEngine() {
  const compile = async () => WebAssembly.compile(await (await fetch(new URL(quickjsAddress, import.meta.url))).arrayBuffer());
  const [{ script, start: startEngine }, module] = await Promise.all([import('./own-engine.js'), quickjs ?? compile()]);
  quickjs = module;
  await startEngine(module, () => {});
  return { script, module };
}
