// A run is never lost: the address, reload, Back and Forward.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ELECTED, becomes, drawn, launch, openPage, servePages, settles, together } from './support/browser.mjs';
import { choose, listLessons } from './support/lab.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

const READY = { ready: '.stage .server' };

async function open(t, fragment = ELECTED, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + fragment, { ...READY, ...options });
  t.after(() => watched.close());
  return watched;
}

/** What must be the same again. */
const seen = (page) =>
  page.evaluate(() => ({
    digest: document.querySelector('.bar .badge').dataset.engine,
    clock: document.querySelector('.clock').textContent,
    branches: document.querySelector('.branches')?.textContent,
    servers: [...document.querySelectorAll('.server')].map((one) => one.getAttribute('aria-label')),
    note: document.querySelector('.lesson .note')?.textContent ?? '',
  }));

async function led(page) {
  await page.locator('.stage .is-leader').first().waitFor();
}

async function crash(page, server) {
  await page.locator(`[data-name=server-${server}]`).click();
  await page.getByRole('button', { name: 'Crash', exact: true }).click();
  // What is read next has this act in it.
  await page.locator(`[data-name=server-${server}].is-down`).waitFor();
}

async function leaps(page, to) {
  await page.getByRole('button', { name: to, exact: true }).click();
}

test('an address opens with its signs encoded, as mail programs send it', async (t) => {
  for (const fragment of ['#lesson%2Fcut-off-leader%3Blab', '#servers%3D3%26seed%3D7']) {
    const { page } = await open(t, fragment);
    assert.equal(await page.locator('.notices').textContent().catch(() => ''), '', fragment);
    assert.equal(await page.locator('.stage .server').count(), fragment.includes('servers') ? 3 : 5);
  }
});

test('what was done while the browser ignored changes of the address survives a reload', SLOW, async (t) => {
  // Playwright switches off the limit that every visitor's Chromium has.
  const browser = await launch({ ignoreDefaultArgs: ['--disable-ipc-flooding-protection'] });
  t.after(() => browser.close());
  const watched = await openPage(browser, here.dist.url + ELECTED, READY);
  const { page } = watched;
  await led(page);
  await settles(page);
  const ignored = await page.evaluate(() => {
    // The limit holds for ten seconds at a time, which a busy machine can need for a fixed number of changes.
    for (let count = 0; count < 2000; count += 1) {
      history.replaceState(history.state, '', `#${count}`);
      if (location.hash !== `#${count}`) return true;
    }
    return false;
  });
  assert.ok(ignored, 'Chromium has the limit');
  await crash(page, 'S5');
  const digest = await page.locator('.bar .badge').getAttribute('data-engine');
  await page.waitForFunction(() => history.state?.fragment && location.hash === `#${history.state.fragment}`, null, { timeout: 30_000 });
  await becomes(() => page.evaluate(() => history.state.undo.length), (count) => count === 1, 30_000);
  await page.reload();
  await page.locator('.stage .server').first().waitFor();
  assert.equal(await page.locator('.bar .badge').getAttribute('data-engine'), digest);
  // What was done can still be undone.
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await page.locator('[data-name=server-S5]:not(.is-down)').waitFor();
});

test('a reload shows the same moment and every branch', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await led(page);
  await crash(page, 'S5');
  await leaps(page, 'To the beginning');
  for (const key of ['Home', 'e']) await page.keyboard.press(key);
  await crash(page, 'S4');
  await page.keyboard.press('ArrowRight');
  await settles(page);
  const before = await seen(page);
  assert.match(before.branches, /2 branches/);
  await watched.assertClean();
  await page.reload();
  await page.locator('.stage .server').first().waitFor();
  assert.deepEqual(await seen(page), before);
});

test('a reload in a lesson shows the lesson at its note', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await listLessons(page);
  await page.getByRole('dialog').getByRole('button', { name: /cut-off leader/ }).click();
  await page.waitForFunction(() => location.hash === '#lesson/cut-off-leader');
  await leaps(page, 'Open the lab here');
  await leaps(page, 'Next');
  await page.waitForFunction(() => document.querySelectorAll('.steps .is-done').length === 1, undefined, { timeout: 20_000 });
  await settles(page);
  const before = await seen(page);
  await page.reload();
  await page.locator('.lesson .note').waitFor();
  assert.deepEqual(await seen(page), before);
});

