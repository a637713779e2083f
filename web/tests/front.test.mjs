// The first screen: told by what happens in a real cluster, and pressed by keys alone.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { becomes, openPage, resize, together } from './support/browser.mjs';
import { faults } from './support/faults.mjs';
import { choose } from './support/lab.mjs';
import { CODES, LOCALES } from './support/languages.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

async function front(t, options = {}) {
  const watched = await openPage(here.browser, `${here.dist.url}#start`, { ready: '.front', ...options });
  t.after(() => watched.close());
  const { page } = watched;
  const says = async () => (await page.locator('.say p').textContent()).replaceAll('\u00a0', ' ');
  const button = page.locator('.front-act');
  /** Waits until there is something to do, and gives its text. */
  const offered = () => becomes(async () => ((await button.getAttribute('aria-disabled')) ? '' : button.textContent()), Boolean, 60_000);
  return { watched, page, says, button, offered };
}

const file = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const [INDEX, LANGUAGES] = [file('index.html'), file('crates/scenario/src/languages')];
/** What the first paint moves, and where it stands; the tests of `view` write it. */
const MOVES = /<!-- painted: .*?<!-- painted: end -->/s;
const FLIGHTS = '<svg aria-hidden="true" class="front-flights"></svg>';

/** The screen as it is drawn at first, without what moves, and its texts in their order. */
const atFirst = (page) => page.evaluate(() => {
  const front = document.querySelector('.front').cloneNode(true);
  front.classList.add('is-painted');
  // The loader adds the addresses of the static pages, if this copy has them.
  for (const link of front.querySelectorAll('.needs-pages')) link.removeAttribute('href');
  front.querySelector('.site-links a').setAttribute('href', '#lab;lessons');
  for (const link of front.querySelectorAll('.front-course, .front-learn')) link.setAttribute('href', '#lesson/why-consensus');
  front.querySelector('.front-flights').replaceChildren();
  for (const one of front.querySelectorAll('.front-arc')) one.removeAttribute('stroke-dasharray');
  for (const one of front.querySelectorAll('*')) one.normalize();
  const texts = document.createTreeWalker(front, window.NodeFilter.SHOW_TEXT);
  const said = [];
  while (texts.nextNode()) said.push(texts.currentNode.data);
  return { html: front.outerHTML, said };
});

test('the first paint is what the program draws at first, in every language', async (t) => {
  const { html, said: english } = await atFirst((await front(t)).page);
  const page = readFileSync(INDEX, 'utf8');
  const [before, rest] = page.split(/(?<=<!-- front: [^>]*UPDATE=1 -->\n)/);
  const [, after] = rest.split(/(?=\n *<!-- front: end -->)/);
  const painted = `${before}      ${html.replace(FLIGHTS, `${FLIGHTS}${MOVES.exec(page)[0]}`)}${after}`;
  const expected = new Map([[INDEX, painted]]);
  for (const locale of readdirSync(LANGUAGES).filter((code) => code !== 'en')) {
    const loader = `${LANGUAGES}/${locale}/loader.json`;
    const { said } = await atFirst((await front(t, { locale })).page);
    assert.equal(said.length, english.length, `the loader replaces text nodes by position, but ${locale} has others`);
    expected.set(loader, `${JSON.stringify({ ...JSON.parse(readFileSync(loader, 'utf8')), front: said }, null, 2)}\n`);
  }
  for (const [path, text] of expected) {
    if (env.UPDATE) writeFileSync(path, text);
    assert.ok(readFileSync(path, 'utf8') === text, `${path} is outdated: run this test with UPDATE=1`);
  }
});

test("a phone's first screen links to the course without scrolling", async (t) => {
  const { page } = await front(t, { width: 390, height: 664 });
  const { y, height } = await page.locator('.front-learn').boundingBox();
  assert.ok(y + height <= 664, `the link ends at ${y + height} px`);
  assert.equal(await page.locator('.front-learn').getAttribute('href'), await page.locator('.front-course').getAttribute('href'));
});

test('a press crashes the leader, the others elect one, and each step is said', async (t) => {
  const { watched, page, says, button, offered } = await front(t);
  assert.match(await says(), /^One leads, the others copy it\./);
  await button.click();
  assert.match(await says(), /^S1 is gone, and the others hear nothing\./);
  const next = await offered();
  const [, leader] = /^Crash (S\d) too$/.exec(next);
  assert.match(await says(), new RegExp(`^${leader} has 3 of 5 votes\\. It is the leader now\\.`));
  assert.equal(await page.locator('.front-column.is-leader').count(), 1);
  await watched.assertClean();
});

