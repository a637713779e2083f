// For pages, workers and bundlers: the module lies beside this file, unless somebody says otherwise.

import start, { Playground } from './engine.js';

// Vite's development server copies this script into a folder of its own, without the module.
const copied = /^(.*\/node_modules\/)\.vite[^/]*\/deps/.exec(import.meta.url);
const MODULE = copied && `${copied[1]}@raft-playground/engine/engine_bg.wasm`;

let loaded;

/** Loads the engine, once. */
export function load(source = MODULE ?? undefined) {
  loaded ??= start(source === undefined ? undefined : { module_or_path: source }).then(
    () => ({ Playground }),
    (why) => {
      // Who could not load it may try again.
      loaded = undefined;
      throw why;
    },
  );
  return loaded;
}
