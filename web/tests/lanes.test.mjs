// The lanes of the log table show a repair, at any size and without moving a row.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, passes, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();
const DIVERGED = `scenario/${encodeURIComponent(`raft-scenario 1
seed 7
at 0us timeout S1
at 200ms isolate S1
at 210ms put old 1 to S1
at 220ms timeout S5
at 300ms put new 1
end 400ms
`)}`;

for (const [width, height, lanes] of sample([[1440, 900, 5], [390, 664, 5], [1280, 585, 5], [1024, 585, 1]])) {
  test(`the steps of a repair appear in order at ${width}×${height}`, async (t) => {
    const page = await openLab(t, here, DIVERGED, { width, height, reducedMotion: 'reduce' });
    await page.keyboard.press('End');
    await page.locator('.log-lane:visible', { hasText: 'nextIndex 4' }).waitFor();
    assert.equal(await page.locator('.lane-row:visible').count(), lanes);
    assert.equal(await page.locator('.log-scroll').evaluate((it) => it.scrollHeight - it.clientHeight), 0);

    await page.locator('.heal').click();
    await page.keyboard.press('ArrowRight');
    await page.locator('.panels.with-algorithm').waitFor();
    const lastRow = page.locator('.logs tr[data-server]').last();
    const box = await lastRow.boundingBox();
    const text = () => page.locator('.lane-row:visible').first().textContent();
    for (const step of [/rejects.*has no entry 3/, /term 1\?.*nextIndex 2/, /matches.*old=1.*deleted/]) {
      for (let count = 0; !step.test(await text()); count++) {
        assert.ok(count < 80, `no ${step}`);
        await page.keyboard.press('ArrowRight');
      }
      assert.deepEqual(await lastRow.boundingBox(), box);
    }
    await page.getByRole('row', { name: /^S1 · index 1: matches · deleted: old=1/ }).waitFor();

    const repaired = await text();
    await passes(page, 600);
    await page.reload();
    await becomes(text, (it) => it === repaired);
    await click(page, 'Undo');
    await page.locator('.conflict-note').waitFor();
    assert.equal(await page.locator('.deleted').count(), 0);
  });
}

test('a phone writes to a stale leader from its card, and has Pin and the legend in the menus', SLOW, async (t) => {
  const page = await openLab(t, here, DIVERGED, { width: 390, height: 664, hasTouch: true, reducedMotion: 'reduce' });
  await page.keyboard.press('End');
  await page.locator('.logs tbody th').first().tap();
  await click(page, 'Write to S1');
  await page.locator('.logs [data-server="1"] .command', { hasText: 'x=1' }).waitFor();
  await page.locator('.copy-count:visible').waitFor();

  await click(page, 'Close');
  await page.locator('.logs .overflow-menu summary').tap();
  await page.locator('.pin-choices').getByRole('button', { name: 'matchIndex' }).tap();
  await page.locator('.match-index').first().waitFor();
  await page.locator('.cluster-menu').tap();
  await page.locator('.legend-menu summary').tap();
  await page.getByText('not known committed').waitFor();
});
