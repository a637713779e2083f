// The languages of the page, from their folders.

import { readdirSync } from 'node:fs';

/** The codes: `en`, `ko`. */
export const CODES = readdirSync(new URL('../../../crates/scenario/src/languages', import.meta.url)).sort();

/** The usual browser locale of each language: `en-US`, `ko-KR`. */
export const LOCALES = CODES.map((code) => `${code}-${new Intl.Locale(code).maximize().region}`);
