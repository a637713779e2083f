// The static pages of the course, which `cargo xtask build` adds to the playground.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { HtmlValidate } from 'html-validate';
import { DIST, becomes, drawn, openPage, serveDist, together } from './support/browser.mjs';
import { faults } from './support/faults.mjs';
import { CODES } from './support/languages.mjs';
import { illegibleText } from './support/legible.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

const PAGES = CODES.flatMap((code) => readdirSync(join(DIST, 'course', code)).filter((it) => it.endsWith('.html')).map((it) => `course/${code}/${it}`));
const read = (path) => readFileSync(join(DIST, path), 'utf8');

async function open(t, path, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + path, options);
  t.after(() => watched.close());
  return watched;
}

test('each lesson has a valid and small page in each language, with a title and a description of its own', async () => {
  const lessons = readdirSync(new URL('../../crates/scenario/lessons/', import.meta.url)).filter((it) => it.endsWith('.raft'));
  assert.equal(PAGES.length, CODES.length * (lessons.length + 5));
  const validator = new HtmlValidate({ extends: ['html-validate:standard'] });
  assert.ok(!(await validator.validateString('<p><div></div></p>')).valid);
  const descriptions = new Set();
  for (const path of PAGES) {
    const html = read(path);
    const { results } = await validator.validateString(html);
    assert.deepEqual(results.flatMap((it) => it.messages.map(({ message }) => message)), [], path);
    assert.ok(gzipSync(html).length <= 45_000, path);
    assert.ok(html.includes(`<html lang="${path.split('/')[1]}"`), path);
    descriptions.add(/<title>(.+?)<\/title><meta name="description" content="([^"]+)"/.exec(html)[0]);
  }
  assert.equal(descriptions.size, PAGES.length);
});

test('every relative link and every file to prefetch exists, inside the folder', () => {
  const root = 'https://a.example/raft/';
  for (const path of PAGES) {
    const html = read(path);
    const links = [...html.matchAll(/ href="(?!https:|data:)([^"]*)"/g)].map(([, link]) => link);
    const files = /data-player="([^"]+)"/.exec(html)[1].split(' ').map((it) => `../../${it}`);
    assert.ok(links.length > 10 && files.some((it) => it.endsWith('.wasm')), path);
    for (const link of [...links, ...files]) {
      const target = new URL(link, root + path).href.split('#')[0].replace(/\/$/, '/index.html');
      assert.ok(target.startsWith(root) && existsSync(join(DIST, target.slice(root.length))), `${path}: ${link}`);
    }
  }
});

test('without JavaScript an article has its figures, its answers unfold, and paper gets them', async (t) => {
  const { page, requests } = await open(t, 'course/en/cut-off-leader.html', { javaScriptEnabled: false, width: 390 });
  assert.equal(requests.length, 1);
  assert.equal(await page.getByRole('img').count(), 5);
  const answer = page.getByText('In the first case, nobody');
  const isShown = () => answer.evaluate((it) => it.checkVisibility());
  assert.equal(await isShown(), false);
  await page.emulateMedia({ media: 'print' });
  assert.equal(await isShown(), true);
  await page.emulateMedia({ media: 'screen' });
  await page.getByText('Show the answers').click();
  assert.equal(await isShown(), true);
});

test('the text below a question is blurred until the reader chooses or scrolls past it', async (t) => {
  const { page } = await open(t, 'course/en/changing-members.html', { width: 390, height: 664 });
  const blurs = (question, expected) => becomes(
    () => question.evaluate((it) => window.getComputedStyle(it, '::after').backdropFilter.includes('blur')),
    (isBlurred) => isBlurred === expected,
  );
  const [answered, skipped] = await page.locator('.question').all();
  for (const [question, goOn] of [[answered, () => answered.locator('summary').first().click()], [skipped, () => page.mouse.wheel(0, 400)]]) {
    await question.evaluate((it) => it.scrollIntoView({ block: 'center' }));
    await blurs(question, true);
    await goOn();
    await blurs(question, false);
  }
});

