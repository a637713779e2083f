// The storage and the history entries of a browser that ran release 18f2abe5 open whole.
// The files in `stored/` are never regenerated: a later release adds its own.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ELECTED, becomes, together } from './support/browser.mjs';
import { editorOf } from './support/editor.mjs';
import { click, listLessons, openLab } from './support/lab.mjs';

const here = together();
const { storage, visits, exercise, puzzle } = JSON.parse(readFileSync(new URL('stored/18f2abe5.json', import.meta.url), 'utf8'));

/** Opens an address in a browser that has the stored values. */
async function open(t, address) {
  const first = await openLab(t, here, ELECTED.slice(1), { reducedMotion: 'reduce' });
  await first.evaluate((items) => Object.assign(window.localStorage, items), storage);
  const page = await first.context().newPage();
  page.on('pageerror', assert.ifError);
  await page.goto(here.dist.url + address);
  await page.locator('.stage .server, .telling, .own-code, .puzzle main').first().waitFor();
  return page;
}

async function assertShows(page, { shows, digest, state }) {
  for (const [selector, hasText] of shows) await page.locator(selector, { hasText }).first().waitFor();
  await becomes(() => page.locator('.bar .badge').getAttribute('data-engine'), (it) => it === digest);
  if (state.note) assert.equal(await page.locator('.note-form textarea').inputValue(), state.note);
}

for (const visit of visits) {
  test(`${visit.name} opens from the saved runs and from the browser's history`, async (t) => {
    const { id } = JSON.parse(storage['raft-playground.runs']).find((run) => run.visit.fragment === visit.state.fragment);
    await assertShows(await open(t, `#continue/${id}`), visit);

    const page = await open(t, ELECTED);
    await page.evaluate(({ state, fragment }) => {
      window.history.pushState(state, '', fragment);
      window.history.pushState(null, '', '#other');
      window.history.back();
    }, visit);
    await assertShows(page, visit);
  });
}

test('own lessons and the progress in the course are listed', async (t) => {
  const page = await open(t, ELECTED);
  await listLessons(page);
  await page.locator('.is-own').waitFor();
  assert.equal(await page.locator('.unit .is-done').count(), 1);

  await page.locator('.is-own .choice', { hasText: 'Week 1' }).click();
  await page.getByText('The partition has healed.').first().waitFor();
});

test('code opens with its earlier version, and an exercise link with its run', async (t) => {
  const page = await open(t, '#own/1');
  assert.equal(await editorOf(page).code(), storage['raft-playground.own.1.code']);
  await click(page, 'Bring my code back');
  assert.equal(await editorOf(page).code(), storage['raft-playground.own.1.earlier']);

  await page.goto(here.dist.url + exercise);
  await page.locator('.own-say', { hasText: 'Two leaders' }).waitFor();
  assert.equal(await editorOf(page).code(), storage['raft-playground.own.1.code']);
  assert.doesNotMatch(await page.locator('body').innerText(), /differ/);
});

test('a puzzle opens with its moves, and a solved one stays solved', async (t) => {
  for (const address of [puzzle, '#puzzle/longer-log']) {
    const page = await open(t, address);
    await becomes(() => page.locator('.puzzle-history li').count(), (count) => count === 2);
    await page.getByRole('link', { name: /counts too early · solved/ }).waitFor();
  }
});