for (const [number, presses] of [[0, 2], [1, 2], [2, 2], [3, 1]]) {
  test(`question ${number + 1} is opened, answered and left by keys alone`, SLOW, async (t) => {
    const { watched, page, says, offered } = await front(t, { pace: 6, ready: '.front:not(.is-painted)' });
    const door = page.locator('.door').nth(number);
    await door.focus();
    await page.keyboard.press('Enter');
    await becomes(() => door.getAttribute('aria-current'), (it) => it === 'true');
    for (let press = 0; press < presses; press += 1) {
      // A busy page moves the focus and disables the button only some time after a key.
      await page.locator('.front-act:focus').waitFor();
      await offered();
      const said = await says();
      await page.keyboard.press('Enter');
      await becomes(says, (it) => it !== said);
    }
    await page.locator('.doors li').nth(number).locator('a').waitFor({ timeout: 60_000 });
    await page.keyboard.press('Escape');
    await page.locator('.value').waitFor();
    await watched.assertClean();
  });
}

test('the laboratory goes on with the same run, and Back finds the screen as it was', SLOW, async (t) => {
  const { page, says, offered } = await front(t);
  await page.locator('.front-act').click();
  await offered();
  const said = await says();
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await page.locator('.panel.cluster .server.is-leader').waitFor();
  assert.equal(await page.locator('.panel.cluster .server.is-down').count(), 1);
  await page.goBack();
  await page.locator('.front').waitFor();
  assert.equal(await says(), said);
  await page.goForward();
  await page.locator('.panel.cluster .server.is-leader').waitFor();
  await choose(page, 'New here?');
  await page.locator('.front').waitFor();
});

for (const locale of LOCALES) {
  test(`picture and button stand in the first screen at every size, ${locale}`, async (t) => {
    const { page, button } = await front(t, { width: 320, height: 568, locale, reducedMotion: 'reduce' });
    for (const [width, height] of sample([[320, 568], [390, 844], [820, 1180], [1024, 700], [1280, 585], [1366, 650], [3840, 2160]], locale)) {
      await resize(page, width, height);
      const size = `${width}×${height}`;
      const seen = await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth);
      assert.ok(seen, `${size}: nothing hangs over the side`);
      const [box, scene] = await Promise.all([button.boundingBox(), page.locator('.scene').boundingBox()]);
      assert.ok(box.x + box.width <= width && box.y + box.height <= height, `${size}: ${JSON.stringify(box)}`);
      assert.ok(scene.x <= box.x && box.x + box.width <= scene.x + scene.width, `${size}: the button is in the picture`);
      const said = await page.locator('.say p').boundingBox();
      assert.ok(said.y + said.height <= scene.y + 1, `${size}: the sentence stands over the picture`);
    }
  });
}

/** Runs in the page: the visible texts under 12 px. */
function smallTexts() {
  const found = [];
  const walker = document.createTreeWalker(document.body, window.NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const element = walker.currentNode.parentElement;
    const text = walker.currentNode.data.trim();
    if (!text || !element.checkVisibility() || element.closest('.unseen, title')) continue;

    const matrix = element.getScreenCTM?.();
    const size = parseFloat(window.getComputedStyle(element).fontSize) * (matrix ? Math.hypot(matrix.c, matrix.d) : 1);
    if (size > 0 && size < 11.9) found.push(`${element.parentElement.getAttribute('class')} > ${element.localName} “${text}” has ${size.toFixed(1)} px`);
  }
  return found;
}

test('no text is under 12 px at any size, before and after a crash', async (t) => {
  const { page, button, offered } = await front(t, { pace: 6, reducedMotion: 'reduce' });
  const found = [];
  for (const isCrashed of [false, true]) {
    if (isCrashed) await button.click();
    await offered();
    for (const [width, height] of [[320, 568], [390, 664], [667, 375], [844, 390], [820, 1180], [1024, 768], [1280, 585], [1366, 650], [1440, 900]]) {
      await resize(page, width, height);
      found.push(...(await page.evaluate(smallTexts)).map((it) => `${width}×${height}: ${it}`));
    }
  }
  assert.deepEqual(found, []);
});

test('axe finds nothing, before and after a crash, in both themes and languages', SLOW, async (t) => {
  for (const [locale, colorScheme] of sample([['en-US', 'light'], ['ko-KR', 'dark']])) {
    const { page, button, offered } = await front(t, { locale, colorScheme, pace: 6 });
    assert.deepEqual(await faults(page), []);
    await button.click();
    assert.deepEqual(await faults(page), []);
    await offered();
    assert.deepEqual(await faults(page), []);
  }
});

