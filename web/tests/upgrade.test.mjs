// An upgrade of the host, for a reader with a warm HTTP cache and no service worker.
// `PREVIOUS` can name the folder of a real earlier build.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DIST, ELECTED, servePages, together } from './support/browser.mjs';
import { typeOf } from './support/server.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();
const VERSION = /-([0-9a-f]{8,}|[0-9A-Z]{8,})(?=[._])/;
const BOOK = '<!doctype html><script defer src="embed.js"></script><raft-playground src="servers=3"></raft-playground>';

function filesIn(folder) {
  const names = readdirSync(folder).filter((name) => !['course', 'manual'].includes(name));
  return new Map(names.map((name) => [name, readFileSync(join(folder, name))]));
}

/** This build as if every file had been different. Its scripts refuse to run in a page of another build. */
function earlierBuild() {
  const files = filesIn(DIST);
  const rename = (name) => name.replace(VERSION, '$&0');
  const guard = 'if (globalThis.document && !("earlier" in document.documentElement.dataset)) throw new Error("two builds");';

  return new Map(Array.from(files, ([name, bytes]) => {
    if (!/\.(js|html)$/.test(name) || name === 'embed.js') return [rename(name), bytes];
    let text = String(bytes);
    for (const other of files.keys()) text = text.replaceAll(other, rename(other));
    return [rename(name), name.endsWith('.js') ? guard + text : text.replace('<html ', '<html data-earlier ')];
  }));
}

/** A host that lets browsers cache the files that match `cached` for a day, and a reader of it. */
async function open(t, build, cached) {
  const pages = {};
  const deploy = (files) => {
    for (const path of Object.keys(pages)) delete pages[path];
    for (const [name, body] of files) {
      pages[`/${name}`] = { type: typeOf(name), body, headers: { 'cache-control': cached.test(name) ? 'max-age=86400' : 'no-store' } };
    }
    Object.assign(pages, { '/': pages['/index.html'], '/book.html': BOOK });
  };
  deploy(build);

  const host = await servePages(pages);
  const context = await here.browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce' });
  const errors = [];
  context.on('weberror', (error) => errors.push(String(error.error())));
  t.after(() => context.close().then(host.close));

  const visit = async (address, ready) => {
    const page = await context.newPage();
    await page.goto(host.url + address);
    await (address === 'book.html' ? page.frameLocator('iframe') : page).locator(ready).first().waitFor();
    await page.close();
    assert.deepEqual(errors, []);
  };
  return { deploy, visit };
}

test('only the entry points, the typeface and the licences have an address without a version', () => {
  const fixed = [...filesIn(DIST).keys()].filter((name) => !VERSION.test(name));
  assert.deepEqual(fixed.sort(), [
    'embed-blocks.js', 'embed-file.js', 'embed-task.js', 'embed.d.ts', 'embed.js', 'gallery.html', 'index.htm', 'index.html', 'inter.txt', 'inter.woff2', 'licenses.txt',
    'own-editor.txt', 'quickjs.txt', 'worker.js',
  ]);
});

test('with cached scripts, every screen works after an upgrade', SLOW, async (t) => {
  const previous = process.env.PREVIOUS ? filesIn(process.env.PREVIOUS) : earlierBuild();
  const { deploy, visit } = await open(t, previous, /(?<!\.html)$/);
  for (const build of [previous, filesIn(DIST)]) {
    deploy(build);
    await visit('#start', '.front:not(.is-painted)');
    await visit(`${ELECTED};text`, '.cm-content');
    await visit('#own', '.own-code .cm-content');
    await visit('book.html', '.stage .server');
  }
});

for (const [missing, cached] of [['loader', /\.html$/], ['lab', /(\.html|\.js|\.css|_bg\.wasm)$/]]) {
  test(`a cached page whose ${missing} an upgrade has removed loads the new build`, async (t) => {
    const previous = earlierBuild();
    const { deploy, visit } = await open(t, previous, cached);
    for (const build of [previous, filesIn(DIST)]) {
      deploy(build);
      await visit(ELECTED, '.stage .server');
      await visit('book.html', '.stage .server');
    }
  });
}
