// The first screen and the embed stay within their limits in `web/budget.json`, in bytes after gzip.
// The sizes of the other routes are only reported.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { CODES } from './support/languages.mjs';

const DIST = fileURLToPath(new URL('../../dist/', import.meta.url));
/** The patterns of the files that each route downloads, in which `*` is any text. `after` names a route whose files it has already.
 * @type {Record<string, { files: string[], after?: string, bytes?: number }>} */
const { 'each language': language, ...BUDGET } = JSON.parse(readFileSync(new URL('../budget.json', import.meta.url), 'utf8'));
for (const code of CODES.filter((it) => it !== 'en')) {
  BUDGET[code] = { ...language, files: language.files.map((it) => it.replace('LANGUAGE', code)) };
}

/** @param {string} route @returns {string[]} */
function filesOf(route) {
  const patterns = BUDGET[route].files.map((it) => new RegExp(`^${it.replaceAll('.', '\\.').replaceAll('*', '.*')}$`));
  /** @type {string[]} */
  const known = [];
  for (let earlier = BUDGET[route].after; earlier; earlier = BUDGET[earlier].after) known.push(...filesOf(earlier));
  return readdirSync(DIST).filter((name) => patterns.some((it) => it.test(name)) && !known.includes(name));
}

test('the first screen and the embed are within their limits, and each file belongs to a route', (t) => {
  const size = (/** @type {string} */ name) => gzipSync(readFileSync(join(DIST, name)), { level: 9 }).length;
  const routes = Object.keys(BUDGET).map((route) => ({ route, bytes: filesOf(route).reduce((sum, it) => sum + size(it), 0) }));
  t.diagnostic(routes.map(({ route, bytes }) => `${route}: ${bytes}`).join('; '));
  assert.deepEqual(routes.filter(({ route, bytes }) => bytes === 0 || bytes > (BUDGET[route].bytes ?? Infinity)), []);
  const counted = Object.keys(BUDGET).flatMap(filesOf);
  assert.deepEqual(readdirSync(DIST).filter((name) => !counted.includes(name)), ['course', 'manual']);
});

test('the embed script is at most 6.5 kilobytes as it is sent', () => {
  const bytes = gzipSync(readFileSync(join(DIST, 'embed.js'))).length;
  assert.ok(bytes <= 6_500, `${bytes} bytes`);
});

test('the scripts for other sites are ASCII, because a page may declare any encoding or none', () => {
  for (const name of ['embed.js', 'embed-blocks.js', 'embed-file.js', 'embed-task.js']) assert.ok(readFileSync(join(DIST, name)).every((byte) => byte < 128), name);
});