test('PageDown scrolls a page that scrolls, and presses the button of one that does not', async (t) => {
  for (const [height, width, scrolls] of [[844, 390, true], [900, 1440, false]]) {
    const { page, says } = await front(t, { width, height });
    await page.keyboard.press('PageDown');
    await becomes(async () => [await page.evaluate(() => window.scrollY > 0), /^One leads/.test(await says())], ([moved, calm]) => moved === scrolls && calm === scrolls);
  }
});

test('the laboratory opens where the browser takes no entry into its history', async (t) => {
  const { page } = await front(t);
  await page.evaluate(() => { window.history.pushState = () => { throw new Error('refused'); }; });
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await page.locator('.panel.cluster .server.is-leader').waitFor();
});

test('the header’s link to the lab takes the run along', async (t) => {
  const { page, says } = await front(t);
  await page.getByRole('button', { name: /^S3, follower/ }).click();
  await becomes(says, (text) => text.startsWith('S3 is down'));
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await page.locator('.panel.cluster .server.is-down').waitFor();
});

test('a follower crashes at a click on its middle', async (t) => {
  const { page, says } = await front(t);
  await page.getByRole('button', { name: /^S3, follower/ }).click();
  await becomes(says, (text) => text.startsWith('S3 is down'));
});

test('nothing is painted before the whole picture is parsed', () => {
  const html = readFileSync(INDEX, 'utf8');
  const id = /<link rel="expect" href="#(.+?)" blocking="render"/.exec(html)?.[1];
  assert.equal(html.match(/class="door[ "]/g)?.length, 4);
  assert.ok(html.lastIndexOf('class="door') < html.indexOf(` id="${id}"`));
});

test('no sentence and no question moves the picture, at any width', SLOW, async (t) => {
  const jumps = [];
  for (const locale of CODES) {
    const texts = readFileSync(`${LANGUAGES}/${locale}/scene.txt`, 'utf8').replace(/^scene\./gm, '').replace(/\{(server|gone|other).*?\}/g, 'S4').replace(/\{.*?\}/g, '3');
    const rows = [...texts.slice(texts.indexOf('\nhealthy:')).matchAll(/^([\w-]+): (.*?) \| (.*?)(?: \| .*)?$/gm)].map((row) => row.slice(1));
    const { page } = await front(t, { locale, reducedMotion: 'reduce' });
    // A question plays even with reduced motion, which only costs time here.
    await page.evaluate(() => { window.requestAnimationFrame = () => 0; });
    const tops = new Map();
    for (const [number, keys] of [/^\w+$/, /^write-/, /^two-/, /^four-/, /^(break-.*|\w+)$/].entries()) {
      if (number) await page.locator('.door').nth(number - 1).click();
      for (const [width, height] of sample([[320, 568], [360, 740], [390, 844], [820, 1180], [1024, 700], [1280, 585], [1366, 650], [1440, 900]], locale)) {
        await page.setViewportSize({ width, height });
        const seen = await page.evaluate((all) => all.map(([key, bold, rest]) => {
          const shown = document.querySelector('.say p');
          const tried = shown.cloneNode();
          tried.append(Object.assign(document.createElement('b'), { textContent: bold }), ` ${rest}`);
          shown.replaceWith(tried);
          const top = document.querySelector('.scene').offsetTop;
          tried.replaceWith(shown);
          return [key, top];
        }), rows.filter(([key]) => keys.test(key)));
        if (!number) tops.set(width, seen[0][1]);
        jumps.push(...seen.filter(([, top]) => 1 < Math.abs(top - tops.get(width))).map(([key, top]) => `${locale} ${width} ${key}: ${top - tops.get(width)}`));
      }
    }
  }
  assert.deepEqual(jumps, []);
});

test('a screen reader is told who stands in each lane', async (t) => {
  const { page } = await front(t);
  assert.deepEqual(await page.locator('.front-lane .unseen').allTextContents(), ['S1', 'nobody', 'S2, S3, S4, S5']);
});

test('the servers fly to the laboratory, and nothing of the flight stays', async (t) => {
  const { page } = await front(t);
  await page.evaluate(() => {
    window.flown = [];
    new window.MutationObserver((changes) => window.flown.push(...changes.flatMap((it) => [...it.removedNodes]))).observe(document.body, { childList: true });
  });
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await becomes(() => page.evaluate(() => window.flown.map((it) => it.dataset.server).join()), (names) => names === 'S1,S2,S3,S4,S5');
});
