// The browser's side of the exercises, loaded when one opens: styles, engine, editor and threads.

import { wire } from './own-wire.js';
import { start as startEngine } from './own-engine.js';

/** A thread that is within one call for so long is ended: some functions of arrays count no steps. */
const SILENCE_MS = 1_500;
/** The longest time for one run, which the page then plays itself. */
const LONGEST_RUN_MS = 10_000;
const LOOK_MS = 100;

/** @type {WebAssembly.Module | undefined} */
let quickjs;
/** @type {import('../editor/editor.js').Editor | undefined} */
let editor;
/** The functions that end the running threads. @type {(() => void)[]} */
const ends = [];

/** @param {string} file */
const beside = (file) => new URL(file, import.meta.url).href;

/** Loads all that an exercise needs. @param {string} js the address of the page's program */
export async function start(js) {
  /** @type {[typeof import('../editor/editor.js'), void]} */
  const [{ Editor }] = await Promise.all([import(beside('own-editor.js')), loadEngine()]);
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
    stop: () => ends.splice(0).forEach((end) => end()),
    /** @type {(module: unknown, rest: unknown, job: unknown, searches: boolean, hear: (news: unknown) => void) => void} */
    work: (module, rest, job, searches, hear) => thread({ js, quickjs, module, rest, job }, searches ? Infinity : LONGEST_RUN_MS, hear),
  };
}

async function loadEngine() {
  if (!quickjs) {
    const styles = new Promise((onload, onerror) => {
      document.body.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: beside('own.css'), onload, onerror }));
    });
    const [answer] = await Promise.all([fetch(beside('quickjs.wasm')), styles]);
    quickjs = await WebAssembly.compile(await answer.arrayBuffer());
  }
  await startEngine(quickjs, () => {});
}

/**
 * Starts a thread. `hear` gets its news; 'silent' if it had to be ended, 'failed' if it could not start, or died.
 * @param {object} begin
 * @param {number} longest
 * @param {(news: unknown) => void} hear
 */
function thread(begin, longest, hear) {
  const worker = new Worker(beside('own-thread.js'), { type: 'module' });
  // Counted in looks, not by the clock: while the page itself is busy it hears nothing.
  let [hasBegun, silent, spent] = [false, 0, 0];
  const watch = setInterval(() => {
    if (hasBegun && (SILENCE_MS <= (silent += LOOK_MS) || longest <= (spent += LOOK_MS))) fail('silent');
  }, LOOK_MS);
  const end = () => {
    clearInterval(watch);
    worker.onmessage = null;
    worker.terminate();
  };
  const fail = (/** @type {string} */ why) => {
    end();
    hear(why);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    fail('failed');
  };
  worker.onmessage = ({ data }) => {
    if (data === 'failed') return fail('failed');
    [hasBegun, silent] = [true, 0];
    if (data === 'done') end();
    else if (data !== 'beat') hear(data);
  };
  worker.postMessage(begin);
  ends.push(end);
}
