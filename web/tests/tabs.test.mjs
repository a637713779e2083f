// Tabs share the browser's storage, and none erases the work of another.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ELECTED, settles, together } from './support/browser.mjs';
import { editorOf } from './support/editor.mjs';
import { choose, chooseInPanel, click, listLessons } from './support/lab.mjs';
import { bePatient } from './support/patient.mjs';

const here = together();

/** A new browser, as a function that opens a tab in it. */
async function browser(t) {
  const context = await here.browser.newContext({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });
  t.after(() => context.close());
  return async (address) => {
    const tab = await context.newPage();
    bePatient(tab);
    tab.on('pageerror', assert.ifError);
    await tab.goto(here.dist.url + address);
    await tab.locator('.stage .server, .telling, .own-code').first().waitFor();
    return tab;
  };
}

async function addNote(tab, text) {
  await chooseInPanel(tab, 'Add note');
  await tab.locator('.note-form textarea').fill(text);
  await tab.locator('.note-form .primary').click();
  await settles(tab);
}

async function recentRuns(tab) {
  await tab.locator('[data-name=main-menu]').click();
  await tab.locator('.is-menu').waitFor();
  return tab.locator('.recent-runs a');
}

const names = async (tab) => (await recentRuns(tab)).locator('span').allTextContents();

test('own lessons and progress survive a key in an older tab, and a removed lesson stays removed', async (t) => {
  const open = await browser(t);
  const reader = await open('#lesson/three-roles');
  const teachers = [await open(`${ELECTED};text`), await open(`${ELECTED};text`)];
  for (const [week, tab] of teachers.entries()) {
    await editorOf(tab).fill(`raft-scenario 1\ntitle Week ${week}\nnote 재고 15\n`);
    await click(tab, 'Run');
  }
  const finisher = await open('#lesson/old-entry;step.6');
  await finisher.keyboard.press('Escape');
  await settles(finisher);

  await listLessons(teachers[0]);
  await teachers[0].locator('.is-own li', { hasText: 'Week 1' }).locator('.icon').click();
  await reader.keyboard.press('ArrowRight');
  await settles(reader);

  await listLessons(teachers[1]);
  await teachers[1].locator('.is-own').waitFor();
  assert.deepEqual(await teachers[1].locator('.is-own li .choice').allTextContents(), ['Week 0']);
  assert.equal(await teachers[1].locator('.unit .is-done').count(), 1);
});

test('the colours of one tab do not reset the language of another', async (t) => {
  const open = await browser(t);
  const tabs = [await open('#lesson/three-roles'), await open(ELECTED)];
  await choose(tabs[1], '한국어');
  await tabs[1].locator('html[lang=ko]').waitFor();
  await tabs[0].locator('.colours').click();
  await tabs[0].reload();
  await tabs[0].locator('html[lang=ko][data-theme=dark]').waitFor();
});

test('a run that two tabs continue keeps both versions, and Undo in a third erases neither', async (t) => {
  const open = await browser(t);
  const third = await open('#servers=3&at=1s');
  await click(third, 'Crash the leader');
  const first = await open(ELECTED);
  await click(first, 'Crash the leader');
  const second = await open('#continue');

  await addNote(second, 'From the second tab');
  await addNote(first, 'From the first tab');
  await click(third, 'Undo');
  await second.reload();
  const runs = await recentRuns(third);
  await click(third, 'Other versions: 1');
  assert.deepEqual(await runs.locator('span').allTextContents(), ['From the first tab', 'From the second tab']);
});

test('the drafts of two tabs are both kept, each as one run', async (t) => {
  const open = await browser(t);
  const tabs = [await open(`${ELECTED};text`), await open(`${ELECTED};text`)];
  for (const tab of tabs) await editorOf(tab).field.press('ControlOrMeta+a');
  for (const text of ['still', ' unfinished']) {
    for (const [place, tab] of tabs.entries()) {
      await tab.keyboard.type(`${text}${place}`);
      await settles(tab);
    }
  }

  const later = await open(ELECTED);
  const runs = await recentRuns(later);
  assert.equal(await runs.count(), 2);
  await runs.last().click();
  assert.equal(await editorOf(later).text(), 'still0 unfinished0');
});

