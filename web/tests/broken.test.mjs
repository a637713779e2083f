// Where a property breaks: play stops, and the page tells what broke and how it came about.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ELECTED, openPage, settles, together } from './support/browser.mjs';
import { LOST, breaks } from './support/broken.mjs';
import { click } from './support/lab.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

async function broken(t, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + ELECTED, {
    width: 1366, height: 650, ready: '.stage .server', ...options,
  });
  t.after(() => watched.close());
  await breaks(watched.page);
  return watched;
}

const title = (page) => page.locator('.health-main').textContent();
const clock = (page) => page.locator('[data-name=clock]').textContent();

test('a violation stops play, and reads as a headline and a short story', async (t) => {
  const watched = await broken(t);
  const { page } = watched;
  await page.locator('.play', { hasText: 'Play' }).waitFor();
  assert.equal(await title(page), 'Violated: Durable commits.');
  for (const next of [/Violated at 1\.585 s/, /Violated at 2\.440 s: Leader Completeness/]) {
    await page.locator('.play').click();
    await page.getByRole('group', { name: next }).waitFor();
  }
  assert.equal(await title(page), 'Violated: Leader Completeness.');
  const secondLine = page.locator('.health-other:visible');
  assert.equal(await secondLine.textContent(), 'S3 is leader in term 4 without the committed entry at index 2. x = 7 was acknowledged at 1.585.');
  await page.locator('.health-main').click();
  assert.match(await secondLine.textContent(), /^“If a log entry is committed/);

  const rows = page.locator('.broken li.step');
  assert.match(await rows.first().textContent(), /S3 won term 4/);
  assert.match(await page.locator('.broken .missed').textContent(), /^Without the rule entries-on-disk, .* With the rule: S2 is waiting/);
  assert.equal(await page.locator('.stage .concern').count(), 1);
  assert.equal(await page.locator('.entry.is-concerned').count(), 2);
  assert.ok(await rows.count() <= 8);

  await click(page, 'Show all events');
  assert.equal(await rows.count(), 11);
  assert.deepEqual(await page.locator('.broken .holds').allTextContents(), [
    'S1 has x=7 from term 1 at index 2.', 'S3 has noop from term 4 at index 2, but not on disk.',
  ]);
  assert.equal(await page.locator('.lamp.is-broken').count(), 2);
  await watched.assertClean();
});

test('each row is a moment to go to, by mouse and by keyboard, and a lamp leads back', SLOW, async (t) => {
  const watched = await broken(t);
  const { page } = watched;
  const rows = page.locator('.broken li.step > button');
  await rows.filter({ hasText: 'S3 acknowledged index 1' }).click();
  assert.equal(await clock(page), '0:00.339');
  await page.locator('.broken li.step.is-here', { hasText: 'S3 acknowledged index 1' }).waitFor();
  await page.locator('[data-name=server-S3] .concern').waitFor();
  await rows.first().focus();
  await page.keyboard.press('Enter');
  assert.equal(await clock(page), '0:00.362');

  await page.locator('.broken .close').click();
  assert.equal(await page.locator('.broken').count(), 0);
  await page.locator('.why .handler').first().waitFor();
  await page.locator('.lamp.is-broken').click();
  await page.locator('.broken').waitFor();

  // A link to the violation tells it too.
  await settles(page);
  const other = await openPage(here.browser, page.url(), { width: 1366, height: 650, ready: '.broken' });
  t.after(() => other.close());
  assert.equal(await title(other.page), await title(page));
  await click(other.page, 'Show the algorithm');
  await other.page.locator('.handler .is-struck').first().waitFor();
  await other.assertClean();
  await watched.assertClean();
});

test('a replay with the rule on is a branch that stops at the first difference, also after a reload', SLOW, async (t) => {
  const watched = await broken(t);
  const { page } = watched;
  assert.match(await page.locator('.bar .badge').textContent(), /modified Raft/);
  await click(page, 'Replay with the rule on');
  await page.locator('.bar .badge', { hasText: 'standard Raft' }).waitFor();
  assert.equal(await page.locator('.broken').count(), 0);
  assert.match(await page.locator('.notice').textContent(), /Now: S\d is waiting for its disk.* Before: S\d acknowledged index 1/);
  await watched.assertClean();

  const moment = await clock(page);
  await settles(page);
  await page.reload();
  await page.locator('.bar .badge', { hasText: 'standard Raft' }).waitFor();
  assert.equal(await clock(page), moment);
  assert.match(await page.locator('.branches').textContent(), /2/);

  await page.keyboard.press('u');
  await page.locator('.bar .badge', { hasText: 'modified Raft' }).waitFor();
});

test('on a phone it is shown at once, and its rows can be touched', SLOW, async (t) => {
  const watched = await openPage(here.browser, here.dist.url + ELECTED, {
    width: 390, height: 844, hasTouch: true, ready: '.stage .server',
  });
  t.after(() => watched.close());
  const { page } = watched;
  await page.locator('.bar .more').tap();
  await page.getByRole('button', { name: 'Scenario' }).tap();
  await breaks(page);
  await page.locator('.broken .headline').waitFor();
  await page.locator('.broken li.step > button').last().tap();
  await page.locator('.broken li.step.is-here:last-child').waitFor();
  await page.getByRole('button', { name: 'Replay with the rule on' }).tap();
  await page.locator('.notice').waitFor();
  await watched.assertClean();
});

test('an embed explains it once, whatever its panels', SLOW, async (t) => {
  for (const panels of ['cluster', 'cluster,why', 'why', 'stage,why', 'algorithm']) {
    const address = `${here.dist.url}?embed&autoplay&speed=1&start=1.4s&panels=${panels}#scenario/${encodeURIComponent(LOST)}`;
    const watched = await openPage(here.browser, address, { ready: '.broken', reducedMotion: 'no-preference' });
    t.after(() => watched.close());
    assert.equal(await watched.page.locator('.broken').count(), 1, panels);
  }
});
