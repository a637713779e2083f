// The lab has four sizes of type and one typeface, one solid button, and the header of every other screen.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, passes, resize, stands, together } from './support/browser.mjs';
import { describeHeader } from './support/header.mjs';
import { openLab } from './support/lab.mjs';
import { LOCALES } from './support/languages.mjs';
import { SLOW, sample } from './support/sample.mjs';
import { VIEWS, visit } from './support/views.mjs';

const here = together();
const RUN = 'servers=5&seed=7&at=1s';

/** Runs in the page: the visible texts of the lab that have another size or typeface. */
function strayTexts() {
  const SIZES = [12, 14, 16, 20];
  /** The stage, Practice, a presented note and the log editor's picture of the votes scale with their room. */
  const SCALED = '.front, .scene, .puzzle, .is-enlarged .note, .votes > svg';
  /** Code, and the editors for it. */
  const MONOSPACED = 'code, kbd, pre, textarea, .cm-editor, .log-editor, .trace, .source, .detail';

  const found = new Set();
  const walker = document.createTreeWalker(document.body, window.NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const element = walker.currentNode.parentElement;
    const text = walker.currentNode.data.trim();
    if (!text || !element.checkVisibility() || element.closest(`${SCALED}, .unseen, title`)) continue;

    const { fontSize, fontFamily } = window.getComputedStyle(element);
    const matrix = element.getScreenCTM?.();
    const size = parseFloat(fontSize) * (matrix ? Math.hypot(matrix.c, matrix.d) : 1);
    const place = `${element.parentElement.getAttribute('class')} > ${element.localName}.${element.getAttribute('class')}`;
    if (!SIZES.some((it) => Math.abs(it - size) < 0.15)) found.add(`${place} has ${size.toFixed(1)} px`);
    if (!fontFamily.startsWith('Inter') && !element.closest(MONOSPACED)) found.add(`${place} is in ${fontFamily.slice(0, 12)}`);
  }
  return [...found];
}

const CROWDED = [
  { name: 'nine servers with pre-vote', address: '#servers=9&seed=7&raft.pre-vote=on&at=1s', ready: '.stage .server', tab: 'roles' },
  { name: '25 servers', address: '#servers=25&seed=7&at=1s', ready: '.stage .server', tab: 'logs' },
  { name: 'algorithm', address: `#${RUN}`, act: (page) => page.keyboard.press('ArrowLeft'), ready: '.algorithm', tab: 'why' },
  { name: 'network', address: `#${RUN};network`, ready: '.matrix' },
  { name: 'rules', address: `#${RUN};rules`, ready: '.drawer .seek' },
];

for (const [group, views] of sample(Object.entries({ ...VIEWS, 'crowded labs': CROWDED }))) {
  test(`all text of the ${group} has one of four sizes and one typeface`, async () => {
    const found = new Map();
    await visit(here, sample(views, group), sample(LOCALES, group)[0], async (page, view, size) => {
      for (const fault of await page.evaluate(strayTexts)) found.set(fault, `${view} at ${size}`);
    });
    assert.deepEqual([...found].map((it) => it.join(', in ')), []);
  });
}

test('a small, a scaled and a monospaced text are found', async (t) => {
  const page = await openLab(t, here, RUN, { ready: '.lab-card' });
  await page.locator('.health-other').evaluate((it) => Object.assign(it.style, { fontSize: '11px' }));
  await page.locator('.diagram > svg').evaluate((it) => Object.assign(it.style, { scale: '0.9' }));
  await page.locator('.clock').evaluate((it) => Object.assign(it.style, { fontFamily: 'monospace' }));
  const found = (await page.evaluate(strayTexts)).join('\n');
  for (const fault of [/health-other has 11.0/, /text.* has 10.8/, /clock is in monospace/]) assert.match(found, fault);
});

const hasInter = (page) => page.evaluate(() => [...document.fonts].some((it) => it.family === 'Inter' && it.status === 'loaded'));
const boxesOf = (page, selector) => page.locator(selector).evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));