test('Back and Forward walk through what was done, and not through every tick', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await led(page);
  await settles(page);
  const start = await seen(page);
  const entries = await page.evaluate(() => history.length);
  await crash(page, 'S5');
  await settles(page);
  const once = await seen(page);
  await crash(page, 'S4');
  for (let step = 0; step < 8; step += 1) await page.keyboard.press('ArrowRight');
  await settles(page);
  const twice = await seen(page);
  assert.equal(await page.evaluate(() => history.length), entries + 2);
  const is = async (expected) => {
    await page.waitForFunction((d) => document.querySelector('.bar .badge').dataset.engine === d, expected.digest);
    await drawn(page);
    assert.deepEqual(await seen(page), expected);
  };
  await page.goBack();
  await is(once);
  await page.goBack();
  await is(start);
  await page.goForward();
  await is(once);
  await page.goForward();
  await is(twice);
  await watched.assertClean();
});

test('a new cluster and a lesson can be undone', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await led(page);
  await crash(page, 'S5');
  const before = await seen(page);
  await choose(page, 'New cluster');
  await page.waitForFunction((d) => document.querySelector('.bar .badge').dataset.engine !== d, before.digest);
  await leaps(page, 'Undo');
  assert.deepEqual((await seen(page)).digest, before.digest);
  const undo = page.getByRole('button', { name: 'Undo', exact: true });
  assert.equal(await undo.getAttribute('title'), 'Undo: S5 crashes', 'then what was done there');
  await watched.assertClean();
});

test('the address never holds an older run than the one that is shown', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await led(page);
  await crash(page, 'S5');
  await leaps(page, 'Share');
  await settles(page);
  const url = await page.locator('.share-link input').inputValue();
  // What is shared says besides which server was clicked.
  assert.equal(`${page.url()};S5`, url);
  await page.keyboard.press('Escape');
  await crash(page, 'S4');
  await settles(page);
  assert.notEqual(page.url(), url);
  const now = await seen(page);
  const there = await open(t, new URL(page.url()).hash);
  assert.deepEqual((await seen(there.page)).digest, now.digest);
  await watched.assertClean();
});

test('a link that is typed into the address wins over what was kept', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await led(page);
  await crash(page, 'S5');
  await settles(page);
  await page.evaluate(() => { location.hash = '#lesson/clean-election'; });
  await page.locator('.telling').waitFor();
  await watched.assertClean();
  await page.reload();
  await page.locator('.telling').waitFor();
  assert.match(page.url(), /#lesson\/clean-election$/);
});

test('a part of another page leaves its address alone', SLOW, async (t) => {
  const host = await servePages({
    '/': `<!doctype html><title>book</title><link rel="icon" href="data:,"><iframe src="${here.dist.url}" width="1366" height="650"></iframe>`,
  });
  t.after(() => host.close());
  const watched = await openPage(here.browser, host.url, { width: 1440, height: 800 });
  t.after(() => watched.close());
  const frame = watched.page.frames()[1];
  await frame.locator('.stage .is-leader').first().waitFor();
  const entries = await watched.page.evaluate(() => history.length);
  await crash(frame, 'S5');
  await leaps(frame, 'Pause');
  await settles(watched.page);
  assert.equal(await frame.evaluate(() => location.hash), '');
  assert.equal(await watched.page.evaluate(() => history.length), entries);
  await watched.assertClean();
});

test('an address that must not be rewritten does not stop the page', SLOW, async (t) => {
  const context = await here.browser.newContext({ viewport: { width: 1366, height: 650 } });
  t.after(() => context.close());
  await context.addInitScript(() => {
    history.pushState = history.replaceState = () => {
      throw new DOMException('too often', 'SecurityError');
    };
  });
  const page = await context.newPage();
  const errors = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await page.goto(here.dist.lab);
  await led(page);
  await crash(page, 'S5');
  await settles(page);
  assert.match(await page.locator('[data-name=server-S5]').getAttribute('class'), /is-down/);
  assert.deepEqual(errors, []);
});

test('a fresh cluster is said in the address in words, and what cannot be read is said', SLOW, async (t) => {
  const watched = await open(t, '#servers=3&seed=7&network.loss=5%&at=1s');
  const { page } = watched;
  assert.equal(await page.locator('.stage .server').count(), 3);
  assert.equal(await page.locator('.clock').textContent(), '0:01.000');
  await page.locator('.bar .badge', { hasText: 'loss 5%' }).waitFor();
  // It is the same run every time.
  const first = await seen(page);
  const again = await open(t, '#at=1s&network+loss=5%25&seed=7&servers=3');
  assert.deepEqual(await seen(again.page), first);
  const wrong = await open(t, '#servers=many');
  await wrong.page.locator('.notices', { hasText: 'Invalid address: servers=many: expected a number' }).waitFor();
  assert.equal(await wrong.page.locator('.stage .server').count(), 5);
  await watched.assertClean();
  await wrong.assertClean();
});
