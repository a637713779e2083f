// Saved runs keeps each text by its identity, saves after the paint, and leaves the browser as one file.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ELECTED, becomes, settles, together } from './support/browser.mjs';
import { editorOf } from './support/editor.mjs';
import { click, openLab } from './support/lab.mjs';
import { stall } from './support/patient.mjs';

const here = together();
const STILL = { reducedMotion: 'reduce', ready: '.stage .server' };
const { storage: EARLIER } = JSON.parse(readFileSync(new URL('stored/18f2abe5.json', import.meta.url), 'utf8'));

const open = (t, options = '') => openLab(t, here, ELECTED.slice(1) + options, STILL);
const stored = (page) => page.evaluate(() => ({ ...window.localStorage }));

async function openMenu(page) {
  await page.locator('[data-name=main-menu]').click();
  await page.locator('.recent-runs').waitFor();
}

const names = (page) => page.locator('.recent-runs a span').allTextContents();

async function download(page) {
  const [file] = await Promise.all([page.waitForEvent('download'), click(page, 'Download all')]);
  return readFileSync(await file.path(), 'utf8');
}

/** Opens a file in Saved runs, and returns the message about it. */
async function upload(page, name, contents) {
  await page.getByLabel('Open a download…').setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(contents) });
  return becomes(() => page.locator('.backup [role=status]').textContent(), (text) => text.includes(name));
}

test('a pasted or retyped text is another run, and each run of an edited one is a folded version', async (t) => {
  const page = await open(t, ';text');
  const editor = editorOf(page);
  await editor.fill('raft-scenario 1\ntitle Lab report\nat 1s crash S1');
  await click(page, 'Run');
  await editor.fill('raft-scenario 1\ntitle Lab report\nat 1s crash S2');
  await click(page, 'Run');
  for (const line of ['at 2s crash S3', 'at 3s crash S4']) {
    await editor.field.press('ControlOrMeta+End');
    await page.keyboard.type(`\n${line} `);
    await click(page, 'Run');
  }
  await editor.field.press('ControlOrMeta+a');
  await page.keyboard.type('# Typed over');

  await openMenu(page);
  assert.deepEqual(await names(page), ['Typed over', 'Lab report', 'Lab report']);
  await click(page, 'Other versions: 2');
  await page.locator('.recent-runs li li a').last().click();
  await becomes(() => editor.text(), (text) => text.endsWith('at 1s crash S2'));

  await openMenu(page);
  await page.locator('.recent-runs a').last().click();
  await becomes(() => editor.text(), (text) => text.endsWith('at 1s crash S1'));
});

test('a change is saved after its paint, and a key touches no other run', async (t) => {
  const page = await open(t);
  await page.evaluate((items) => Object.assign(window.localStorage, items), EARLIER);
  await click(page, 'Send');
  await settles(page);

  const { early, keys } = await page.evaluate(async () => {
    const calls = [];
    for (const [type, name] of [[window.Storage, 'getItem'], [window.Storage, 'setItem'], [window.History, 'replaceState'], [window.History, 'pushState']]) {
      const original = type.prototype[name];
      type.prototype[name] = function (...values) {
        calls.push(type === window.Storage ? values[0] : name);
        return original.apply(this, values);
      };
    }
    const counts = [];
    const input = document.querySelector('.client input');
    const type = () => {
      input.value = 'put y 2';
      input.dispatchEvent(new window.InputEvent('input', { bubbles: true }));
    };
    const crash = () => [...document.querySelectorAll('button')].find((it) => it.textContent === 'Crash the leader').click();
    for (const act of [type, crash]) {
      // Within a frame, no timer can come between the input and its paint.
      await new Promise(requestAnimationFrame);
      const before = calls.length;
      act();
      for (let turn = 0; turn < 50; turn += 1) await Promise.resolve();
      counts.push(calls.length - before);
      await new Promise((then) => setTimeout(then, 0));
      while (calls.length === before || document.querySelector('[data-busy]')) await new Promise((then) => setTimeout(then, 20));
    }
    return { early: counts, keys: calls };
  });

  assert.deepEqual(early, [0, 0]);
  assert.ok(keys.includes('pushState'));
  assert.equal(new Set(keys.flatMap((key) => key.match(/saved\.\d+/) ?? [])).size, 1);
});