/** Opens an address while the requests for these files wait. `release` lets one of the two kinds through. */
async function openHeld(t, fragment) {
  const watched = await openPage(here.browser, 'about:blank', { reducedMotion: 'reduce', silence: 0 });
  t.after(() => watched.close());
  const release = {};
  for (const kind of ['woff2', 'wasm']) {
    const released = new Promise((resolve) => { release[kind] = resolve; });
    await watched.page.route(`**/*.${kind}`, (route) => released.then(() => route.continue()));
  }
  await watched.page.goto(here.dist.url + fragment, { waitUntil: 'commit' });
  return { page: watched.page, release };
}

test('the lab has its typeface, does not wait for a late one, and does not move when it arrives', SLOW, async (t) => {
  for (const [fragment, ready] of [[RUN, '.lab-card'], ['start', '.front:not(.is-painted)']]) {
    assert.ok(await hasInter(await openLab(t, here, fragment, { ready })), fragment);
  }

  const { page, release } = await openHeld(t, `#${RUN}`);
  release.wasm();
  await page.locator('.lab-card').waitFor();
  await page.locator('.story-row').first().waitFor();
  await passes(page, 400);
  const before = await boxesOf(page, 'button, a, p, .panel');

  const arrived = page.waitForResponse(/inter\.woff2/);
  release.woff2();
  await (await arrived).finished();
  await stands(page);
  assert.deepEqual(await boxesOf(page, 'button, a, p, .panel'), before);
});

test('the typeface breaks no line of the first screen elsewhere', async (t) => {
  const { page, release } = await openHeld(t, '');
  await page.locator('.is-painted .doors').waitFor();
  await page.waitForFunction(() => document.adoptedStyleSheets.length > 0);
  const rows = async () => (await boxesOf(page, '.is-painted :is(header, h1, .say, .scene, .doors > *)')).map((it) => [it.y, it.height].map(Math.round));
  const before = await rows();

  release.woff2();
  await page.waitForFunction(() => [...document.fonts].some((it) => it.family === 'Inter'));
  assert.deepEqual(await rows(), before);
  release.wasm();
});

test('Play is the only solid button', async (t) => {
  const text = 'raft-scenario 1\nseed 7\nat 500ms partition S1 | S2 | S3\nat 600ms crash S4 S5\nend 1s';
  const page = await openLab(t, here, `scenario/${encodeURIComponent(text)}`, { ready: '.lab-card, .dock .hint', reducedMotion: 'reduce' });
  await page.keyboard.press('End');
  await page.locator('.heal').waitFor();
  await page.locator('.repairs button').first().waitFor();
  await stands(page);

  const solid = await page.locator('button:visible').evaluateAll((all) => all.filter((button) => {
    const [red, green, blue, alpha = 1] = window.getComputedStyle(button).backgroundColor.match(/[\d.]+/g).map(Number);
    const lightness = Math.max(red, green, blue) <= 1 ? (red + green + blue) / 3 : (red + green + blue) / 765;
    return alpha > 0.5 && lightness < 0.7;
  }).map((button) => button.textContent));
  assert.deepEqual(solid, ['Play']);
});

test('the first screen, the lab, a lesson and Practice have one header', async (t) => {
  const page = await openLab(t, here, RUN, { reducedMotion: 'reduce' });
  for (const size of [[1366, 650], [1920, 1080]]) {
    await resize(page, ...size);
    const headers = [];
    for (const [fragment, ready] of [['start', '.doors'], [RUN, '.lab-card'], ['lesson/old-entry', '.telling'], ['puzzle', '.puzzle-board'], ['own', '.own-code']]) {
      await page.evaluate((hash) => { location.hash = hash; }, fragment);
      await page.locator(ready).waitFor();
      headers.push(await page.locator('header.site').evaluate(describeHeader));
    }
    assert.ok(headers[0].length > 5);
    for (const header of headers) assert.deepEqual(header, headers[0]);
  }
});
