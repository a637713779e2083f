// Two runs side by side, by mouse and by keys.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, openPage, together } from './support/browser.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

/** @param {import('playwright-core').Page} page */
const shown = (page) => page.locator('.which-run [aria-pressed=true]').textContent();

/** @param {import('playwright-core').Page} page */
async function comparePreVote(page) {
  await page.getByRole('button', { name: 'Settings', exact: true }).click();
  const row = page.locator('.setting', { hasText: 'Pre-vote' }).first();
  await row.getByRole('button', { name: 'Compare with a difference' }).click();
  await page.getByRole('button', { name: /^from 0:/ }).click();
  await page.getByRole('button', { name: 'Compare', exact: true }).last().click();
}

test('a run is compared with itself and pre-vote, shared, and opened again', async (t) => {
  const url = `${here.dist.url}#servers=5&seed=7&at=300ms`;
  const watched = await openPage(here.browser, url, { ready: '.stage .server' });
  t.after(() => watched.close());
  const { page } = watched;
  await comparePreVote(page);
  await page.locator('.leaders > g > g').nth(1).waitFor();
  await page.locator('.branches').click();
  await page.locator('.timeline .beside .piece').first().waitFor({ state: 'attached' });
  await page.locator('.branches').click();
  assert.equal(await shown(page), 'off');

  // S1 crashes in both runs.
  await page.locator('h2').first().click();
  for (const key of ['1', 'c']) await page.keyboard.press(key);
  await page.locator('.speed').selectOption('30');
  await page.keyboard.press(' ');
  await page.locator('.first-difference').waitFor();
  await page.keyboard.press(' ');
  const did = await page.locator('.first-difference p').allTextContents();
  assert.match(did[0], /Pre-vote off .*started an election/);
  assert.match(did[1], /Pre-vote on .*requested pre-votes/);

  await page.keyboard.press('v');
  await becomes(() => shown(page), (side) => side === 'on');
  assert.match(await page.locator('.panel.logs .whose').textContent(), /Pre-vote on/);
  await page.locator('.runs-beside button').first().click();
  await becomes(() => shown(page), (side) => side === 'off');
  const before = page.url();
  await page.keyboard.press('d');
  const time = await page.locator('.first-difference h3 button').textContent();
  await becomes(() => page.locator('.clock').first().textContent(), (clock) => clock === time);

  // The address holds both runs.
  await becomes(() => page.url(), (address) => address !== before);
  const again = await openPage(here.browser, page.url(), { ready: '.stage .server' });
  t.after(() => again.close());
  await again.page.locator('.marker.is-difference .hit').click();
  assert.deepEqual(await again.page.locator('.first-difference p').allTextContents(), did);
  await again.page.getByRole('button', { name: 'End comparison' }).click();
  await again.page.locator('.runs-beside').waitFor({ state: 'detached' });
  for (const { consoleErrors, pageErrors, violations } of [watched, again]) {
    assert.deepEqual([consoleErrors, pageErrors, violations], [[], [], []]);
  }
});

test('a wide screen shows both runs at once', SLOW, async (t) => {
  const url = `${here.dist.url}#servers=5&seed=7&at=300ms`;
  const watched = await openPage(here.browser, url, { width: 1920, height: 940, ready: '.stage .server' });
  t.after(() => watched.close());
  const { page } = watched;
  await comparePreVote(page);
  const names = () => page.locator('.panel.cluster').evaluateAll((panels) => panels
    .toSorted((one, other) => one.getBoundingClientRect().x - other.getBoundingClientRect().x)
    .map((panel) => panel.getAttribute('aria-label')));
  await becomes(names, (all) => all.length === 2);
  assert.deepEqual(await names(), ['Cluster, Pre-vote off', 'Cluster, Pre-vote on']);
  assert.equal(await page.locator('.panel.logs tr[data-server]').count(), 10);

  // A press in either does the same in both, and both move.
  await page.locator('.other [data-name=server-S3]').click();
  await page.locator('.other .lab-card.is-selected h3').waitFor();
  assert.deepEqual(await page.locator('.lab-card.is-selected h3').allTextContents(), ['S3', 'S3']);
  await page.keyboard.press('c');
  await becomes(() => page.locator('.stage .server.is-down').count(), (down) => down === 2);
  await page.keyboard.press(' ');
  for (const panel of ['main > .cluster', '.other .cluster']) {
    await page.locator(`${panel} [data-name=messages] > *`).first().waitFor({ state: 'attached' });
  }
  await page.keyboard.press(' ');

  // The run without the difference keeps its place.
  await page.keyboard.press('v');
  await becomes(() => page.locator('.runs-beside .is-on').textContent(), (name) => /on/.test(name));
  assert.deepEqual(await names(), ['Cluster, Pre-vote off', 'Cluster, Pre-vote on']);
  await page.setViewportSize({ width: 1366, height: 650 });
  await becomes(names, (all) => all.length === 1);
  await page.setViewportSize({ width: 1920, height: 940 });
  await becomes(names, (all) => all.length === 2);
  await page.getByRole('button', { name: 'End comparison' }).click();
  await becomes(names, (all) => all.length === 1);
  await watched.assertClean();
});
