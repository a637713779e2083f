// Folded logs and the Write button, by mouse, touch and keyboard.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ELECTED, becomes, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';

const here = together();

const PHONE = { width: 390, height: 664, hasTouch: true, isMobile: true };
const WRITES = Array.from({ length: 60 }, (_, value) => `at 400ms put x ${value}\n`).join('');
const LONG = `scenario/${encodeURIComponent(`raft-scenario 1\nservers 3\n${WRITES}`)};lab`;

for (const [input, options, openFirstStack] of [
  ['mouse', {}, (page) => page.locator('.is-stack').first().click()],
  ['touch', PHONE, (page) => page.locator('.is-stack').first().tap()],
  ['keyboard', {}, (page) => page.locator('.open-stack').first().press('Enter')],
]) {
  test(`the first entry of a long log is reached by ${input}`, async (t) => {
    const page = await openLab(t, here, LONG, { ...options, ready: '.logs .entry', reducedMotion: 'reduce' });
    await page.keyboard.press('End');
    const commands = () => page.locator('.logs [data-server="1"] .command').allTextContents();
    const folded = await becomes(commands, (all) => all.includes('x=59'));

    for (let clicks = 0; (await commands())[0] !== 'noop'; clicks += 1) {
      assert.ok(clicks < 3);
      await openFirstStack(page);
    }
    await click(page, 'newest');
    assert.deepEqual(await commands(), folded);
  });
}

test('on a phone, Write shows its entry arrive, and a card keeps Play within reach', async (t) => {
  const page = await openLab(t, here, ELECTED.slice(1), { ...PHONE, pace: 8 });
  await click(page, 'Write x=1');
  await page.locator('.play.is-awaited').click();
  await page.locator('.logs .is-committed .command', { hasText: 'x=1' }).nth(4).waitFor();
  await click(page, 'Pause');
  await click(page, 'Crash the leader');
  assert.ok(await page.getByRole('button', { name: 'Write x=2' }).isDisabled());

  await page.locator('.logs tbody th').first().tap();
  await page.locator('.lab-card').getByRole('button', { name: 'Play' }).tap();
  await page.locator('.health-other', { hasText: 'Writes can commit' }).waitFor();
});

test('a tap opens a stack below a long command', async (t) => {
  const writes = 'at 400ms put customer/1042/email alice@example.org\n'.repeat(12);
  const page = await openLab(t, here, `scenario/${encodeURIComponent(`raft-scenario 1\n${writes}`)};lab`, { ...PHONE, reducedMotion: 'reduce' });
  await page.keyboard.press('End');
  await page.locator('[data-server="3"] .is-stack').first().tap();
  await page.getByRole('button', { name: 'newest' }).waitFor();
});
