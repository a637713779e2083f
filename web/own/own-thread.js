// One thread that tries somebody's code. The page sends its program, the engine and the job
// (`web/src/own/threads.rs`).

import { start } from './own-engine.js';

const BEAT_MS = 50;
let last = -Infinity;

/** Tells the page that the last call has come back. */
function beat() {
  if (performance.now() - last < BEAT_MS) return;
  last = performance.now();
  postMessage('beat');
}

addEventListener('message', async ({ data: { js, quickjs, module, rest, job } }) => {
  try {
    const [{ initSync }] = await Promise.all([import(js), start(quickjs, beat)]);
    const loadTheRest = () => rest && new WebAssembly.Instance(rest, { '': Reflect.get(globalThis, 'program') });
    Object.assign(globalThis, { job, loadTheRest });
    initSync({ module });
    postMessage('done');
  } catch {
    postMessage('failed');
  }
}, { once: true });
