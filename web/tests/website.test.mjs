// The header, the manual and the search, which join the screens into one website.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { becomes, DIST, openPage, resize, together } from './support/browser.mjs';
import { describeHeader } from './support/header.mjs';
import { faults } from './support/faults.mjs';
import { CODES } from './support/languages.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

const read = (path) => readFileSync(join(DIST, path), 'utf8');
const source = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');

const rowsOf = (path) => source(path).trim().split('\n').filter((line) => !line.startsWith('#')).map((line) => line.split('\t'));

async function searchFor(language) {
  const { searchIn } = await import(`data:text/javascript,${encodeURIComponent(read('course/search.js'))}`);
  return searchIn(JSON.parse(read(`course/${language}/search.json`)), JSON.parse(read('course/classifier.json')));
}

async function open(t, path, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + path, { reducedMotion: 'reduce', silence: 0, ...options });
  t.after(() => watched.close());
  return watched;
}

/** Follows a link of the header, through the menu if it is folded. */
async function follow(page, name) {
  const link = page.locator('.site, .bar, dialog').getByRole('link', { name, exact: true });
  if (!await link.isVisible()) await page.locator('.site-menu summary, .bar .more').click();
  await link.click();
}

const FRONT = '.front:not(.is-painted) .doors';
const TOUR = [['Lab', 'body:not(:has(.puzzle-board)) .stage .server'], ['Practice', '.puzzle-board'], ['Docs', 'main.manual'], ['Learn', '.raft-task'], ['Import logs', '.trace']];

for (const width of sample([1440, 390])) {
  test(`at ${width} px the header leads through all screens, and Back returns through them`, SLOW, async (t) => {
    const { page, pageErrors } = await open(t, '#start', { width, ready: FRONT });
    for (const [name, screen] of TOUR) {
      await follow(page, name);
      await page.locator(screen).first().waitFor();
    }
    for (const screen of [FRONT, ...TOUR.slice(0, -1).map((it) => it[1])].reverse()) {
      await page.goBack();
      await page.locator(screen).first().waitFor();
      // The lab returns as it was left, and the next Back closes its menu.
      if (width === 390 && screen === TOUR[0][1]) {
        await page.locator('.is-menu').waitFor();
        await page.goBack();
      }
    }
    assert.deepEqual(pageErrors, []);
  });
}

test('an article and the manual have the header of the lab', SLOW, async (t) => {
  const { page } = await open(t, '#start', { ready: FRONT });
  for (const size of [[1366, 650], [1920, 1080]]) {
    await resize(page, ...size);
    const headers = [];
    for (const [name, screen] of TOUR.slice(0, 4)) {
      await follow(page, name);
      await page.locator(screen).first().waitFor();
      await page.waitForFunction(() => [...document.fonts].some((it) => it.family === 'Inter'));
      headers.push(await page.locator('header.site').evaluate(describeHeader));
    }
    for (const header of headers) assert.deepEqual(header, headers[0]);
  }
});

test('Back returns from the lab to the lesson view', async (t) => {
  const { page } = await open(t, '#lesson/snapshots;step.2', { ready: '.is-lesson' });
  await page.getByRole('button', { name: 'Open the lab here' }).click();
  await page.locator('.panel.lesson').waitFor();
  await page.goBack();
  await page.locator('.is-lesson').getByText('2 of 6').waitFor();
  await page.goForward();
  await page.locator('.panel.lesson').waitFor();
});

test('the first screen leads to an example of a log', async (t) => {
  const { page } = await open(t, '#start', { ready: FRONT });
  await follow(page, 'Import logs');
  await page.getByRole('button', { name: 'Try an example' }).click();
  await page.getByText('b2 is the last known leader').first().waitFor();
});

test('each link from a tool has its section in the manual', () => {
  const code = ['panel/drawer.rs', 'page/dialog.rs', 'exercises/screen.rs'].map((file) => source(`../src/${file}`)).join();
  const links = [...code.matchAll(/"([a-z-]+\.html)(?:#([a-z-]+))?"/g)];
  assert.equal(links.length, 10);
  for (const [, file, id] of links) assert.ok(read(`manual/${file}`).includes(id ? `id="${id}"` : '<h1>'), `${file}#${id}`);
});

