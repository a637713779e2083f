// It arrives: a first paint before the program, and a clear word when the program cannot start.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, launch, passes, servePages, stands, together, openTool } from './support/browser.mjs';
import { sample } from './support/sample.mjs';

const here = together();

async function fresh(t, options = {}) {
  const context = await here.browser.newContext({ viewport: { width: 1366, height: 650 }, ...options });
  t.after(() => context.close());
  return context.newPage();
}

const PANELS = ['.panel.cluster', '.panel.roles', '.panel.logs', '.panel.why', '.panel.client', '.panel.timeline'];

const boxes = (page, selectors) => page.evaluate((all) => all.map((one) => {
  const { x, y, width, height } = document.querySelector(one).getBoundingClientRect();
  return [x, y, width, height].map(Math.round);
}), selectors);

for (const [width, height] of sample([[1366, 650], [1440, 900], [1280, 585]])) {
  test(`before the program is there, the panels stand where they will at ${width}×${height}`, async (t) => {
    const page = await fresh(t, { viewport: { width, height } });
    let release;
    const held = new Promise((done) => { release = done; });
    await page.route('**/*.wasm', async (route) => { await held; await route.continue(); });
    await page.goto(here.dist.lab);
    await page.locator('.wait').waitFor();
    const places = await boxes(page, PANELS);
    const seats = await page.evaluate(() => [...document.querySelectorAll('.seats b')].map((seat) => {
      const { x, y, width, height } = seat.getBoundingClientRect();
      return [x + width / 2, y + height / 2];
    }));
    assert.equal(await page.locator('.card').isVisible(), false);
    // A formula would be read anew by every use of it, in every frame.
    assert.match(await page.evaluate(() => getComputedStyle(document.querySelector('.seats i')).getPropertyValue('--turn')), /^-?[\d.]+deg$/);
    release();
    await page.locator('[data-name=server-S5]').waitFor();
    await stands(page);
    assert.deepEqual(await boxes(page, PANELS), places);
    // A busy page measures its stage a little later.
    await becomes(() => page.evaluate((seats) => [...document.querySelectorAll('.server .body')].map((body, at) => {
      const { x, y, width, height } = body.getBoundingClientRect();
      return Math.hypot(x + width / 2 - seats[at][0], y + height / 2 - seats[at][1]);
    }), seats), (moved) => moved.length === 5 && moved.every((far) => far < 4));
    assert.equal(await page.locator('.wait, .card').count(), 0);
  });
}

for (const [hash, width, height, colorScheme] of [
  ['', 1440, 900, 'light'], ['', 1366, 650, 'dark'], ['', 820, 1180, 'light'], ['', 390, 844, 'dark'],
  ['#lab', 1440, 900, 'dark'], ['#lab', 390, 844, 'light'],
]) {
  test(`the page needs no other file for its first paint, ${hash} ${width}×${height}, ${colorScheme}`, async (t) => {
    const page = await fresh(t, { viewport: { width, height }, colorScheme, reducedMotion: 'reduce' });
    let release;
    const held = new Promise((done) => { release = done; });
    await page.route('**/*.{wasm,woff2}', () => {});
    await page.route('**/*_page.css', async (route) => { await held; await route.continue(); });
    await page.goto(here.dist.url + hash, { waitUntil: 'commit' });
    await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length === 1);
    await page.locator(hash ? '.wait' : '.is-painted').waitFor();
    const look = () => page.evaluate(() => [...document.querySelectorAll('.playground *')].map((one) => {
      const { x, y, width: wide, height: high } = one.getBoundingClientRect();
      const { color, fill, stroke, backgroundColor, visibility, fontSize } = getComputedStyle(one);
      const place = [x, y, wide, high].map(Math.round).join();
      return `${one.tagName} ${one.getAttribute('class')} ${place} ${[color, fill, stroke, backgroundColor, visibility, fontSize]}`;
    }));
    const before = await look();
    release();
    await page.waitForFunction(() => document.adoptedStyleSheets.length === 1);
    assert.deepEqual(await look(), before);
  });
}

/** The page with the program held back, until `release` is called. */
async function painted(t, options) {
  const page = await fresh(t, options);
  let release;
  const held = new Promise((done) => { release = done; });
  await page.route('**/*_bg.wasm', async (route) => { await held; await route.continue(); });
  await page.goto(here.dist.url);
  await page.locator('.is-painted .front-act').waitFor();
  return { page, release };
}

