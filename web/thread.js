// The start of every worker (`web/src/workers.rs`). The page sends its own program, which needs no second
// download, and the task. For a user's server it also sends the JavaScript engine.

const BEAT_MS = 50;
let last = -Infinity;

/** Tells the page that the last call has come back. */
function beat() {
  if (performance.now() - last < BEAT_MS) return;
  last = performance.now();
  postMessage('beat');
}

// The task runs in a promise, where a trap would otherwise pass unnoticed.
for (const name of ['error', 'unhandledrejection']) {
  addEventListener(name, (event) => {
    event.preventDefault();
    postMessage('failed');
  });
}

addEventListener('message', async ({ data: { js, module, parts, task, engine } }) => {
  try {
    const started = engine && import(engine.script).then(({ start }) => start(engine.module, beat));
    const [{ initSync }] = await Promise.all([import(js), started]);
    Object.assign(globalThis, { task, hasEngine: Boolean(engine), download: async () => parts });
    initSync({ module });
  } catch {
    postMessage('failed');
  }
}, { once: true });
