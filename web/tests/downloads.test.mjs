// The parts of the page that are downloaded on demand: which route needs which, and what a slow or failed download does.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, openPage, passes, servePages, together } from './support/browser.mjs';
import { editorOf } from './support/editor.mjs';
import { choose, listLessons } from './support/lab.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();
const LINK = '#AQa4MtqcjSf-s38UTF-XFHmluWmT3z3PJIQ8';
const SCENARIO = `#scenario/${encodeURIComponent('raft-scenario 1\nservers 3\n')}`;
// The first screen's own files, some of which the player shares, are not on demand.
const ON_DEMAND = /\/raft-playground-\w{8}_(?!bg|[\w-]*front)([\w-]+)\.(?:wasm|txt|json)$/;
const LAB = /_(?![\w-]*front)[\w-]*lab[\w-]*\.wasm$/;
const TOOLS = /_tools\.wasm$/;

/** A page whose requests for `pattern` wait, until `answer` gives them a handler. `names` are the on-demand files so far. */
async function open(t, address, pattern, options) {
  const context = await here.browser.newContext({ viewport: { width: 1366, height: 650 }, serviceWorkers: 'block', ...options });
  t.after(() => context.close());
  const [page, names, errors] = [await context.newPage(), [], []];
  page.on('request', (request) => names.push(...ON_DEMAND.exec(request.url())?.slice(1) ?? []));
  page.on('pageerror', (error) => errors.push(error));
  t.after(() => assert.deepEqual(errors, []));
  let [handler, release] = [];
  const held = new Promise((resolve) => { release = resolve; });
  if (pattern) await page.route(pattern, (route) => held.then(() => handler(route)));
  await page.goto(new URL(address, here.dist.url).href);
  return { page, names, answer: (next = (route) => route.continue()) => release(handler = next) };
}

const button = (page, name) => page.getByRole('button', { name, exact: true }).filter({ hasText: name });

test('the first screen plays without any other download, and a click on the lab waits for it', async (t) => {
  const { page, answer } = await open(t, '', ON_DEMAND);
  await page.locator('.front:not(.is-painted) .front-act').click();
  await page.locator('.say p').filter({ hasText: /^S1 is gone/ }).waitFor();
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await page.getByRole('status').getByText('Loading…').waitFor();
  answer();
  await page.locator('[data-name=server-S1].is-down').waitFor();
  assert.equal(await page.locator('.download').count(), 0);
});

/** The addresses that a page has fetched, and that match. */
async function requested(page, pattern) {
  const urls = await page.evaluate(() => performance.getEntriesByType('resource').map((entry) => entry.name));
  return urls.filter((url) => pattern.test(url));
}

test('an embed downloads nothing of the lab, and a tool or the lessons only if it may show them', async (t) => {
  for (const [address, others] of [[`?embed${SCENARIO}`, []], [`?embed&panels=cluster,logs,why,client,timeline,roles${LINK}`, []], ['?embed#lesson/clean-election', ['lessons']]]) {
    const { page, names } = await open(t, address);
    await page.locator('[data-name=server-S1]').click();
    await page.keyboard.press('c');
    const hasWhy = address.includes('why');
    if (!hasWhy) await page.keyboard.press('ArrowRight');
    await page.locator('[data-name=server-S1].is-down').waitFor();
    // Longer than the delay of a prefetch, on the page's own clock.
    await passes(page, 200);
    assert.deepEqual(names.filter((it) => !/figure|card/.test(it)), others);
    assert.deepEqual(await requested(page, /_(page|dialogs|tools)\.css$/), []);
    if (!hasWhy) continue;

    // A step switches Why to the algorithm.
    await page.keyboard.press('ArrowRight');
    await page.locator('.why .algorithm').waitFor();
    assert.deepEqual(names.filter((it) => !/figure|card|algorithm/.test(it)), others);
  }
  const { page, names } = await open(t, `?embed&panels=cluster,rules${SCENARIO}`);
  await page.locator('.drawer').getByText('Leader election').waitFor();
  assert.ok(names.includes('tools') && !names.includes('import'), String(names));
});

