// The interface of `crates/render-embed`. `cargo xtask package` builds it into this folder.

type Read = (path: string) => Uint8Array | undefined;

export function renderBlock(
  info: string, text: string, file: string, line: number, playground: string, language: string, read: Read,
): [picture: string, attributes: [string, string][], warnings: string[]];
export function renderPage(
  html: Uint8Array, site: string, path: string, playground: string | undefined, read: Read,
): [html: Uint8Array, figures: number, warnings: string[], advisories: string[]];
export function initSync(options: { module: Uint8Array }): unknown;
