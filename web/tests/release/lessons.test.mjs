// Each lesson, read to its end twice.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { openPage, together } from '../support/browser.mjs';
import { marked } from '../support/marked.mjs';
import { SLOW } from '../support/sample.mjs';

const here = together();

/** Reads the lesson to its end, and answers each question with the place that `choose` gives. */
async function readThrough(page, choose) {
  const at = (place) => page.waitForFunction((place) =>
    document.querySelectorAll('.steps .is-done').length + 1 === place && !document.querySelector('.note.is-passing'), place);
  const notes = await page.locator('.steps i').count();
  const results = [];
  for (let place = 1; place < notes; place += 1) {
    await at(place);
    const answers = page.locator('.answers button:enabled');
    const asks = 0 < (await answers.count());
    if (asks) {
      const labels = await answers.locator('b').allTextContents();
      await answers.nth(choose(results.length, labels)).click();
    }
    else await page.keyboard.press('n');
    await at(place + 1);
    if (asks) results.push(await marked(page));
  }
  return results;
}

test('every question of every lesson can be answered rightly and wrongly', SLOW, async (t) => {
  const watched = await openPage(here.browser, `${here.dist.url}#lesson/why-consensus;lab`, { ready: '.stage .server' });
  t.after(() => watched.close());
  const { page } = watched;
  const files = readdirSync(new URL('../../../crates/scenario/lessons', import.meta.url));
  const names = files.filter((file) => file.endsWith('.raft')).map((file) => file.replace('.raft', ''));
  let questions = 0;
  for (const name of names) {
    const lesson = async () => {
      // Another run between, or the same address would change nothing.
      await page.evaluate(() => { location.hash = 'seed=1&at=900ms'; });
      await page.locator('.lesson').waitFor({ state: 'detached' });
      await page.evaluate((name) => { location.hash = `lesson/${name};lab`; }, name);
      await page.waitForSelector('.lesson .steps');
      // From one note to the next it plays, and this is the fastest.
      // Manual mode has no speed.
      if (!await page.locator('.is-manual').count()) await page.locator('.speed').selectOption('40');
    };
    await lesson();
    const first = await readThrough(page, () => 0);
    await lesson();
    // Who was right the first time is wrong now.
    const second = await readThrough(page, (question, labels) => {
      const { right, yours } = first[question];
      const wasRight = right.includes(yours[0]);
      return labels.findIndex((label) => right.includes(label) !== wasRight);
    });
    first.forEach(({ right, yours }, place) => {
      assert.deepEqual(second[place].right, right, `${name}: the same answers are right`);
      assert.notDeepEqual(second[place].yours, yours, name);
      assert.ok(0 < right.length, name);
    });
    questions += first.length;
  }
  assert.ok(20 <= questions, String(questions));
  assert.deepEqual([watched.consoleErrors, watched.pageErrors, watched.violations], [[], [], []]);
});
