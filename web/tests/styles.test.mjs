// The stylesheets as a whole: none is forgotten, none names a size, and no rule is left without its markup.

import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { test } from 'node:test';

const ROOT = join(import.meta.dirname, '../..');
const read = (file) => readFileSync(join(ROOT, file), 'utf8');
const SHEETS = globSync('web/styles/**/*.css', { cwd: ROOT });
const withoutComments = (file) => read(file).replace(/\/\*.*?\*\//gs, '');

test('an entry imports each stylesheet into a layer', () => {
  const entries = SHEETS.filter((file) => ['page.css', 'figure.css', 'index.css'].includes(basename(file)));
  const imported = entries.flatMap((entry) => Array.from(read(entry).matchAll(/@import "(.*)" layer\(/g), ([, path]) => join(dirname(entry), path)));
  assert.deepEqual(SHEETS.filter((file) => !entries.includes(file) && !imported.includes(file)), ['web/styles/media.css']);
});

test('a figure has some of the page’s stylesheets, in the same order', () => {
  const [page, figure] = ['page', 'figure'].map((name) => read(`web/styles/${name}.css`).match(/@import .*/g));
  assert.deepEqual(page.filter((line) => figure.includes(line)), figure);
  assert.ok(figure.length < page.length);
});

test('the stylesheets and the program ask only for named layouts', () => {
  const media = read('web/styles/media.css');
  // `measures.css` is generated from the sizes of the pictures.
  for (const file of SHEETS.filter((other) => basename(other) !== 'measures.css')) {
    for (const [query] of withoutComments(file).matchAll(/@media .*/g)) {
      assert.doesNotMatch(query, /width|height/, file);
      for (const [name] of query.matchAll(/--[\w-]+/g)) assert.ok(media.includes(`${name} `), `${file}: ${name}`);
    }
  }

  const queries = Array.from(read('web/src/ports/document.rs').matchAll(/"(\(m[^"]*)"/g), ([, query]) => query);
  assert.ok(queries.length > 0);
  assert.deepEqual(queries.filter((query) => !media.includes(` ${query};`)), []);
});

test('the sources write every class that a stylesheet selects', () => {
  const patterns = ['index.html', 'web/{src,start,element,editor}/**/*.{rs,js}', 'crates/{view,view-player,view-figure,view-exercises,render-embed,render-site}/src/**/*.rs'];
  const sources = globSync(patterns, { cwd: ROOT }).map((file) => read(file).replace(/^\s*\/\/.*/gm, '')).join('\n');
  const strings = sources.match(/"(?:[^"\\\n]|\\.)*"|'[^'\n]*'/g).join(' ');
  const words = new Set(strings.match(/[\w-]+\{?/g));
  // A class such as `at-3` or `note-on-leader` may be formatted from its start.
  const isWritten = (name) => words.has(name) || Array.from(name.matchAll(/-/g)).some(({ index }) => words.has(`${name.slice(0, index + 1)}{`));

  for (const file of SHEETS) {
    const selectors = withoutComments(file).match(/^[^@;{}]*\{/gm) ?? [];
    const classes = selectors.flatMap((selector) => Array.from(selector.matchAll(/\.([a-z][\w-]*)/g), ([, name]) => name));
    assert.deepEqual(classes.filter((name) => !isWritten(name)), [], file);
  }
});