for (const givesWay of ['', 'after the key', 'before the key']) {
  test(`a reload in the same task as a key loses nothing${givesWay && `, also if Yew gives way ${givesWay}`}`, async (t) => {
    const page = await open(t, ';text');
    await editorOf(page).text();
    if (givesWay) await page.evaluate(`void (${stall})()`);
    if (givesWay === 'before the key') await page.locator('.stage .server').first().dispatchEvent('click');
    await Promise.all([page.waitForEvent('load'), editorOf(page).field.evaluate((field) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', '# 재고 15\n');
      field.dispatchEvent(new window.ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      location.reload();
    })]);

    assert.match(await editorOf(page).text(), /# 재고 15/);
    await openMenu(page);
    assert.deepEqual(await names(page), ['재고 15']);
  });
}

test('a reload keeps the text of a field that still has the focus', async (t) => {
  const page = await open(t, ';edit');
  const label = page.getByRole('textbox', { name: 'Label' });
  await label.click();
  await page.keyboard.type('(a)');
  await page.reload();
  assert.equal(await label.inputValue(), '(a)');
});

test('the first typed work asks for persistent storage, once', async (t) => {
  const page = await open(t, ';text');
  await page.evaluate(() => {
    window.requests = 0;
    window.navigator.storage.persist = async () => Boolean(window.requests += 1);
  });
  await click(page, 'Crash the leader');
  assert.equal(await page.evaluate(() => window.requests), 0);

  await editorOf(page).field.click();
  await page.keyboard.type('ab');
  assert.equal(await page.evaluate(() => window.requests), 1);
});

test('the download brings runs, lessons, code and progress into another browser, and deletes nothing there', async (t) => {
  const values = { ...EARLIER, 'raft-playground.task.old-entry.0': '0 1', 'raft-playground.theme': 'dark', 'other-site': 'secret' };
  const first = await open(t);
  await first.evaluate((items) => Object.assign(window.localStorage, items), values);
  await openMenu(first);
  const file = await download(first);
  assert.doesNotMatch(file, /secret|theme/);

  const second = await open(t, ';text');
  await second.evaluate(() => window.localStorage.setItem('raft-playground.own.1.code', '// Written here'));
  await editorOf(second).fill('raft-scenario 1\ntitle Mine\nnote Here.\n');
  await click(second, 'Run');
  await openMenu(second);
  assert.match(await upload(second, 'work.json', file), /Runs added: 5/);
  assert.deepEqual(await names(second), ['Mine', ...await names(first)]);

  const after = await stored(second);
  const { own, finished } = JSON.parse(after['raft-playground.lessons']);
  assert.deepEqual([own.map((text) => text.match(/title (.*)/)[1]).sort(), finished], [['Mine', 'Week 1'], ['old-entry']]);
  assert.equal(after['raft-playground.own.1.code'], '// Written here');
  assert.deepEqual(after['raft-playground.own.1.earlier'].split('\0').sort(), ['code', 'earlier'].map((part) => values[`raft-playground.own.1.${part}`]).sort());
  for (const key of ['task.old-entry.0', 'puzzle.solved.own-copy']) assert.equal(after[`raft-playground.${key}`], values[`raft-playground.${key}`]);

  // An editor may save the file again with a byte-order mark, or as UTF-16.
  const pretty = `\ufeff${JSON.stringify(JSON.parse(file), null, 2).replaceAll('\n', '\r\n')}`;
  for (const encoding of ['utf8', 'utf16le']) assert.match(await upload(second, `${encoding}.json`, Buffer.from(pretty, encoding)), /Runs added: 0/);
  assert.deepEqual(await stored(second), after);
});

test('a deleted run can be restored after a file was opened, and a file can bring it back', async (t) => {
  const page = await open(t);
  await openMenu(page);
  const empty = await download(page);
  await page.keyboard.press('Escape');
  await click(page, 'Crash the leader');
  await openMenu(page);
  const file = await download(page);

  await click(page, /^Delete/);
  await upload(page, 'empty.json', empty);
  await click(page, /^Restore/);
  await click(page, /^Delete/);
  assert.match(await upload(page, 'work.json', file), /Runs added: 1/);
  assert.equal(await page.locator('.recent-runs a[href]').count(), 1);
});

test('a damaged file gets an error, and changes nothing', async (t) => {
  const first = await open(t);
  await first.evaluate((items) => Object.assign(window.localStorage, items), EARLIER);
  await openMenu(first);
  const file = await download(first);

  const page = await open(t);
  await openMenu(page);
  const before = await stored(page);
  const cases = [
    ['', /is damaged/],
    [file.slice(0, 900), /is damaged.*position 900/],
    ['{"name": "another file"}', /holds no saved work/],
    ['null', /holds no saved work/],
    [file.replace('"version":1', '"version":2'), /later release/],
    [file.replace('"changed_at"', '"changed"'), /is damaged.*changed_at/],
    [file.replace(/"link":"..../, '"link":"AAAA'), /Entry 1 of the runs/],
    [file.replace('{\\"finished', '{finished'), /is damaged/],
  ];
  for (const [number, [contents, expected]] of cases.entries()) assert.match(await upload(page, `${number}.json`, contents), expected);
  assert.deepEqual(await stored(page), before);
});

test('a share link lacks the parameters of the host', async (t) => {
  const page = await open(t);
  await page.goto(`${here.dist.url}?token=SECRET123&lang=ko${ELECTED}`);
  await page.evaluate(() => {
    window.navigator.clipboard.writeText = async (text) => { window.copied = text; };
  });
  await click(page, 'Share');
  await click(page, 'Copy link');
  assert.ok((await page.evaluate(() => window.copied)).startsWith(`${here.dist.url}?lang=ko#`));
});
