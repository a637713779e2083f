// The choice of a language, its typography, and input through an IME.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ELECTED, becomes, drawn, openPage, passes, together } from './support/browser.mjs';
import { chooseInPanel } from './support/lab.mjs';
import { CODES } from './support/languages.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

async function open(t, fragment, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + fragment, { ready: '.stage .server', ...options });
  t.after(() => watched.close());
  return watched;
}

test('a browser gets its own language, and downloads no other', SLOW, async (t) => {
  for (const [locale, code, heading] of [['zh-CN', 'zh', '集群'], ['zh-Hans-SG', 'zh', '集群'], ['en-US', 'en', 'Cluster']]) {
    const { page } = await open(t, '#lab', { locale });
    await page.getByRole('heading', { name: heading, exact: true }).waitFor();
    assert.equal(await page.locator('html').getAttribute('lang'), code);
    const files = await page.evaluate(() => performance.getEntriesByType('resource').map((it) => it.name));
    const loaded = CODES.filter((it) => files.some((file) => file.includes(`_${it}.`)));
    assert.deepEqual(loaded, code === 'en' ? [] : [code]);
  }
});

test('a Chinese lesson breaks its lines between characters, and marks a term within a sentence', async (t) => {
  const { page } = await open(t, '#lesson/clean-election', { locale: 'zh-CN', ready: '.telling .word' });
  const term = page.locator('.telling .word').first();
  assert.equal(await term.textContent(), '任期');
  const style = await term.evaluate((it) => {
    const { wordBreak, fontFamily } = it.ownerDocument.defaultView.getComputedStyle(it.parentElement);
    return { wordBreak, isKorean: fontFamily.includes('KR') };
  });
  assert.deepEqual(style, { wordBreak: 'normal', isKorean: false });
});

/** The key that ends a composition, as Chromium reports it, and as Safari does. */
const IME_KEYS = [{ isComposing: true, keyCode: 229 }, { isComposing: false, keyCode: 229 }];

test('a key that confirms or cancels a composition neither saves nor closes a note', async (t) => {
  const watched = await open(t, '#servers=3');
  const { page } = watched;
  await chooseInPanel(page, 'Add note');
  const field = page.locator('.note-form textarea');
  await field.fill('ling dao');
  for (const key of ['Enter', 'Escape']) {
    for (const marks of IME_KEYS) {
      await field.dispatchEvent('keydown', { key, code: key, bubbles: true, cancelable: true, ...marks });
      await drawn(page);
      assert.equal(await field.count(), 1, `${key} ${JSON.stringify(marks)}`);
    }
  }
  await field.press('Enter');
  await field.waitFor({ state: 'detached' });
  await watched.assertClean();
});

test('a composition in the request field survives a playing run, and is sent only when complete', SLOW, async (t) => {
  const { page } = await open(t, '#lab');
  const [field, requests] = [page.locator('.client input'), page.locator('.client .command')];
  const ime = await page.context().newCDPSession(page);
  for (const [steps, word] of [[['n', 'ni', 'ni h'], '你好'], [['ㅎ', '하', '한'], '한']]) {
    await field.fill('put x ');
    const before = await requests.count();
    for (const text of steps) {
      await ime.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
      await passes(page, 100);
      assert.equal(await field.inputValue(), `put x ${text}`);
    }
    await ime.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key: 'Enter', code: 'Enter', windowsVirtualKeyCode: 229 });
    await ime.send('Input.insertText', { text: word });
    await drawn(page);
    assert.deepEqual([await field.inputValue(), await requests.count()], [`put x ${word}`, before]);
    await field.press('Enter');
    await becomes(() => requests.allTextContents(), (all) => all.some((it) => it.includes(word)));
  }
});

for (const locale of sample(CODES)) {
  test(`the help describes every key, in ${locale}`, async (t) => {
    const watched = await openPage(here.browser, here.dist.url + ELECTED, { ready: '.stage .server', locale });
    t.after(() => watched.close());
    await watched.page.keyboard.press('?');
    await watched.page.locator('table.keys').waitFor();

    const meanings = await watched.page.locator('table.keys td').allTextContents();
    assert.ok(meanings.length > 30);
    assert.deepEqual(meanings.filter((it) => !it.trim()), []);
    await watched.assertClean();
  });
}
