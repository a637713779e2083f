// A received link tells its story.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawn, openPage, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { LOCALES } from './support/languages.mjs';
import { illegibleText } from './support/legible.mjs';
import { sample } from './support/sample.mjs';

const here = together();

const run = (lines) => `scenario/${encodeURIComponent(`raft-scenario 1\nseed 7\n${lines}`)}`;
const STORY = run('at 600ms partition S1 S2 | S3 S4 S5\nat 620ms put balance 250\nat 1200ms heal');
const PHONE = { width: 390, height: 664, hasTouch: true, reducedMotion: 'reduce' };

for (const locale of sample(LOCALES)) {
  test(`a phone shows every step whole in ${locale}`, async (t) => {
    const watched = await openPage(here.browser, `${here.dist.url}#${STORY}`, { ...PHONE, locale, ready: '.watch' });
    t.after(() => watched.close());
    const { page } = watched;
    await page.locator('.watch').tap();
    await page.locator('.telling').waitFor();

    for (let left = await page.locator('.steps i').count(); left > 0; left -= 1) {
      await drawn(page);
      assert.deepEqual(await page.evaluate(illegibleText), []);
      assert.ok(await page.locator('.telling-text').evaluate((it) => it.scrollHeight <= it.clientHeight + 3));
      // The second press skips the way there.
      await page.evaluate(() => ['n', 'n'].forEach((key) => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))));
    }
    assert.match(await page.locator('.telling-text').textContent(), /balance\s=\s250/);
    await page.locator('.telling-turn .primary').tap();
    await page.locator('.watch').waitFor();
    await watched.assertClean();
  });
}

test('it survives a reload, and Back and Escape close it', async (t) => {
  const page = await openLab(t, here, STORY, { reducedMotion: 'reduce' });
  await click(page, 'Watch what happened');
  await page.locator('.telling').waitFor();
  await click(page, 'Play');
  await page.locator('.telling h2', { hasText: 'S1 won' }).waitFor();
  await page.waitForFunction(() => JSON.stringify(window.history.state).includes('"walkthrough":1'));
  await page.reload();
  await page.locator('.telling h2', { hasText: 'S1 won' }).waitFor();

  await page.goBack();
  await click(page, 'Watch what happened');
  await page.keyboard.press('Escape');
  await page.locator('.watch').waitFor();
  assert.equal(await page.locator('.undo:enabled').count(), 0);
});

test('Share previews the steps, and turns them into notes', async (t) => {
  const page = await openLab(t, here, STORY, { reducedMotion: 'reduce' });
  await click(page, 'Share');
  await page.locator('.share-story button').first().click();
  await page.locator('.telling').waitFor();
  await click(page, 'Close');
  await click(page, 'Turn the steps into notes');
  await page.locator('.lesson').getByText('1 of 10').waitFor();
  assert.equal(await page.locator('.watch, .drawer').count(), 0);
});

test('short notes leave a phone’s height to the picture, and nothing covers them', async (t) => {
  const notes = run('at 191ms note S1 won.\nat 601ms note The network was partitioned: S1 S2 | S3 S4 S5.');
  const page = await openLab(t, here, `${notes};step.2`, { ...PHONE, ready: '.telling' });
  const [scene, replay, note] = await Promise.all(['.scene', 'footer button', '.telling h2'].map((it) => page.locator(it).boundingBox()));
  assert.ok(scene.height > 664 / 2, `${scene.height}`);
  assert.ok(replay.y + replay.height <= note.y + 1);
});

test('the bracket of committed entries follows a way back in the story', async (t) => {
  const page = await openLab(t, here, run('at 400ms put x 1\nat 600ms put y 2\nat 800ms put z 3'), { reducedMotion: 'reduce' });
  await page.keyboard.press('End');
  for (const [write, index] of [['x = 1', 2], ['z = 3', 4], ['y = 2', 3]]) {
    await click(page, new RegExp(`committed ${write}. Steps`));
    await click(page, 'Go there');
    assert.equal(await page.locator('.story-row.is-later').count(), 4 - index);

    const cell = await page.locator('.logs tr[data-server]').first().locator('td').nth(index - 1).boundingBox();
    const bracket = await page.locator('.committed-bracket:visible').boundingBox();
    assert.ok(Math.abs(bracket.x + bracket.width - cell.x - cell.width) < 3, write);
  }
});
