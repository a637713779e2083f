// A link opens as what it is: a task with its buttons, and a plot with its cluster.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import axe from 'axe-core';
import { becomes, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

const PHONE = { width: 390, height: 664 };
const TASK = readFileSync(new URL('../../crates/scenario/lessons/tasks/survive.raft', import.meta.url), 'utf8');
/** A task that an earlier release has shared. */
const RELEASED = 'Aw-Ji7GwN7cccf7RtCE2m31skdwr1kjyMwQnmeWYVcO6F2JWuFr3f46NSvI6wqC8v_lOl5dTKmrvLrayN5YapdoiV33Y3jAPMZVKJNHqBwf6heAPk6yHaUIYQEuFy0Mle4qAfC6vIiHN_8bNHE5TCqVH-TUwCf37TiY0ROHVefKFmg0yI1DpY0Exrs8FuCVjI9xpKmV7w3k0fmNENdRxntpr4AadvCUvSdg1N-2MuUsBa2Y52SPaCc-VobjuVXkT6ISAOn4';

const openTask = (t, fragment, options) => openLab(t, here, fragment, { ready: '.task-screen', reducedMotion: 'reduce', ...options });
const outcomeIs = (page, pattern) => becomes(() => page.locator('.raft-says').textContent(), (text) => pattern.test(text));

async function assertInView(locator, height) {
  const box = await locator.boundingBox();
  assert.ok(box.y >= 0 && box.y + box.height <= height, JSON.stringify(box));
}

test("the link that Share gives for a task has its author's buttons and words, within a phone's screen", SLOW, async (t) => {
  const lab = await openLab(t, here, `scenario/${encodeURIComponent(TASK)};text`);
  await click(lab, 'Share');
  await lab.getByText('The link opens the task, with its buttons.').waitFor();
  const [, link] = (await lab.getByRole('textbox', { name: 'Link' }).inputValue()).split('#');

  const page = await openTask(t, link, PHONE);
  const buttons = page.locator('.raft-buttons');
  const place = await buttons.boundingBox();
  for (let crashes = 0; crashes < 3; crashes += 1) await click(page, 'Crash the leader');
  await outcomeIs(page, /^Fewer than three servers are left/);
  assert.deepEqual(await buttons.boundingBox(), place);
  for (const part of ['h1', '.raft-says']) await assertInView(page.locator(part), PHONE.height);

  await page.evaluate(axe.source);
  assert.deepEqual(await page.evaluate(async () => (await window.axe.run()).violations.map(({ id }) => id)), []);

  for (const name of ['Start again', 'Crash the leader', 'Write x = 2']) await click(page, name);
  await outcomeIs(page, /^The others elected a new leader/);
});

test('a released link opens its task, which leads to the lab with the clicks so far, and back', async (t) => {
  const page = await openTask(t, RELEASED);
  await click(page, 'Restart S2');
  await page.getByRole('link', { name: 'Open in the lab' }).click();
  await page.locator('[data-name=server-S3].is-down').waitFor();
  assert.equal(await page.locator('[data-name=server-S2].is-down').count(), 0);

  await page.reload();
  await page.locator('[data-name=server-S3].is-down').waitFor();
  await page.goBack();
  await page.getByRole('button', { name: 'Write the lock' }).waitFor();
  assert.equal(new URL(page.url()).hash, `#${RELEASED}`);
});

test('a button that disables a rule moves no button', async (t) => {
  const text = readFileSync(new URL('../../crates/scenario/lessons/tasks/short-log.raft', import.meta.url), 'utf8');
  const page = await openTask(t, `scenario/${encodeURIComponent(text)}`, PHONE);
  const place = await page.locator('.raft-buttons').boundingBox();
  await click(page, 'Vote for shorter logs');
  await page.getByText('modified Raft').waitFor();
  assert.deepEqual(await page.locator('.raft-buttons').boundingBox(), place);
});

test('a task keeps its clicks in another language, and has a ring if the stage is too small', async (t) => {
  const page = await openTask(t, `scenario/${encodeURIComponent(TASK.replace('servers 5', 'servers 11'))}`);
  await click(page, 'Crash the leader');
  await page.locator('select.speak').selectOption('ko');
  await page.getByRole('button', { name: '리더 다운시키기' }).waitFor();
  assert.deepEqual([await page.locator('.server').count(), await page.locator('.raft-buttons [aria-disabled]').count()], [11, 0]);
});

test('on a phone, the plot of a link stands below the sites that it is about', async (t) => {
  const link = 'AQ-i71GzB2yoOJLjrVZjadX7oRybsjd64bhZHb9K4iFoyXi1ZIDyglDMo1WgUI552G3gn13AF34PsieoD_0sjWOxoIyG;compare;seeds.1000;until.4800000';
  const page = await openLab(t, here, link, { ready: '.trials-deployment', ...PHONE });
  const deployment = page.locator('.trials-deployment');
  await deployment.waitFor();

  assert.deepEqual(await deployment.locator('li').allTextContents(), ['virginiaS1S2', 'ohioS3S4', 'oregonS5']);
  assert.match(await deployment.textContent(), /^5 servers · etcd 3\.6.*virginia–oregon 70ms/);
  for (const part of [deployment, page.locator('.trials-answer')]) await assertInView(part, PHONE.height);
});