test('a tool that a host names later brings the lab, and gets the reader’s run', async (t) => {
  const host = await servePages({ '/': `<script src="${here.dist.url}embed.js"></script><raft-playground src="${SCENARIO}" start="1s"></raft-playground>` });
  t.after(() => host.close());
  const { page, names } = await open(t, host.url);
  const embed = page.locator('raft-playground');
  const before = await embed.evaluate(async (element) => { await element.act('crash S2'); return element.state(); });
  assert.deepEqual(names.filter((it) => !/figure|card/.test(it)), []);

  await embed.evaluate((element) => element.setAttribute('panels', 'cluster,text'));
  await page.frameLocator('iframe').locator('.drawer').getByText('crash S2').waitFor();
  assert.deepEqual(await embed.evaluate((element) => element.state()), before);
  assert.ok(names.some((it) => it.includes('lab') && !it.includes('figure')), String(names));
});

test('the calls of a host stay in order while the lessons or a language arrive', async (t) => {
  const host = await servePages({ '/': `<script src="${here.dist.url}embed.js"></script><raft-playground src="${SCENARIO}"></raft-playground>` });
  t.after(() => host.close());
  const { page } = await open(t, host.url);
  const titles = await page.locator('raft-playground').evaluate(async (embed) => {
    await embed.state();
    const [, english] = await Promise.all([embed.open('lesson/clean-election'), embed.state()]);
    embed.setAttribute('lang', 'ko');
    return [english.title, (await embed.state()).title];
  });
  assert.deepEqual(titles, ['A clean election', '순조로운 선거']);
});

test('the lab prefetches its tools, but no other language and no exercises', async (t) => {
  const { names } = await open(t, LINK);
  await becomes(() => names, (it) => it.includes('tools') && it.includes('import'));
  assert.deepEqual(names.filter((it) => ['ko', 'exercises'].includes(it)), []);
});

test('a link plays without the tools, and a click on one is handled when it arrives', SLOW, async (t) => {
  const { page, answer } = await open(t, LINK, TOOLS);
  await button(page, 'Scenario').dblclick();
  await page.getByRole('status').getByText('Loading…').waitFor();
  const before = await page.locator('.clock').textContent();
  await page.keyboard.press(' ');
  await becomes(() => page.locator('.clock').textContent(), (it) => it !== before);
  answer();
  await page.locator('.drawer .cm-content').waitFor();
});

test('a link plays without the lessons, and one into a lesson waits for them', SLOW, async (t) => {
  const { page, answer } = await open(t, LINK, /_lessons\.txt$/);
  await page.locator('[data-name=server-S1]').waitFor();
  await page.evaluate(() => { location.hash = 'lesson/cut-off-leader;lab'; });
  await page.getByRole('status').getByText('Loading…').waitFor();
  answer();
  await page.locator('.lesson', { hasText: 'A cut-off leader' }).waitFor();

  const received = await open(t, '#lesson/cut-off-leader;lab');
  await received.page.locator('.lesson', { hasText: 'A cut-off leader' }).waitFor();
});

test('keys inject faults before the card arrives, and a menu then opens with the focus', SLOW, async (t) => {
  const { page, answer } = await open(t, LINK, /_card\.wasm$/);
  await page.locator('[data-name=server-S2]').click();
  await page.keyboard.press('c');
  await page.locator('[data-name=server-S2].is-down').press('Enter');
  await page.getByRole('status').getByText('Loading…').waitFor();
  await passes(page, 400);
  answer();
  await page.locator('.lab-card:focus').waitFor();
});

test('a link that names a tool opens it when it arrives', SLOW, async (t) => {
  for (const [words, selector] of [['edit', '.log-editor'], ['search', '.drawer .search-head'], ['status', '.drawer'], ['log', '.drawer']]) {
    const { page, answer } = await open(t, `#servers=3&at=1s;${words}`, /_(tools|import)\.wasm$/);
    await page.locator('[data-name=server-S1]').waitFor();
    answer();
    await page.locator(selector).waitFor();
  }
});