/** The place of everything that one reads or presses. */
const places = (page) => page.evaluate(() => [...document.querySelectorAll('.front :is(b, i, h1, p, button, a, li, text)')]
  .filter((one) => !one.matches('.way') && one.checkVisibility()).map((one) => {
    const { x, y, width, height } = one.getBoundingClientRect();
    return `${one.tagName} ${one.textContent} ${[x, y, width, height].map(Math.round)}`;
  }));

for (const [width, height, locale] of sample([[1440, 900, 'en-US'], [1366, 650, 'ko-KR'], [820, 1180, 'en-US'], [390, 844, 'ko-KR']])) {
  test(`the program draws what is painted already, at ${width}×${height} in ${locale}`, async (t) => {
    const { page, release } = await painted(t, { viewport: { width, height }, locale });
    await becomes(() => page.locator('.front h1').textContent(), (text) => locale.startsWith('ko') === /서버/.test(text));
    const before = await places(page);
    release();
    await page.locator('.front:not(.is-painted)').waitFor();
    await stands(page);
    assert.deepEqual(await places(page), before);
  });
}

test('the run plays from the first paint on, and the program goes on from there', async (t) => {
  const { page, release } = await painted(t);
  await page.waitForFunction(() => document.documentElement.dataset.since);
  await passes(page, 600);
  const moved = await page.evaluate(() => document.timeline.currentTime - document.documentElement.dataset.since);
  release();
  await page.locator('.front:not(.is-painted)').waitFor();
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  // It begins at 500 ms, and a twentieth of real time passes.
  const [, ms] = (await becomes(() => page.locator('.clock').textContent(), Boolean)).split('.');
  assert.ok(500 + moved / 20 <= Number(ms) + 1, `${ms} ms after ${moved} ms of real time`);
});

test('a press before the program is there is carried out when it is', async (t) => {
  for (const [name, says] of [['Crash the leader', /^S1 is gone/], [/Can there be two leaders/, /^S1 leads all five/]]) {
    const { page, release } = await painted(t);
    await page.getByRole('button', { name }).click();
    release();
    await becomes(() => page.locator('.front:not(.is-painted) .say p').textContent(), (text) => says.test(text));
  }
});

test('who left the page from the laboratory begins there', async (t) => {
  const page = await fresh(t);
  await page.goto(here.dist.url);
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await page.locator('[data-name=server-S1]').waitFor();
  await page.goto('about:blank');
  await page.goto(here.dist.url);
  await page.locator('[data-name=server-S1]').waitFor();
  await page.getByRole('link', { name: 'Raft Playground' }).click();
  await page.locator('.front').waitFor();
  await page.goto('about:blank');
  await page.goto(here.dist.url);
  await page.locator('.front:not(.is-painted)').waitFor();
});

test('who comes for another run, or wants nothing to move, sees places that stand', async (t) => {
  for (const [hash, options] of [['#lesson/clean-election', {}], ['', { reducedMotion: 'reduce' }]]) {
    const page = await fresh(t, options);
    await page.route('**/*.wasm', () => {});
    await page.goto(here.dist.url + hash);
    await page.locator(hash ? '.wait' : '.is-painted').waitFor();
    const moving = await page.evaluate(() => document.querySelector('.is-painted').getAnimations({ subtree: true }).length);
    assert.equal(moving, 0, hash);
  }
});

test('who comes for a lesson reads its title until it is there', async (t) => {
  for (const [hash, locale, says] of [
    ['#lesson/clean-election', 'en-US', 'A clean election…'],
    ['#lesson/clean-election', 'ko-KR', '순조로운 선거…'],
    ['#lesson/constructor', 'en-US', 'Opening the run…'],
    ['#servers=3', 'ko-KR', '실행을 여는 중…'],
  ]) {
    const page = await fresh(t, { locale });
    await page.route('**/*.wasm', () => {});
    await page.goto(here.dist.url + hash);
    await page.locator('.wait').filter({ hasText: says }).waitFor();
  }
});

