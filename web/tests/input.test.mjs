// An input is painted first, and changes only what it must. The work is counted, never timed.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { drawn, openPage, settles, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();
const RUN = 'servers=5&seed=7&at=1s';
const open = (t) => openLab(t, here, RUN, { ready: '.health.has-forecast' });

/** Presses keys within one task, and lets Yew handle each. Runs in the page. */
async function pressAtOnce(keys) {
  const clocks = new Set();
  for (const key of keys) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    for (let turn = 0; turn < 20; turn += 1) await Promise.resolve();
    clocks.add(document.querySelector('.clock').textContent);
  }
  return clocks.size;
}

test('an action is painted before its forecast, which then completes the sentence', SLOW, async (t) => {
  const page = await open(t);
  for (const key of ['2', 'c', '3', 'c', '4']) await page.keyboard.press(key);

  const first = await page.evaluate(async () => {
    const health = document.querySelector('.health');
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'c', bubbles: true }));
    for (;;) {
      await new Promise(requestAnimationFrame);
      const text = health.querySelector('.health-main').textContent;
      if (text.includes('quorum')) return { text, isBusy: health.ariaBusy === 'true' };
    }
  });
  assert.deepEqual(first, { text: 'No quorum: 2 of 5 servers are up, and 3 are needed.', isBusy: true });

  // On a busy machine, Yew can draw the sentence one frame after its section.
  await page.locator('.health:not([aria-busy]) .health-other:visible', { hasText: /o write commits/ }).waitFor();
});

test('repeated steps draw the first and the last position, and lose none', SLOW, async (t) => {
  const [slow, fast] = [await open(t), await open(t)];
  const keys = Array(40).fill('ArrowRight');
  for (const key of keys) await slow.keyboard.press(key);
  assert.equal(await fast.evaluate(pressAtOnce, keys), 1);

  await drawn(fast);
  const shown = (page) => page.locator('.clock, .panel.why').allTextContents();
  assert.deepEqual(await shown(fast), await shown(slow));

  await Promise.all([settles(fast), settles(slow)]);
  assert.equal(fast.url(), slow.url());
});

test('a step keeps the elements of the listing and of the drawings, and reads no layout while it renders', SLOW, async (t) => {
  const page = await open(t);
  await page.keyboard.press('ArrowRight');
  await page.locator('.handler').waitFor();

  const kept = await page.locator('.handler-line >> nth=0').or(page.locator('.stage .server, .roles .edge, .logs td')).elementHandles();
  await page.evaluate(() => {
    // A frame may read the layout, because its paint reuses that.
    let isInFrame = false;
    const request = window.requestAnimationFrame;
    window.requestAnimationFrame = (then) => request((now) => {
      isInFrame = true;
      setTimeout(() => { isInFrame = false; });
      then(now);
    });

    window.reads = 0;
    const read = window.Element.prototype.getBoundingClientRect;
    window.Element.prototype.getBoundingClientRect = function () {
      window.reads += Number(!isInFrame);
      return read.call(this);
    };
  });

  const titles = new Set();
  for (let step = 0; step < 12; step += 1) {
    await page.keyboard.press('ArrowRight');
    await drawn(page);
    titles.add((await page.locator('.handler-menu > b').first().textContent()).replace(/S\d/g, ''));
  }
  assert.ok(titles.size > 1, 'the steps show several handlers');
  assert.deepEqual(await page.evaluate((all) => all.filter((it) => !it.isConnected).map((it) => it.outerHTML), kept), []);
  assert.equal(await page.evaluate(() => window.reads), 0);
});

test('new events keep the rows of the story', SLOW, async (t) => {
  const page = await open(t);
  await page.keyboard.press('2');
  await page.keyboard.press('c');
  await page.locator('.story-row', { hasText: 'S2 crashed' }).waitFor();
  const kept = await page.locator('.story-row').elementHandles();
  assert.ok(kept.length > 1);

  await page.keyboard.press('Escape');
  await click(page, /^Write/);
  await page.locator('.play.is-awaited').click();
  await page.locator('.story-row', { hasText: 'committed' }).first().waitFor();
  assert.ok(await page.locator('.story-row').count() > kept.length);
  assert.deepEqual(await page.evaluate((all) => all.filter((it) => !it.isConnected).map((it) => it.outerHTML), kept), []);
});

test('an embed paints an action before its forecast too', async (t) => {
  // Two servers have no quorum without their leader.
  const run = RUN.replace('servers=5', 'servers=2');
  const watched = await openPage(here.browser, `${here.dist.url}?embed#${run}`, { ready: '.embed .server' });
  t.after(() => watched.close());
  const { page } = watched;
  await page.locator('.headline', { hasText: /leads term/ }).waitFor();

  await page.locator('.embed').evaluate((embed) => {
    window.sentences = new Set();
    const record = () => window.sentences.add(embed.querySelector('.headline').textContent);
    new window.MutationObserver(record).observe(embed, { childList: true, subtree: true });
  });
  await click(page, 'Crash the leader');
  await page.getByText('no write commits').waitFor();
  const sentences = await page.evaluate(() => [...window.sentences]);
  assert.match(sentences.at(-2), /^No quorum[^.]*\.$/);
});

/** The elements in which a `:has()` may search all descendants. Each holds a few dozen elements at most. */
const SMALL = /^(li|ul|tr|p|div|footer)$|\.(panel-head|composer|lab-card|bar|say|front-column|handler-menu|client-row|own-card)\b/;

test('no :has() searches a large subtree', () => {
  const folder = new URL('../styles/', import.meta.url);
  const found = [];
  for (const file of readdirSync(folder, { recursive: true }).filter((it) => it.endsWith('.css'))) {
    let outer = '';
    for (const line of readFileSync(new URL(file, folder), 'utf8').split('\n')) {
      for (const { index } of line.matchAll(/:has\((?![>+~])/g)) {
        const subject = line.slice(0, index).replace('&', outer).replaceAll(', ', ',').split(' ').at(-1);
        if (!SMALL.test(subject)) found.push(`${file}: ${line.trim()}`);
      }
      if (/^ {0,2}[.a-z].*\{$/.test(line)) outer = line.slice(0, -1).trim();
    }
  }
  assert.deepEqual(found, []);
});
