// The whole text of a shortened command is reachable by touch and by keyboard.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawn, openPage, stands, together } from './support/browser.mjs';
import { openLab } from './support/lab.mjs';

const VALUE = 'postgres://payments.example.org:5432/ledger';
const RUN = `scenario/${encodeURIComponent(`raft-scenario 1\nat 400ms put db ${VALUE}\nat 1s\nnote Done.\n`)}`;
const PHONE = { width: 390, height: 844, hasTouch: true, isMobile: true, reducedMotion: 'reduce' };

const here = together();

async function isWhole(command) {
  await stands(command.page());
  return command.evaluate((it) => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.parentElement.clientHeight);
}

async function focusByKeyboard(control) {
  await control.page().keyboard.press('Tab');
  await control.focus();
}

test('on the stage, a tap or the focus of its server unfolds a command', async (t) => {
  const page = await openLab(t, here, RUN, { ...PHONE, ready: '.scene .is-long' });
  const [first, second] = await page.locator('.scene .is-long .command').all();
  assert.deepEqual([await isWhole(first), await isWhole(second)], [false, false]);
  await first.tap();
  assert.ok(await isWhole(first));
  await focusByKeyboard(page.locator('.front-server').nth(1));
  assert.ok(await isWhole(second));
});

test('in the log table, the focus unfolds a command, and a tap names it beside its question', async (t) => {
  const page = await openLab(t, here, `${RUN};lab`, PHONE);
  await page.locator('.tab.of-logs').tap();
  const command = page.locator('.logs .whole-command').first();
  assert.ok(await command.isHidden());
  assert.match(await page.locator('.logs .is-shortened').first().textContent(), /^…=postg.*…$/);
  await focusByKeyboard(page.locator('.log-scroll'));
  assert.ok(await command.isVisible() && await isWhole(command));

  await command.tap();
  await drawn(page);
  assert.equal(await page.locator('.answers-of-logs code').textContent(), `put db ${VALUE}`);
});

test('in an embed, a tap on the log table unfolds its commands', async (t) => {
  const address = `${here.dist.url}?embed&panels=logs&start=1s#${RUN}`;
  const watched = await openPage(here.browser, address, { ...PHONE, ready: '.logs .command' });
  t.after(() => watched.close());
  const command = watched.page.locator('.logs .whole-command').first();
  assert.ok(await command.isHidden());
  await watched.page.locator('.logs .is-shortened').first().tap();
  assert.ok(await command.isVisible() && await isWhole(command));
  assert.equal(await command.textContent(), `db=${VALUE}`);
});
