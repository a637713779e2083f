// The exhaustive search in the What if panel.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawn, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';

const here = together();

const open = (t, fragment, options) => openLab(t, here, fragment, options);

const shows = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor();

test('a link starts the search, and its counterexample plays', async (t) => {
  for (const viewport of [{ width: 1440, height: 900 }, { width: 390, height: 844 }]) {
    const page = await open(t, 'servers=3&manual=on&rules.off=up-to-date-log;search', viewport);
    await shows(page, 'in 12 steps');
    await click(page, 'Play it');
    await shows(page, 'This is the shortest run');
  }
});

test('the page takes clicks during a search, and Stop keeps the largest finished bounds', async (t) => {
  const page = await open(t, 'servers=3&manual=on');
  await click(page, 'What if');
  await click(page, 'Search all orders');
  await shows(page, /within these bounds: \d more terms/);
  await click(page, /^(Stop|Search further)$/);
  await click(page, /^(Stop|Search further)$/);
  assert.match(await page.locator('.search .verdict').textContent(), /^No within these bounds/);
  await click(page, 'Close');
  await page.waitForFunction(() => !document.querySelector('.search'));
  while (page.workers().length > 0) await drawn(page);
});

test('the lesson on Figure 8 ends with questions at (c) and (e), and Back returns to it', async (t) => {
  const page = await open(t, 'lesson/old-entry', { ready: '.telling', reducedMotion: 'reduce', pace: 8 });
  const ask = page.getByRole('button', { name: 'Ask at Figure 8 (c)' });
  while (!(await ask.isVisible())) {
    await page.keyboard.press('PageDown');
    await drawn(page);
  }
  await ask.click();
  await shows(page, 'can still be lost');
  await page.goBack();
  await click(page, 'Ask at Figure 8 (e)');
  await shows(page, 'Can entry 2, from term 1, still be lost?');
});

test('a reload answers the question again', async (t) => {
  const page = await open(t, 'servers=3&seed=7&at=1s&rules.off=keeps-vote');
  await click(page, 'What if');
  await click(page, 'Search all orders');
  await shows(page, 'Play it');
  await page.waitForFunction(() => JSON.stringify(window.history.state).includes('search'));
  await page.reload();
  await shows(page, 'Play it');
});
