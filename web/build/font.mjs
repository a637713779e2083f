// The part of the typeface Inter that the page needs.

import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import subsetFont from 'subset-font';
import { WEB } from './bundle.mjs';

const ASCII = String.fromCharCode(...Array.from({ length: 95 }, (_, offset) => 32 + offset));
const PUNCTUATION = '\u00a0§µ·×÷±°–—‘’“”…›‹•−↑↓';

/** Writes it into a build, and beside it its licence. @param {string} folder */
export async function writeFont(folder) {
  const source = join(WEB, 'node_modules/@fontsource-variable/inter');
  const whole = await readFile(join(source, 'files/inter-latin-wght-normal.woff2'));
  const subset = await subsetFont(whole, ASCII + PUNCTUATION, {
    targetFormat: 'woff2',
    variationAxes: { wght: { min: 400, max: 700, default: 400 } },
    // Contextual alternates would turn the `->` of a command into an arrow.
    keepFeatures: ['kern', 'tnum'],
  });

  await writeFile(join(folder, 'inter.woff2'), subset);
  await copyFile(join(source, 'LICENSE'), join(folder, 'inter.txt'));
}