test('the manual fits a phone, and its scenarios open in the lab', SLOW, async (t) => {
  const watched = await open(t, 'manual/', { width: 390 });
  const { page } = watched;
  for (const file of readdirSync(join(DIST, 'manual')).filter((it) => it.endsWith('.html') && it !== 'gallery.html')) {
    await page.goto(`${here.dist.url}manual/${file}`);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, file);
  }

  await page.goto(`${here.dist.url}manual/deployment.html`);
  assert.deepEqual(await faults(page), []);
  assert.equal(await page.locator('.file-name').first().textContent(), 'regions.raft');
  await page.getByRole('link', { name: 'Open it in the lab' }).first().click();
  await page.locator('.drawer').getByText('oregon').first().waitFor();
  assert.deepEqual([watched.consoleErrors, watched.violations], [[], []]);
});

test('the search loads only when it opens, works by keyboard, and includes the manual', async (t) => {
  const watched = await open(t, 'course/ko/');
  const { page, requests } = watched;
  assert.deepEqual(requests.filter((it) => it.url.includes('search')), []);

  await page.getByRole('link', { name: '검색' }).press('Enter');
  await page.keyboard.insertText('qqqqzz');
  await page.getByText('찾지 못했습니다').waitFor();
  await page.getByRole('textbox').fill('mkdocs');
  await page.locator('dialog a').first().waitFor();
  assert.deepEqual(await faults(page), []);

  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.waitForURL(/manual\/embed\.html#mkdocs$/);
  assert.deepEqual([watched.consoleErrors, watched.violations], [[], []]);
});

test('at least 33 of 36 typical queries have their page among the first three results', async (t) => {
  const queries = rowsOf('queries.tsv');
  const searches = { en: await searchFor('en'), ko: await searchFor('ko'), zh: await searchFor('zh') };
  const missed = queries.filter(([language, query, pages]) => {
    const found = searches[language](query).slice(0, 3).map(({ section }) => /([\w-]+)\.html/.exec(section.id)[1]);
    return !found.some((page) => pages.split(' ').includes(page));
  });

  t.diagnostic(`missed: ${missed.map((it) => it[1])}`);
  assert.ok(queries.length - missed.length >= 33);
});

test('a mistake is among the first five results for its everyday name', async () => {
  for (const [language, query, rule] of [
    ['en', 'fsync', 'entries-on-disk'],
    ['en', 'duplicate vote', 'counts-vote'],
    ['en', 'truncate', 'has-entries'],
    ['ko', '중복 투표', 'one-vote-per-term'],
    ['ko', 'fsync', 'entries-on-disk'],
    ['zh', '脑裂', 'reverts-to-follower'],
  ]) {
    const found = (await searchFor(language))(query).slice(0, 5).map(({ section }) => section.id);
    assert.ok(found.includes(`course/${language}/mistakes.html#${rule}`), `${query}: ${found}`);
  }
});

test('the words of a bug report find its mistake among the listed results, and mostly among the first three', async () => {
  const search = await searchFor('en');
  const ranks = rowsOf('bug-reports.tsv').map(([query, rules]) => (
    search(query).findIndex(({ section }) => rules.split(',').some((rule) => section.id.endsWith(`mistakes.html#${rule}`)))
  ));
  assert.ok(ranks.length === 30 && ranks.every((rank) => rank >= 0 && rank < 8), `${ranks}`);
  assert.ok(ranks.filter((rank) => rank < 3).length >= 24, `${ranks}`);
});

test('34 of 40 Korean and Chinese questions have their page among the first three results', async () => {
  const searches = { ko: await searchFor('ko'), zh: await searchFor('zh') };
  const found = rowsOf('translated-questions.tsv').filter(([language, question, pages]) => (
    searches[language](question).slice(0, 3).some(({ section }) => pages.split(' ').some((page) => section.id.includes(`/${page}.html`)))
  ));
  assert.ok(found.length >= 34, `${found.length}`);
});

test('16 of 20 public questions that the search has not learned have their page first', async (t) => {
  const search = await searchFor('en');
  const questions = rowsOf('questions.tsv');
  const learned = new Set(rowsOf('../course/questions.tsv').map(([question]) => question));
  assert.deepEqual(questions.filter(([question]) => learned.has(question)), []);

  const found = questions.filter(([question, pages]) => pages.split(',').some((page) => search(question)[0].section.id.includes(`/${page}.html`)));
  t.diagnostic(`${found.length} of ${questions.length}`);
  assert.equal(questions.length, 20);
  assert.ok(found.length >= 16, `${found.length}`);
});

test('the search finds the page for nine in ten of the public questions that it has learned', async (t) => {
  const search = await searchFor('en');
  const questions = rowsOf('../course/questions.tsv').filter(([, , address]) => address);
  const found = questions.filter(([question, pages]) => pages.split(',').some((page) => search(question)[0].section.id.includes(`/${page}.html`)));
  t.diagnostic(`${found.length} of ${questions.length}`);
  assert.ok(questions.length > 400 && found.length >= 0.9 * questions.length, `${found.length}`);
});

test("the search prefers the reader's area, and completes only the last word", async () => {
  const search = await searchFor('en');
  const first = (query, folder) => search(query, folder)[0].section.id;

  assert.match(first('dark mode', 'manual'), /embed-reference/);
  assert.match(first('figure not showing', 'manual'), /troubleshooting/);
  assert.match(first("Why can't a leader commit entries from a previous term?"), /old-entry/);
  assert.deepEqual([first('replication', 'course'), first('rules', 'manual')].map((id) => id.split('/')[0]), ['course', 'manual']);
  assert.ok(search('leader lin')[0].terms.includes('lineariz'));
  assert.ok(search('lin leader').every(({ terms }) => !terms.includes('lineariz')));
});

test('the search takes synonyms and half words, and ranks the pages for contributors last', async () => {
  const [english, chinese] = await Promise.all(['en', 'zh'].map(searchFor));
  const ids = (query) => english(query).map(({ section }) => section.id);

  assert.deepEqual(ids('node failure'), ids('server failure'));
  assert.equal(ids('how do I add a new machine to the cluster')[0], 'course/en/changing-members.html');
  assert.match(ids('without node.js')[0], /^manual\/embed\.html#without/);
  for (const query of ['datacenter', 'data centers', 'datacen']) assert.match(ids(query)[0], /two-data-centres/, query);
  for (const word of ['availability', 'linearizability', 'installation', 'configuration', 'behavior']) {
    for (let length = 4; length <= word.length; length += 1) assert.ok(ids(word.slice(0, length)).length > 0, word.slice(0, length));
  }
  assert.match(chinese('raft-lab')[0].section.id, /^manual\/lab\.html/);
  assert.match(ids('checksum').at(-1), /link-encoding/);
});

test('a question with "Raft" finds its subject, also if that is half a word, mistyped or in another language', async () => {
  const cases = [
    ['en', 'raft snaps', 'snapshots'],
    ['en', 'raft linearizab', 'stale-read'],
    ['en', 'how does raft do membreship', 'changing-members'],
    ['ko', 'Raft에서 스냅샷은 언제 만드나요', 'snapshots'],
    ['zh', 'Raft 为什么需要奇数个节点', 'majorities'],
  ];
  for (const [language, query, page] of cases) {
    const search = await searchFor(language);
    assert.match(search(query)[0].section.id, new RegExp(`/${page}\\.html`), query);
  }
});

test('the words that make a Chinese question do not choose its page', async () => {
  const search = await searchFor('zh');
  const cases = [['为什么需要快照', 'snapshots'], ['什么是多数派', 'majorities'], ['Raft 是什么', 'how-raft-works']];
  for (const [query, page] of cases) assert.match(search(query)[0].section.id, new RegExp(`/${page}\\.html`), query);
});

test("a general question leads to a lesson's opening, and a specific one to its section", async () => {
  const search = await searchFor('en');
  const cases = [
    ['What is a term?', 'newer-leader.html'],
    ['How is the leader chosen?', 'clean-election.html'],
    ['What happens if the leader crashes?', 'leader-crashes.html'],
    ['How do I add a new server?', 'changing-members.html'],
    ['leadr elction', 'clean-election.html'],
    ['What is a learner?', 'changing-members.html#learner'],
    ['Can followers serve reads?', 'stale-read.html#follower'],
    ['What is joint consensus?', 'changing-members.html#joint'],
  ];
  for (const [query, address] of cases) {
    const [, found] = /([^/]+)$/.exec(search(query)[0].section.id);
    assert.ok(address.includes('#') ? found.startsWith(address) : found === address, `${query}: ${found}`);
  }
});

test("a query that is a heading opens that section, and first if it is more than a subject's name", async () => {
  for (const language of CODES) {
    const search = await searchFor(language);
    const sections = JSON.parse(read(`course/${language}/search.json`)).filter(({ id }) => id.startsWith('course/'));
    assert.ok(sections.length > 200);

    const missed = sections.filter(({ heading }) => {
      const found = search(heading).map(({ section }) => section.heading.toLowerCase());
      const isPhrase = /[?？]/.test(heading) || heading.length > 30;
      return !(isPhrase ? found.slice(0, 1) : found).includes(heading.toLowerCase());
    });
    assert.deepEqual(missed.map(({ heading }) => heading), []);
  }
});

test('a slash opens the search, and an early Enter waits for its result', async (t) => {
  const { page } = await open(t, 'manual/scenario-format.html#limits');
  assert.equal((await page.locator('.site').boundingBox()).y, 0);

  let release;
  const held = new Promise((resolve) => { release = resolve; });
  await page.route('**/search.js', (route) => held.then(() => route.continue()));
  await page.keyboard.type('/mkdocs\n');
  release();
  await page.waitForURL(/embed\.html#mkdocs$/);
});

test('Escape returns from the search to the lesson view', async (t) => {
  const { page } = await open(t, '#lesson/snapshots;step.2', { ready: '.is-lesson' });
  await page.getByRole('link', { name: 'Search' }).click();
  await page.locator('dialog.search[open]').waitFor();
  await page.keyboard.press('Escape');
  await page.locator('.is-lesson').getByText('2 of 6').waitFor();
});

test('no static page has a dead link', () => {
  const pages = readdirSync(DIST, { recursive: true }).filter((it) => /^(course|manual)\/.*\.html$/.test(it));
  const texts = new Map(pages.map((path) => [path, read(path)]));
  const isAlive = (link, from) => {
    const { origin, pathname, hash } = new URL(link, `http://site/${from}`);
    const path = pathname.replace(/\/$/, '/index.html').slice(1);
    if (origin !== 'http://site') return true;
    if (!texts.has(path)) return existsSync(join(DIST, path));
    return ['', '#search'].includes(hash) || texts.get(path).includes(`id="${decodeURIComponent(hash.slice(1))}"`);
  };
  assert.deepEqual(['lab.html#install', 'lab.html#instal', 'embed.d.ts'].map((it) => isAlive(it, 'manual/')), [true, false, false]);

  const dead = [];
  for (const [path, text] of texts) {
    for (const [tag] of text.matchAll(/<(a|img)( [^>]*)?>/g)) {
      const link = / (?:href|src)="([^"]+)"/.exec(tag)?.[1];
      if (!link || !isAlive(link, path)) dead.push(`${path}: ${tag}`);
    }
  }
  assert.deepEqual(dead, []);
});

test('colours leave the text of every language as it is written', async (t) => {
  for (const name of ['embed', 'lab', 'hosting']) {
    const { page } = await open(t, `manual/${name}.html`, { width: 1440 });
    const markdown = source(`../../docs/${name}.md`).replace(/^ +/gm, '');
    const blocks = await page.locator('.source code').allInnerTexts();

    assert.ok(blocks.length > 0, name);
    assert.deepEqual(blocks.filter((text) => !markdown.includes(text.replace(/^ +/gm, ''))), [], name);
  }
});

test('an example is copied as it is written, and its task is played beside it', async (t) => {
  const watched = await open(t, 'manual/embed.html', { width: 1440 });
  const { page } = watched;
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const example = page.locator('.example', { has: page.locator('.raft-task') });

  await example.getByRole('button', { name: 'Copy' }).click();
  await example.getByText('Copied').waitFor();
  assert.ok(source('../../docs/embed.md').includes(`md live\n${await page.evaluate(() => window.navigator.clipboard.readText())}\`\`\`\``));

  for (const name of ['Crash the leader', 'Write x = 1']) await example.getByRole('button', { name }).click();
  await example.getByRole('status').getByText('Two of three servers are enough.').waitFor();
  assert.deepEqual([watched.consoleErrors, watched.violations], [[], []]);
});

test('a puzzle in the manual grows out of its picture, so that its moves show', async (t) => {
  const { page } = await open(t, 'manual/puzzles.html');
  await page.locator('raft-playground').getByRole('button', { name: 'Play' }).click();
  const root = page.frameLocator('iframe').locator('html:has(.puzzle-board)');
  await becomes(() => root.evaluate((it) => it.scrollHeight - it.clientHeight), (hidden) => hidden === 0);
});