test('a failed download can be retried or cancelled', async (t) => {
  const { page, answer } = await open(t, LINK, TOOLS);
  answer((route) => route.abort());
  await button(page, 'Share').click();
  await page.getByRole('alert').getByText('Check your connection').waitFor();
  await button(page, 'Cancel').click();
  await page.locator('.download').waitFor({ state: 'detached' });
  await listLessons(page);
  await button(page, 'Retry').waitFor();
  answer();
  await button(page, 'Retry').click();
  await page.locator('dialog .course').waitFor();
});

test('a replaced build offers Reload, which keeps the run and a draft', async (t) => {
  const { page, answer } = await open(t, '#lab', /_import\.wasm$/);
  answer((route) => route.fulfill({ status: 404, body: 'gone' }));
  await page.locator('[data-name=server-S2]').click({ force: true });
  await page.keyboard.press('c');
  await button(page, 'Scenario').click();
  await editorOf(page).fill('my draft');
  await choose(page, /Import logs|로그 열기/);
  await page.getByRole('alert').getByText('has been updated').waitFor();
  // The draft also survives a reload at which its editor cannot be downloaded.
  await page.route(TOOLS, (route) => route.abort());
  answer((route) => route.abort());
  await button(page, 'Reload').click();
  await button(page, 'Retry').waitFor();
  await page.unroute(TOOLS);
  answer();
  await page.reload();
  await page.locator('.drawer .trace').waitFor();
  await button(page, 'Scenario').click();
  assert.equal(await editorOf(page).text(), 'my draft');
  await page.locator('[data-name=server-S2].is-down').waitFor();
});

test('without the lab, Cancel returns to the first screen and Retry opens the lab', async (t) => {
  const { page, answer } = await open(t, '', LAB);
  answer((route) => route.abort());
  const lab = page.locator('.front:not(.is-painted)').getByRole('link', { name: 'Lab', exact: true });
  await lab.click();
  await button(page, 'Cancel').click();
  await becomes(() => page.url(), (it) => it === here.dist.url);
  await lab.click();
  await button(page, 'Retry').waitFor();
  answer();
  await button(page, 'Retry').click();
  await page.locator('[data-name=server-S1]').waitFor();
});

test('a language arrives when it is chosen, also for the open lesson', async (t) => {
  const { page, answer } = await open(t, '#lesson/cut-off-leader;lab', /_ko\.txt$/);
  answer((route) => route.abort());
  await choose(page, '한국어');
  await button(page, 'Retry').waitFor();
  assert.equal(await page.locator('html').getAttribute('lang'), 'en');
  answer();
  await button(page, 'Retry').click();
  await page.locator('.lesson .note').getByText('서버 다섯 대 모두에서').waitFor();
  assert.equal(await page.locator('html').getAttribute('lang'), 'ko');
});

test('a language that arrives late translates the open example run', async (t) => {
  const { page } = await open(t, '#lab;rules');
  await page.getByRole('button', { name: 'A leader that can send but not receive' }).click();
  await choose(page, '한국어');
  await page.locator('header').getByText('말은 들리지만 아무것도 듣지 못하는 리더').waitFor();
});

test('a host that names another type for the files does no harm', async (t) => {
  const { page, answer } = await open(t, '#lab;rules', /\.(wasm|txt|json)$/, { locale: 'ko-KR' });
  answer(async (route) => route.fulfill({ response: await route.fetch(), contentType: 'application/octet-stream' }));
  await page.locator('.drawer').getByText('리더 선출').first().waitFor();

  // The lab goes on prefetching, and a request that is cut off by the end of the test would throw.
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('a step just before leaving the lab does not call back a screen that is still downloading', async (t) => {
  const watched = await openPage(here.browser, `${here.dist.url}#servers=5&seed=7&at=1s`, { ready: '.lab-card' });
  t.after(() => watched.close());
  const { page } = watched;

  // The lab writes its address a quarter of a second after a step.
  await page.route(/_puzzles\.wasm$/, (route) => setTimeout(() => route.continue(), 1_000));
  await page.evaluate(() => {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    setTimeout(() => { location.hash = 'puzzle'; }, 100);
  });
  await page.locator('.puzzle-board').waitFor();
});