test('a mistake loads only the pictures nearby, plays to its harm, and is linked with its lesson and its puzzle', SLOW, async (t) => {
  const watched = await open(t, 'course/en/power-cut.html', { pace: 8 });
  const { page, requests } = watched;
  await page.getByRole('link', { name: 'Acknowledges entries before persisting them' }).click();
  const figure = page.locator('#entries-on-disk ~ figure raft-playground').first();
  await becomes(() => figure.locator('img').evaluate((it) => it.naturalWidth), (width) => width > 0);
  assert.ok(requests.filter((it) => it.url.endsWith('.svg')).length < 24);

  await figure.getByRole('button', { name: 'Play' }).click();
  await figure.frameLocator('iframe').getByText('x = 1 was acknowledged at 0.262, and lost').first().waitFor();

  const facts = page.locator('#entries-on-disk ~ ul').first();
  assert.equal(await facts.locator('a[href="power-cut.html"]').count(), 1);
  await facts.locator('a[href*="#puzzle/"]').click();
  const [entry] = await Promise.all([page.waitForEvent('popup'), page.getByRole('link', { name: 'Read about this mistake' }).click()]);
  await entry.waitForURL(/course\/en\/mistakes\.html#entries-on-disk$/);
  assert.deepEqual([watched.consoleErrors, watched.violations], [[], []]);
});

const CORE_LESSONS = [
  'why-consensus', 'three-roles', 'clean-election', 'newer-leader', 'way-of-a-command', 'conflicting-logs', 'up-to-date-log', 'cut-off-leader',
];

test('each core lesson has a task in its first two screens on a phone', SLOW, async (t) => {
  const { page } = await open(t, 'course/en/index.html', { width: 390, height: 664 });
  for (const language of ['en', 'ko', 'zh']) {
    for (const name of CORE_LESSONS) {
      await page.goto(new URL(`../${language}/${name}.html`, page.url()).href);
      const { y, height } = await page.locator('.raft-task button').last().boundingBox();
      assert.ok(y + height <= 2 * 664, `${language}/${name}: ${y + height}`);
    }
  }
});

test("a pinned value stands below its server's log, on a phone too", async (t) => {
  for (const width of sample([390, 1440])) {
    const { page } = await open(t, 'course/en/asked-twice.html', { width });
    const figure = page.locator('figure:has(table)').first();
    for (const name of ['S2', 'S5']) {
      const boxes = [figure.locator('svg:visible text'), figure.locator('th')].map((it) => it.getByText(name, { exact: true }).boundingBox());
      const [server, heading] = await Promise.all(boxes);
      assert.ok(heading.x < server.x && server.x + server.width < heading.x + heading.width, `${name} at ${width}`);
    }
  }
});

test('a figure plays in place and stops at its picture, also in a second run and in manual mode', SLOW, async (t) => {
  const roles = (labels) => labels.filter((it) => /^S\d/.test(it)).map((it) => it.match(/^S\d+|leader|follower|candidate|down/g).slice(0, 2).join());
  for (const [name, number] of [['old-entry', 4], ['lossy-link', 6], ['figure-7', 4]]) {
    const watched = await open(t, `course/en/${name}.html`, { pace: 8 });
    const figure = watched.page.locator(`#step-${number} raft-playground`);
    const pictured = await figure.getByRole('img').getAttribute('aria-label');
    await figure.getByRole('button', { name: 'Play' }).click();
    const state = () => figure.evaluate((it) => it.state());
    await becomes(state, (it) => !it.playing);
    const servers = figure.frameLocator('iframe').locator('.front-server');
    const played = await servers.evaluateAll((all) => all.map((it) => it.ariaLabel));
    assert.deepEqual(roles(played), roles(pictured.split('; ')), name);
    assert.deepEqual([watched.consoleErrors, watched.violations], [[], []]);
  }
});

test('the lesson view names its step in the address, and links to it in the article', async (t) => {
  const { page } = await open(t, '#lesson/old-entry', { ready: '.front.is-lesson', width: 390, pace: 8 });
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await page.waitForURL(/#lesson\/old-entry;step\.2$/);
  await page.getByRole('link', { name: 'Article' }).click();
  await page.waitForURL(/course\/en\/old-entry\.html#step-2$/);
  assert.match(await page.locator('#step-2').getByRole('img').getAttribute('aria-label'), /x = 2 \(term 1\)/);
});

test('the player has none of the prose', () => {
  const sentence = 'Elections do not count copies';
  assert.ok(read('course/en/old-entry.html').includes(sentence));
  assert.deepEqual(readdirSync(DIST).filter((it) => !['course', 'manual'].includes(it) && read(it).includes(sentence)), []);
});

test('the article of a teacher plays from its own folder, and folds its answer', SLOW, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-article-'));
  const lesson = 'raft-scenario 1\nservers 3\nat 600ms crash leader\nnote It crashed.\nask A new one?\nright yes\nwrong no\nat 1.2s\nnote Yes. Two are enough.\n';
  writeFileSync(join(folder, 'a.raft'), lesson);
  execFileSync(fileURLToPath(new URL('../../target/debug/raft-lab', import.meta.url)), ['article', 'a.raft', '-o', 'site', '--page', DIST], { cwd: folder });
  const host = await serveDist(join(folder, 'site'), { prefix: '/a/' });
  const watched = await openPage(here.browser, `${host.url}a/`);
  t.after(() => watched.close().then(host.close).then(() => rmSync(folder, { recursive: true })));
  const { page } = watched;

  const reasons = page.getByText('Two are enough').filter({ visible: true });
  assert.equal(await reasons.count(), 0);
  await page.getByText('no', { exact: true }).click();
  assert.match(await reasons.textContent(), /^Not quite/);
  await page.locator('#step-1').getByRole('button', { name: 'Play' }).click();
  await page.frameLocator('iframe').locator('.scene').waitFor();
  await page.getByText('Show what happens').click();
  await page.locator('#step-2 .from-here a').click();
  await page.getByText('2 of 2').waitFor();
  assert.deepEqual([watched.consoleErrors, watched.violations], [[], []]);
});

test('a click opens the lesson at that step and in that language, under any path', async (t) => {
  const host = await serveDist(DIST, { prefix: '/a/b/', headers: { 'cache-control': 'max-age=600' } });
  const watched = await openPage(here.browser, `${host.url}a/b/course/ko/lossy-link.html`);
  t.after(() => watched.close().then(host.close));
  const { page, requests } = watched;
  await becomes(() => requests, (all) => all.some((it) => it.url.endsWith('.wasm')));
  await watched.loaded();
  const prefetched = requests.map((it) => it.url);
  const step = page.locator('#step-6');
  const pictured = await step.getByRole('img').getAttribute('aria-label');
  await step.locator('.from-here a').click();
  await page.locator('.run-switch button:last-child[aria-pressed=true]').waitFor();
  const played = await page.locator('.front-server').evaluateAll((all) => all.map((it) => it.ariaLabel));
  assert.equal(played.join('; '), pictured);
  const needed = await page.evaluate(() => performance.getEntriesByType('resource').map((it) => it.name));
  // The playground fetches the card, the dialogs, the algorithm, a violation's story, the tools and the log import in the background.
  const background = /_(?!.*lab)[\w-]*(algorithm|card|dialogs|violation|tools|import)/;
  assert.deepEqual(needed.filter((it) => !prefetched.includes(it) && !background.test(it)), []);
  assert.deepEqual([watched.consoleErrors, watched.violations, watched.failures], [[], [], []]);
});

test('a reader who saves data gets the page alone', async (t) => {
  const watched = await open(t, 'course/en/');
  await watched.context.addInitScript(() => Object.defineProperty(window.navigator, 'connection', { value: { saveData: true } }));
  await watched.page.getByRole('link', { name: 'How does Raft elect a leader?' }).click();
  await watched.page.locator('.steps').waitFor();
  await watched.loaded();
  // The index was opened before the reader began to save data.
  assert.deepEqual(watched.requests.map((it) => it.type), ['document', 'font', 'document']);
});

test('the article and the playground share their progress, and own lessons survive', async (t) => {
  const { page } = await open(t, '#lesson/split-votes;step.5', { ready: '.front.is-lesson', pace: 8 });
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  const progress = () => page.evaluate(() => JSON.parse(window.localStorage.getItem('raft-playground.lessons')));
  await becomes(progress, (it) => it?.finished.includes('split-votes'));
  const own = ['raft-scenario 1\ntitle Mine\nnote A.'];
  await page.evaluate((it) => window.localStorage.setItem('raft-playground.lessons', JSON.stringify(it)), { ...await progress(), own });

  await page.goto(`${here.dist.url}course/en/majorities.html#how-many`);
  await page.locator('.try').scrollIntoViewIfNeeded();
  await page.goto(`${here.dist.url}course/en/snapshots.html`);
  await drawn(page);
  await page.locator('.try').scrollIntoViewIfNeeded();
  assert.deepEqual(await becomes(progress, (it) => it.finished.length === 2), { finished: ['split-votes', 'snapshots'], reading: null, own });
  await page.getByRole('link', { name: /^All \d+ lessons/ }).click();
  await becomes(() => page.locator('.done:visible').count(), (count) => count === 2);

  await page.getByRole('link', { name: 'Your lessons' }).click();
  await page.getByText(/2 done/).waitFor();
  assert.deepEqual(await page.locator('.course li .choice').allTextContents(), ['Mine']);
});

test('Learn leads to the articles, Present to the lesson view, and its end back to them', SLOW, async (t) => {
  const { page } = await open(t, '#lab', { ready: '.bar .learn' });
  await page.getByRole('link', { name: 'Learn' }).click();
  await page.locator('a[rel=next]').click();
  await page.getByRole('link', { name: 'Present' }).click();
  await page.locator('.front.is-lesson').waitFor();

  await page.evaluate(() => { location.hash = '#lesson/why-consensus;step.7'; });
  await page.getByRole('button', { name: 'Next lesson' }).click();
  await page.waitForURL(/course\/en\/three-roles\.html$/);
  const title = await page.locator('h1').textContent();
  assert.equal(await page.locator('.side [aria-current=page]').textContent(), `2. ${title}`);
});

test('Play keeps the height, the values and the key of a picture', SLOW, async (t) => {
  for (const width of [1440, 390]) {
    const { page } = await open(t, 'course/en/snapshots.html', { width, pace: 8 });
    const figure = page.locator('#step-5 .stage');
    const { height } = await figure.boundingBox();
    await figure.getByRole('button', { name: 'Play' }).click();
    await figure.locator('iframe.ready').waitFor();

    const player = figure.frameLocator('iframe');
    await player.getByText('applied:').first().waitFor();
    assert.equal((await figure.boundingBox()).height, height);
    assert.ok(await figure.locator('.key').isVisible());
    assert.ok(await player.locator('.embed').evaluate((it) => it.scrollHeight <= it.clientHeight + 2));
  }
});

test('the figure of a handler plays its own clip, at the height of its picture', SLOW, async (t) => {
  const articles = ['ko/up-to-date-log', 'en/clean-election', 'zh/old-entry', 'en/conflicting-logs'];
  for (const [article, width] of sample(articles.flatMap((it) => [[it, 390], [it, 1440]]))) {
    const { page } = await open(t, `course/${article}.html`, { width, pace: 8 });
    const figure = page.locator('raft-playground[panels^=algorithm]');
    const { height } = await figure.boundingBox();
    await figure.getByRole('button').click();

    const slider = figure.frameLocator('iframe').getByRole('slider');
    const end = Number(await slider.getAttribute('aria-valuemax'));
    await becomes(() => figure.evaluate((it) => it.state()), (it) => it.time >= end && !it.playing);
    assert.ok(end - Number(await slider.getAttribute('aria-valuemin')) < 50, article);
    assert.equal((await figure.boundingBox()).height, height, `${article} at ${width}`);
  }
});

test('the first screen and Share link to the course, and a copy of the player does not', SLOW, async (t) => {
  for (const [file, count] of [['', 1], ['index.htm', 0]]) {
    const watched = await openPage(here.browser, 'about:blank');
    t.after(() => watched.close());
    const { page } = watched;
    await page.route('**/index.htm', (route) => route.fulfill({ contentType: 'text/html', body: read('index.htm') }));
    await page.goto(`${here.dist.url}${file}#start`);
    await page.locator('.front:not(.is-painted)').waitFor();
    assert.equal(await page.getByRole('link', { name: 'Docs' }).count(), count);
    await page.evaluate(() => { location.hash = '#lesson/snapshots'; });
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await page.getByRole('textbox', { name: 'Link', exact: true }).waitFor();
    const addresses = await page.getByRole('dialog').getByRole('link', { name: /article/ }).evaluateAll((all) => all.map((it) => it.href));
    assert.deepEqual(addresses, count ? [`${here.dist.url}course/en/snapshots.html`] : []);
  }
  assert.match(read('index.html'), /href="course\/en\/how-raft-works.html"/);
  assert.doesNotMatch(read('worker.js') + read('index.htm'), /course\//);
});

test('a lesson link waits on a skeleton of the lesson view', async (t) => {
  const { page } = await open(t, 'course/en/');
  await page.route('**/*.wasm', () => {});
  await page.goto(`${here.dist.url}#lesson/snapshots;step.2`, { waitUntil: 'commit' });
  await page.getByText('Snapshots…').waitFor();
  assert.deepEqual([await page.locator('.skeleton').isVisible(), await page.locator('.panels').isVisible()], [true, false]);
});

test('a sample passes axe and has no clipped text, on a phone and in the dark too', async (t) => {
  const samples = [['en/', 1440, 'light'], ['en/forced-recovery.html', 1440, 'dark'], ['en/raft-on-one-page.html', 390, 'light'], ['ko/vote-during-lease.html', 390, 'light'], ['zh/asked-twice.html', 390, 'dark']];
  for (const [path, width, colorScheme] of sample(samples)) {
    // An article has loaded once its tasks have their script.
    const ready = 'body:not(:has(.raft-task:not([data-ready])))';
    const watched = await open(t, `course/${path}`, { width, colorScheme, ready });
    const { page } = watched;
    for (const summary of await page.locator('main summary').all()) await summary.click();
    assert.deepEqual([await faults(page), await page.evaluate(illegibleText)], [[], []], path);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    await watched.assertClean();
  }
});

test('the overview opens with a task, which keeps the clicks that come before its scripts', SLOW, async (t) => {
  for (const [width, height] of sample([[1440, 900], [390, 844]])) {
    const watched = await open(t, 'course/en/', { width, height, pace: 8 });
    const { page } = watched;
    let release;
    const released = new Promise((resolve) => { release = resolve; });
    await page.route('**/embed.js', (route) => released.then(() => route.continue()));
    await page.goto(`${here.dist.url}course/en/how-raft-works.html`, { waitUntil: 'domcontentloaded' });

    const figure = page.locator('figure').first();
    const box = await figure.boundingBox();
    assert.ok(box.y + box.height <= height, `${box.y + box.height} of ${height} px`);
    for (const name of ['Crash the leader', 'Write x = 2']) {
      await figure.getByRole('button', { name }).click();
      assert.equal(await figure.getByRole('button', { name }).getAttribute('aria-busy'), 'true');
    }

    release();
    await figure.getByRole('status').getByText('no write was lost').waitFor();
    assert.deepEqual(await figure.boundingBox(), box);
    assert.deepEqual([await faults(page), watched.consoleErrors, watched.violations], [[], [], []]);
  }
});

test('a later visit keeps a won task, and a reload the credit for reading up to there', async (t) => {
  const { page } = await open(t, 'course/en/how-raft-works.html', { pace: 8 });
  const figure = page.locator('figure').first();
  for (const name of ['Crash the leader', 'Write x = 2']) await figure.getByRole('button', { name }).click();
  await figure.locator('.raft-won').waitFor();
  await page.evaluate(() => window.sessionStorage.clear());
  await page.reload();
  await figure.locator('.raft-won').waitFor();

  await page.goto(`${here.dist.url}course/en/snapshots.html`);
  await drawn(page);
  await page.locator('.step').nth(2).scrollIntoViewIfNeeded();
  await page.reload();
  await drawn(page);
  await page.locator('.try').scrollIntoViewIfNeeded();
  await becomes(() => page.evaluate(() => window.localStorage.getItem('raft-playground.lessons')), (it) => it.includes('"finished":["snapshots"]'));
});

test('without JavaScript a task has its closing sentence, and no buttons', async (t) => {
  const { page } = await open(t, 'course/en/how-raft-works.html', { javaScriptEnabled: false });
  assert.equal(await page.locator('.raft-then:visible').count(), 6);
  assert.equal(await page.getByRole('main').getByRole('button').count(), 0);
});
