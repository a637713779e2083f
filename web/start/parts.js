// The imports through which the program loads its other parts (`web/src/split.rs`). The build bundles this file with
// wasm-bindgen's script. The splitter generates one too, but that cannot load from a single file or in a worker.

import { initSync } from './raft-playground.js';

/** The instance of each part. Downloads share parts, and a second instance would reset its static variables.
 * @type {Map<WebAssembly.Module, Promise<WebAssembly.Instance>>} */
const instances = new Map();

/** Instantiates the parts of a download, and then calls a function in the program's table. @param {string} name */
const loader = (name) => async (/** @type {number} */ callback, /** @type {number} */ argument) => {
  const program = initSync();
  /** @param {WebAssembly.Module} part */
  const instantiate = (part) => {
    if (!instances.has(part)) instances.set(part, WebAssembly.instantiate(part, { __wasm_split: program }));
    return instances.get(part);
  };
  /** @type {Promise<WebAssembly.Module[]>} */
  const parts = Reflect.get(globalThis, 'download')(name);
  const isLoaded = await parts.then((all) => Promise.all(all.map(instantiate))).then(() => true, () => false);
  /** @type {WebAssembly.Table} */ (program.__indirect_function_table).get(callback)(argument, isLoaded);
};

export const __wasm_split_load_front = loader('front');
export const __wasm_split_load_figure = loader('figure');
export const __wasm_split_load_lab = loader('lab');
export const __wasm_split_load_dialogs = loader('dialogs');
export const __wasm_split_load_card = loader('card');
export const __wasm_split_load_algorithm = loader('algorithm');
export const __wasm_split_load_violation = loader('violation');
export const __wasm_split_load_tools = loader('tools');
export const __wasm_split_load_import = loader('import');
export const __wasm_split_load_gif = loader('gif');
export const __wasm_split_load_exercises = loader('exercises');
export const __wasm_split_load_puzzles = loader('puzzles');
