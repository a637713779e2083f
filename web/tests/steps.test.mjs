// Every step of every lesson in the lesson view, and the keys that turn them.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { becomes, drawn, openPage, together } from './support/browser.mjs';
import { faults } from './support/faults.mjs';
import { LOCALES } from './support/languages.mjs';
import { illegibleText } from './support/legible.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

const FILES = readdirSync(new URL('../../crates/scenario/lessons/', import.meta.url));
const LESSONS = FILES.filter((file) => file.endsWith('.raft')).map((file) => file.replace('.raft', ''));

async function open(t, name, options = {}) {
  const address = `${here.dist.url}#lesson/${name}`;
  const watched = await openPage(here.browser, address, { ready: '.front.is-lesson', reducedMotion: 'reduce', ...options });
  t.after(() => watched.close());
  return watched;
}

/** Goes to a step, counted from 1. A second press skips the way there. */
const goTo = (page, step) => page.evaluate(async (wanted) => {
  while (document.querySelectorAll('.steps .is-done').length + 1 < wanted) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'n', bubbles: true, cancelable: true }));
    await new Promise((then) => { setTimeout(then, 10); });
  }
  for (const animation of document.getAnimations()) animation.finish();
}, step);

/** English in a wide and a narrow window, and every language on a phone. */
const VIEWS = [[LOCALES[0], 1440, 900], [LOCALES[0], 1100, 720], ...LOCALES.map((locale) => [locale, 390, 844])];

for (const [locale, width, height] of sample(VIEWS)) {
  test(`all text of every step can be read, in ${locale} at ${width}×${height}`, async (t) => {
    const lessons = sample(LESSONS, [locale, width]);
    const { page } = await open(t, lessons[0], { locale, width, height });
    const found = [];
    for (const [number, name] of lessons.entries()) {
      if (number > 0) {
        const before = await page.locator('.telling h1').textContent();
        await page.evaluate((it) => { window.location.hash = `#lesson/${it}`; }, name);
        await becomes(() => page.locator('.telling h1').textContent(), (title) => title !== before);
      }
      const steps = await page.locator('.steps i').count();
      for (let step = 1; step <= steps; step += 1) {
        await goTo(page, step);
        for (const { kind, place, text } of await page.evaluate(illegibleText)) {
          // On a phone the header shows the first word of the name, and the lesson's title is shortened.
          const isMeant = place.endsWith('.site-brand') || (kind === 'ellipsis' && place.endsWith('.telling'));
          if (!isMeant) found.push(`${name} ${step}: ${kind} ${place} "${text}"`);
        }
      }
    }
    assert.deepEqual(found, []);
  });
}

test('the keyboard answers and turns the steps to the fix, and keeps its focus', SLOW, async (t) => {
  const watched = await open(t, 'power-cut', { pace: 8 });
  const { page } = watched;
  const reaches = (step) => page.locator('.telling-turn').getByText(`${step} of 5`).waitFor();
  const keepsFocus = async () => {
    await drawn(page);
    assert.ok(await page.evaluate(() => document.activeElement.matches('.telling :not(:disabled)')));
  };
  await page.keyboard.press('ArrowRight');
  await reaches(2);
  await page.keyboard.press('Space');
  await reaches(3);
  await page.getByRole('button', { name: 'The write' }).press('Enter');
  await reaches(4);
  await keepsFocus();
  assert.match(await page.locator('.telling-answers .is-wrong').textContent(), /^✕ The write/);
  assert.deepEqual(await faults(page), []);

  await page.getByRole('button', { name: 'Next', exact: true }).press('Enter');
  await reaches(5);
  await keepsFocus();
  const shown = () => page.getByRole('button', { pressed: true }).locator('b').textContent();
  assert.equal(await shown(), 'entries-on-disk on');
  await page.getByRole('button', { name: /^entries-on-disk off/ }).click();
  await becomes(shown, (name) => name === 'entries-on-disk off');
  await watched.assertClean();
});

test('on a short phone, a wrong answer leaves its explanation in sight', async (t) => {
  const { page } = await open(t, 'way-of-a-command;step.3', { width: 390, height: 664, pace: 8 });
  await page.getByRole('button', { name: 'From S3' }).click();
  const note = page.locator('.telling-rest', { hasText: 'S2 and S3 have now' });
  const [text, box] = [await note.boundingBox(), await page.locator('.telling-text').boundingBox()];
  assert.ok(text.y + 20 < box.y + box.height, JSON.stringify([text, box]));
});
