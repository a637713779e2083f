// `node font.mjs FOLDER` writes the part of Inter that the page needs into a build, and beside it its licence.

import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import subsetFont from 'subset-font';

const ASCII = String.fromCharCode(...Array.from({ length: 95 }, (_, offset) => 32 + offset));
const PUNCTUATION = '\u00a0§µ·×÷±°–—‘’“”…›‹•−↑↓';

const source = join(import.meta.dirname, 'node_modules/@fontsource-variable/inter');
const whole = readFileSync(join(source, 'files/inter-latin-wght-normal.woff2'));
const subset = await subsetFont(whole, ASCII + PUNCTUATION, {
  targetFormat: 'woff2',
  variationAxes: { wght: { min: 400, max: 700, default: 400 } },
  // Contextual alternates would turn the `->` of a command into an arrow.
  keepFeatures: ['kern', 'tnum'],
});

const [folder] = process.argv.slice(2);
writeFileSync(join(folder, 'inter.woff2'), subset);
copyFileSync(join(source, 'LICENSE'), join(folder, 'inter.txt'));
