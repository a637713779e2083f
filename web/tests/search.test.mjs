// The questions about a moment, in the tool "Can it fail?".

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawn, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

const open = (t, fragment, options) => openLab(t, here, fragment, options);

const shows = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor();

/** An answer plays its first step by itself, in the lesson view. The note before it has this text. */
async function goesBackTo(page, text) {
  await page.locator('.telling-turn').getByText(/^2 of/).waitFor();
  await click(page, 'Back');
  await shows(page, text);
}

test('a link starts the search, and its counterexample plays', async (t) => {
  for (const viewport of sample([{ width: 1440, height: 900 }, { width: 390, height: 844 }])) {
    const page = await open(t, 'servers=3&manual=on&rules.off=up-to-date-log;search', viewport);
    await shows(page, 'It takes 12 steps');
    await click(page, 'Play it');
    await goesBackTo(page, 'This is the shortest run');
  }
});

test('q moves the focus to the question, and the answer No keeps its bounds folded away', SLOW, async (t) => {
  const page = await open(t, 'servers=3&manual=on');
  await page.keyboard.press('q');
  await page.waitForFunction(() => document.activeElement?.closest('.drawer') && document.querySelector('.search'));
  await click(page, 'Search');
  await shows(page, 'Not in any order of events');
  assert.equal(await page.getByText('Searched completely').first().isVisible(), false);
  await page.getByText('Bounds and assumptions').click();
  await shows(page, /Searched completely: 1 more term/);
  await click(page, 'Search further');
  await shows(page, 'Searching:');
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => !document.querySelector('.search'));
  while (page.workers().length > 0) await drawn(page);
});

test('the lesson on Figure 8 ends with questions at (c) and (e), and Back returns to it', SLOW, async (t) => {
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

test('a reload answers the question again', SLOW, async (t) => {
  const page = await open(t, 'servers=3&seed=7&at=1s&rules.off=keeps-vote');
  await click(page, 'Analyze');
  await click(page, 'Search');
  await shows(page, 'Play it');
  await page.waitForFunction(() => JSON.stringify(window.history.state).includes('search'));
  await page.reload();
  await shows(page, 'Play it');
});

test('the random search answers alone in a cluster with snapshots, and its run plays', SLOW, async (t) => {
  const page = await open(t, 'servers=3&at=1s&raft.snapshot-every=50&rules.off=up-to-date-log;search');
  await shows(page, 'The random search answers alone');
  await click(page, 'Play it');
  await goesBackTo(page, 'The search found this run from here');
});
