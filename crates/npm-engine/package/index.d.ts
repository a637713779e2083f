import type { Playground } from './engine.js';

export type * from './engine.js';

/** The loaded engine. */
export interface Engine {
  /** A whole Raft cluster in this thread. */
  Playground: typeof Playground;
}

/**
 * The source of the WebAssembly module: a URL, a `Response`, its bytes, or a `WebAssembly.Module`.
 * It is typed loosely, so that the package does not need the DOM typings.
 */
export type Source = string | object;

/**
 * Loads the engine. Later calls reuse it. By default, the module is loaded from the folder of this
 * script.
 */
export function load(source?: Source | Promise<Source>): Promise<Engine>;