test('every run with a note is kept, and each opens from the menu', async (t) => {
  const tab = await (await browser(t))(ELECTED);
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    await tab.goto(`${here.dist.url}#servers=3&seed=${seed}&at=1s`);
    await click(tab, 'Crash the leader');
    await addNote(tab, `Run ${seed}`);
  }
  await tab.reload();
  await tab.locator('.stage .server').first().waitFor();
  await tab.keyboard.press('2');
  await tab.keyboard.press('c');
  assert.deepEqual(await names(tab), ['Run 6', 'Run 5', 'Run 4', 'Run 3', 'Run 2', 'Run 1']);

  await tab.getByRole('link', { name: 'Run 2' }).click();
  await tab.locator('.lesson .note', { hasText: 'Run 2' }).waitFor();
  await tab.goBack();
  await tab.locator('.lesson .note', { hasText: 'Run 6' }).waitFor();
});

for (const [release, key, file] of [['eb15225b', 'run', 'last-run-1.json'], ['67024a0c', 'runs', 'recent-runs-1.json']]) {
  test(`the run that release ${release} stored opens whole, also after a newer one`, async (t) => {
    const { stored, digest } = JSON.parse(readFileSync(new URL(`stored/${file}`, import.meta.url), 'utf8'));
    const open = await browser(t);
    const tab = await open(ELECTED);
    await tab.evaluate((item) => window.localStorage.setItem(...item), [`raft-playground.${key}`, JSON.stringify(stored)]);
    const continued = await open('#continue');

    await click(tab, 'Crash the leader');
    await (await recentRuns(tab)).last().click();
    for (const page of [continued, tab]) {
      await page.locator('.lesson .note', { hasText: '재고 15 was never sent.' }).waitFor();
      await page.getByRole('button', { name: '2 branches' }).waitFor();
      assert.equal(await page.locator('.bar .badge').getAttribute('data-engine'), digest);
    }
  });
}

test('a typed run and one with a note outlast five newer runs, and the edits of one text are one run', async (t) => {
  const tab = await (await browser(t))(ELECTED);
  await addNote(tab, 'Keep me');
  await tab.goto(`${here.dist.url}#servers=3&at=1s;text`);
  await editorOf(tab).fill('raft-scenario 1\nservers 3\nat 1s put x 1');
  for (const digit of ['2', '3', '4']) {
    await editorOf(tab).field.press('ControlOrMeta+End');
    await tab.keyboard.type(digit);
    await click(tab, 'Run');
  }
  assert.match((await names(tab)).join(), /^[^,]*1234,Keep me$/);

  for (const seed of [1, 2, 3, 4, 5]) {
    await tab.goto(`${here.dist.url}#servers=3&seed=${seed}&at=1s`);
    await click(tab, 'Crash the leader');
  }
  assert.match((await names(tab)).join(), /^(S\d crashes,){5}[^,]*1234,Keep me$/);
});

test('a saved run stays deleted, also while it is open, unless it is restored', async (t) => {
  const open = await browser(t);
  const tabs = [await open(ELECTED), await open('#servers=3&at=1s')];
  await addNote(tabs[0], 'First');
  await addNote(tabs[1], 'Second');

  await recentRuns(tabs[1]);
  for (const name of ['Delete “First”', 'Delete “Second”', 'Restore “First”']) await click(tabs[1], name);
  await tabs[1].keyboard.press('Escape');
  await tabs[1].keyboard.press('ArrowRight');
  await settles(tabs[1]);
  await tabs[1].reload();
  assert.deepEqual(await names(tabs[0]), ['First']);
});

test('with a full storage, the page says so and asks before it closes, until there is room', async (t) => {
  const tab = await (await browser(t))(ELECTED);
  await addNote(tab, 'Old '.repeat(400));
  await tab.evaluate(() => {
    for (let size = 1 << 23; size; size >>= 1) {
      try { window.localStorage.setItem(`f${size}`, 'x'.repeat(size)); } catch { /* too large: the next is smaller */ }
    }
  });
  const asks = () => tab.evaluate(() => !window.dispatchEvent(new window.Event('beforeunload', { cancelable: true })));
  assert.equal(await asks(), false);

  await tab.goto(`${here.dist.url}#servers=3&at=1s;text`);
  await editorOf(tab).fill('raft-scenario 1\ntitle New\nnote Mine.\n');
  await click(tab, 'Run');
  await tab.getByRole('alert').getByText('Your work is not saved').waitFor();
  assert.equal(await asks(), true);

  await (await recentRuns(tab)).getByText('Not saved').waitFor();
  await click(tab, /^Delete “Old/);
  await tab.keyboard.press('Escape');
  await tab.getByText('Your work is not saved').waitFor({ state: 'detached' });
  assert.equal(await asks(), false);
  assert.match(await tab.evaluate(() => window.localStorage.getItem('raft-playground.lessons')), /title New/);
});
