// The modules that the bundler provides (`bundle.mjs`), and the packages without usable types.

declare module 'build:languages' {
  /** The label of the Play button, by the code of each language. */
  export const PLAY_LABELS: Record<string, string>;
  export const LANGUAGE_CODES: string[];
  /** The English `loader.json`, with the titles of the lessons. */
  export const ENGLISH_TEXTS: { opening: string; titles: Record<string, string> };
}

/** A stylesheet that a script imports is its minified text. */
declare module '*.css' {
  const text: string;
  export default text;
}

/** The address of QuickJS, relative to the script that imports it. */
declare module '@jitl/quickjs-ng-wasmfile-release-sync/wasm' {
  const address: string;
  export default address;
}

declare module 'subset-font' {
  export default function subsetFont(font: Buffer, text: string, options: object): Promise<Buffer>;
}