test('the places of the panels have names in the language of the program', async (t) => {
  const page = await fresh(t, { locale: 'ko-KR' });
  await page.route('**/*_bg.wasm', async (route) => {
    // The program is asked for before the loader runs.
    await becomes(() => page.locator('.panel-head h2').allTextContents(), (names) => names.join() === '클러스터,로그,역할,이유,클라이언트', 20_000);
    await route.continue();
  });
  await page.goto(here.dist.lab);
  await page.locator('[data-name=server-S1]').waitFor();
});

const BREAKS = {
  'the wasm is missing': (page) => page.route('**/*.wasm', (route) => route.fulfill({ status: 404, body: 'gone' })),
  'the wasm is of another build': (page) => page.route('**/*.wasm', (route) => route.fulfill({
    contentType: 'application/wasm',
    body: Buffer.from([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]),
  })),
  'the script is missing': (page) => page.route('**/raft-playground-*.js', (route) => route.fulfill({ status: 404, body: 'gone' })),
  'WebAssembly is refused': (page) => page.addInitScript(() => { delete globalThis.WebAssembly; }),
  'there is no memory': (page) => page.addInitScript(() => {
    WebAssembly.instantiate = WebAssembly.instantiateStreaming = () => Promise.reject(new RangeError('could not allocate memory'));
  }),
};

for (const [what, makeItSo] of Object.entries(BREAKS)) {
  test(`it is said when ${what}, with a way to try again`, async (t) => {
    for (const [locale, again] of sample([['en-US', 'Try again'], ['ko-KR', '다시 시도']], what)) {
      const page = await fresh(t, { locale });
      await makeItSo(page);
      await page.goto(`${here.dist.url}#lesson/cut-off-leader;lab`);
      const card = page.getByRole('alert');
      await card.waitFor();
      assert.ok((await page.locator('.card code').textContent()).length > 5);
      assert.equal(await page.getByRole('link', { name: /new tab|새 탭/ }).isVisible(), false, 'it is in no frame');
      await page.unroute('**/*');
      await page.unroute('**/*.wasm');
      await page.unroute('**/raft-playground-*.js');
      if (!what.includes('refused') && !what.includes('memory')) {
        await page.getByRole('link', { name: again }).click();
        await page.locator('.lesson .note').waitFor();
      }
    }
  });
}

test('where no script may run, styles say so after some seconds', async (t) => {
  const host = await servePages({
    '/': `<!doctype html><title>book</title><link rel="icon" href="data:,"><iframe sandbox="allow-scripts" src="${here.dist.url}" width="1366" height="650"></iframe>`,
  });
  t.after(() => host.close());
  const page = await fresh(t);
  await page.goto(host.url);
  const frame = page.frames()[1];
  await frame.locator('.card').waitFor({ timeout: 15_000 });
  assert.match(await frame.locator('.card').textContent(), /could not start here.*Open in a new tab/s);
});

test('with reduced motion it starts paused', async (t) => {
  const page = await fresh(t, { reducedMotion: 'reduce' });
  await page.goto(here.dist.lab);
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  const clock = await page.locator('.clock').textContent();
  await passes(page, 100);
  assert.equal(await page.locator('.clock').textContent(), clock);
});

test('a browser font of 200 % makes everything larger, and nothing is lost', async (t) => {
  // Chromium's own setting, as a person sets it.
  const large = await launch({ args: ['--blink-settings=defaultFontSize=32,defaultFixedFontSize=26'] });
  t.after(() => large.close());
  const page = await (await large.newContext({ viewport: { width: 1366, height: 768 } })).newPage();
  await page.goto(here.dist.lab);
  await page.locator('[data-name=server-S1]').waitFor();
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).fontSize), '20px');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'nothing hangs over the side');
  const play = await page.locator('.play').boundingBox();
  assert.ok(60 <= play.height, `play is ${play.height} high`);
  assert.ok(play.y + play.height <= 768, 'play is on the first screen');
});

test('with forced colours what is pressed can be seen', async (t) => {
  const page = await fresh(t, { forcedColors: 'active' });
  await page.goto(here.dist.lab);
  await page.locator('[data-name=server-S1]').waitFor();
  for (const selector of ['.play', '.bar .share-run']) {
    const [ink, paper] = await page.locator(selector).evaluate((one) => {
      const style = getComputedStyle(one);
      return [style.color, style.backgroundColor];
    });
    assert.notEqual(ink, paper, selector);
  }
});
