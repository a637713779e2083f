// The storage and the history entries of a browser that ran an earlier release open whole, and so do its links.
// The files in `stored/` are never regenerated: a later release adds its own.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ELECTED, becomes, servePages, together } from './support/browser.mjs';
import { editorOf } from './support/editor.mjs';
import { click, listLessons, openLab } from './support/lab.mjs';

const here = together();
const read = (release) => JSON.parse(readFileSync(new URL(`stored/${release}.json`, import.meta.url), 'utf8'));
const RELEASES = ['18f2abe5', '16b0899f'].map(read);
const [{ storage, exercise, puzzle }, { figures }] = RELEASES;

/** Opens an address in a browser that has the stored values. */
async function open(t, address, values = storage) {
  const first = await openLab(t, here, ELECTED.slice(1), { reducedMotion: 'reduce' });
  await first.evaluate((items) => Object.assign(window.localStorage, items), values);
  const page = await first.context().newPage();
  page.on('pageerror', assert.ifError);
  await page.goto(here.dist.url + address);
  await page.locator('.stage .server, .telling, .own-code, .puzzle main').first().waitFor();
  return page;
}

const showsDigest = (page, digest) => becomes(() => page.locator('.bar .badge').getAttribute('data-engine'), (it) => it === digest);

async function assertShows(page, { shows, digest, state }) {
  for (const [selector, hasText] of shows) await page.locator(selector, { hasText }).first().waitFor();
  await showsDigest(page, digest);
  if (state.note) assert.equal(await page.locator('.note-form textarea').inputValue(), state.note);
}

for (const [values, visit] of RELEASES.flatMap((release) => release.visits.map((it) => [release.storage, it]))) {
  test(`${visit.name} opens from the saved runs and from the browser's history`, async (t) => {
    const { id } = JSON.parse(values['raft-playground.runs']).find((run) => run.visit.fragment === visit.state.fragment);
    const continued = await open(t, `#continue/${id}`, values);
    await assertShows(continued, visit);
    for (const digest of visit.undone ?? []) {
      await click(continued, 'Undo');
      await showsDigest(continued, digest);
    }

    const page = await open(t, ELECTED, values);
    await page.evaluate(({ state, fragment }) => {
      window.history.pushState(state, '', fragment);
      window.history.pushState(null, '', '#other');
      window.history.back();
    }, visit);
    await assertShows(page, visit);
  });
}

for (const { fragment, element, digest, ...expected } of figures) {
  test(`the figure “${expected.title}” keeps its panels and its range, as a link and as an element`, async (t) => {
    const page = await open(t, fragment);
    await showsDigest(page, digest);

    const { url } = here.dist;
    const host = await servePages({
      '/': `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script defer src="${url}embed.js"></script>
        <iframe src="${url}${fragment}" width="708" height="400"></iframe>${element.replaceAll('PLAYGROUND/', url)}`,
    });
    t.after(() => host.close());
    await page.goto(host.url);
    for (const frame of [page.frameLocator('body > iframe'), page.frameLocator('raft-playground iframe')]) {
      const slider = frame.getByRole('slider').first();
      await slider.waitFor();
      assert.deepEqual({
        title: await frame.locator('h1').textContent(),
        panels: await frame.locator('.embed > .panel:not(.why-line)').evaluateAll((all) => all.map((it) => it.classList[1])),
        range: [await slider.getAttribute('aria-valuemin'), await slider.getAttribute('aria-valuemax')].map(Number),
      }, expected);
    }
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
