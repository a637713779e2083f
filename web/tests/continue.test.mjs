// No run is lost: a later visit continues it, and Undo can be redone.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, drawn, together } from './support/browser.mjs';
import { chooseInPanel, click, openLab } from './support/lab.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

const START = 'servers=5&seed=7&at=385ms';
const READY = { ready: '.stage .server' };

const down = (page) => page.locator('.logs tr.is-down').count();
const digest = (page) => page.locator('.bar .badge').getAttribute('data-engine');

/** Opens another tab of the same browser. */
async function visit(page, address, prepare) {
  const tab = await page.context().newPage();
  tab.on('pageerror', assert.ifError);
  if (prepare) await tab.addInitScript(prepare);
  await tab.goto(`${here.dist.url}${address}`);
  await tab.locator('.front:not(.is-painted), .stage .server').first().waitFor();
  return tab;
}

test('a later visit continues the last run with its branches and notes, also after other links', async (t) => {
  const page = await openLab(t, here, START, READY);
  await click(page, 'Send');
  await page.keyboard.press('ArrowLeft');
  await click(page, 'Crash the leader');
  await chooseInPanel(page, 'Add note');
  await page.locator('.note-form textarea').fill('재고 15 was never sent.');
  await page.locator('.note-form .primary').click();
  await page.locator('.lesson .note').waitFor();
  const expected = await digest(page);

  for (const address of ['#lesson/cut-off-leader', '#servers=3&at=1s']) {
    await (await visit(page, address)).close({ runBeforeUnload: true });
  }
  const undone = await visit(page, '#servers=7&at=1s');
  await click(undone, 'Crash the leader');
  await click(undone, 'Undo');
  await undone.reload();
  await undone.close();

  for (const address of ['#start', '#lab']) {
    const tab = await visit(page, address);
    await tab.getByRole('link', { name: 'Continue your run' }).click();
    await tab.locator('.lesson .note', { hasText: '재고 15 was never sent.' }).waitFor();
    await tab.reload();
    await tab.getByRole('button', { name: '2 branches' }).waitFor();
    assert.equal(await digest(tab), expected);
    assert.equal(await tab.locator('.continue-run').count(), 0);
    await tab.close();
  }
});

test('Ctrl+Z undoes and Ctrl+Shift+Z redoes, except in a text field', async (t) => {
  const page = await openLab(t, here, START, READY);
  await click(page, 'Crash the leader');
  for (const [key, count] of [['Control+z', 0], ['Control+Shift+Z', 1], ['Meta+z', 0], ['Control+y', 1], ['u', 0]]) {
    await page.keyboard.press(key);
    await becomes(() => down(page), (it) => it === count);
  }
  await click(page, 'Redo');

  await page.locator('.client input').press('Control+z');
  await drawn(page);
  assert.equal(await down(page), 1);
});

for (const [name, opener, field] of [['note', 'Add note', '.note-form textarea'], ['command', null, '.client input']]) {
  test(`a ${name} that is typed just before a reload survives it`, async (t) => {
    const page = await openLab(t, here, START, READY);
    if (opener) await chooseInPanel(page, opener);
    await page.locator(field).fill('put 재고 15');
    await page.reload();
    await becomes(() => page.locator(field).inputValue(), (text) => text === 'put 재고 15');
  });
}

test('an embed stores nothing', async (t) => {
  const page = await openLab(t, here, START, READY);
  await page.evaluate(() => window.localStorage.clear());
  const tab = await visit(page, `?embed&panels=cluster,logs,client#${START}`);
  await click(tab, 'Send');
  await tab.locator('.requests li').waitFor();
  await tab.reload();
  assert.deepEqual(await tab.evaluate(() => Object.keys(window.localStorage)), []);
});

const STORAGES = {
  full: () => {
    window.Storage.prototype.setItem = () => {
      throw new window.DOMException('full', 'QuotaExceededError');
    };
  },
  disabled: () => {
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new window.DOMException('denied', 'SecurityError');
      },
    });
  },
  damaged: () => {
    window.localStorage.setItem('raft-playground.run', '{"fragment":7}');
  },
};

for (const [name, prepare] of Object.entries(STORAGES)) {
  test(`the lab works with ${name} storage`, SLOW, async (t) => {
    const tab = await visit(await openLab(t, here, START, READY), '#continue', prepare);
    assert.equal(await tab.locator('.notice').count(), 0);
    await click(tab, 'Crash the leader');
    await tab.reload();
    await becomes(() => down(tab), (count) => count === 1);
  });
}
