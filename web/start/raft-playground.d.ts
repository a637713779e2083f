// The part of wasm-bindgen's generated script that `parts.js` uses.

/** Returns the exports of the running program. */
export function initSync(): WebAssembly.Exports;
