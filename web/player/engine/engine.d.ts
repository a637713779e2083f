// The part of the engine that the plugins use. `cargo xtask package` puts the engine into this folder.

export class Playground {
  constructor(options: { scenario?: string; link?: string; lesson?: string });
  free(): void;
}
export function initSync(options: { module: Uint8Array }): unknown;
