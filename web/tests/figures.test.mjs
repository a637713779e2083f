// Figures that `raft-lab render` has drawn: the picture, loading on a click, and pausing out of sight.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { becomes, drawn, openPage, passes, together } from './support/browser.mjs';
import { LESSON, PUZZLE, WRITES, block, build, element, hiddenHeight, sites } from './support/figures.mjs';
import { stall } from './support/patient.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();
const site = sites(here);

const downloads = (page) => page.evaluate(() => performance.getEntriesByType('resource').map((it) => it.name.split('/').pop()));

test('a figure downloads nothing until a click, a key or a script asks for it', async (t) => {
  const { watched, page, embeds, state } = await site(t, [LESSON, 'src=a.raft', 'src=servers=7'].map(block).join(''), { height: 1500 });
  await embeds.nth(2).getByRole('button', { name: 'Play' }).waitFor();
  assert.deepEqual(await downloads(page), ['embed.js']);
  assert.equal(await page.locator('iframe').count(), 0);
  await embeds.nth(0).locator('> svg').click();
  await embeds.nth(0).locator('iframe.ready').waitFor();
  await becomes(() => state(0), (it) => it.playing && 1100 < it.time);
  assert.equal(await page.locator('iframe').count(), 1);
  await embeds.nth(1).getByRole('button').press('Enter');
  await embeds.nth(1).locator('iframe.ready').waitFor();
  assert.equal((await state(1)).servers.length, 3);
  assert.deepEqual(await state(2).then((it) => [it.servers.length, it.playing]), [7, false]);
  assert.equal(await page.getByRole('button').count(), 0);
  assert.deepEqual([watched.consoleErrors, watched.pageErrors], [[], []]);
});

test('a site can load all its embeds on a click, and one can opt out', async (t) => {
  const head = '<script src="raft/embed.js" data-load="click"></script>';
  const body = '<raft-playground title="Mine"></raft-playground><raft-playground load="visible"></raft-playground>';
  const { embeds } = await site(t, body, { renders: false, head });
  await embeds.nth(1).locator('iframe.ready').waitFor();
  assert.equal(await embeds.first().locator('iframe').count(), 0);
  await embeds.first().getByRole('button', { name: 'Play: Mine' }).click();
  await embeds.first().locator('iframe.ready').waitFor();
});

for (const width of sample([1280, 360])) {
  test(`the player takes the place of the picture without moving the page, at ${width} pixels`, SLOW, async (t) => {
    const panels = ['cluster', 'stage', 'cluster,logs', 'roles', 'cluster,lesson,timeline', 'cluster controls=no readonly', 'cluster moving end=1.2s', 'cluster,lesson start=0.84s'];
    const { embeds } = await site(t, panels.map((it) => block(`${it.includes('start=') ? 'src=lesson/cut-off-leader' : LESSON} panels=${it}`)).join(''), { width });
    for (const [place, name] of panels.entries()) {
      const embed = embeds.nth(place);
      await embed.scrollIntoViewIfNeeded();
      const before = (await embed.boundingBox()).height;
      await embed.evaluate((it) => it.state());
      const player = embed.frameLocator('iframe').locator('.embed');
      const heights = async () => [(await player.boundingBox()).height, (await embed.locator('iframe').boundingBox()).height];
      const [height] = await becomes(heights, ([inner, outer]) => Math.abs(inner - outer) < 1);
      assert.equal((await embed.boundingBox()).height, before, name);
      assert.ok(before - 70 < height, `${name}: ${height} of ${before}`);
      assert.ok(!await embed.locator('> svg').isVisible());
    }
  });
}

/** The middle of each server's name, entry, lane name and index, relative to an element. Runs in a page or a player. */
function labelsOf(root) {
  const origin = root.getBoundingClientRect();
  const walker = document.createTreeWalker(root.querySelector('.scene') ?? root, window.NodeFilter.SHOW_TEXT);
  const labels = [];
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    const range = document.createRange();
    range.selectNode(walker.currentNode);
    const { x, y, width, height } = range.getBoundingClientRect();
    const isWanted = /^(S\d( down)?|x = \d|noop|Leader|Follower|Log|No leader|0:\d\d)$/.test(data) && !parentElement.closest('.unseen');
    const layout = parentElement.closest('.raft-wide, .raft-narrow');
    const isHidden = width === 0 || (layout && window.getComputedStyle(layout).display === 'none');
    if (isWanted && !isHidden) labels.push({ data, left: x - origin.x, x: x + width / 2 - origin.x, y: y + height / 2 - origin.y });
  }
  return labels;
}

for (const width of sample([1280, 632, 390])) {
  test(`the diagram of the player lies on that of the picture, at ${width} pixels`, SLOW, async (t) => {
    const stages = ['cut-off-leader start=1.14s', 'three-roles start=612ms', 'forced-recovery start=1.1s', 'changing-members start=820ms'];
    const runs = [...stages.map((it) => `${it} panels=stage`), 'three-roles start=1.1s panels=roles', 'real-systems end=75s start=end panels=timeline'];
    const { embeds } = await site(t, runs.map((it) => block(`src=lesson/${it}`)).join(''), { width, reducedMotion: 'reduce' });
    for (const [place, run] of runs.entries()) {
      const embed = embeds.nth(place);
      await embed.scrollIntoViewIfNeeded();
      const pictured = await embed.locator('> svg').evaluate(labelsOf);
      await embed.evaluate((it) => it.state());
      const player = embed.frameLocator('iframe').locator('.embed:has(.scene, .diagram, .tracks)');
      // The picture has the system's typeface, so a label shares either its middle or its start with the player's.
      const across = (one, other) => Math.min(Math.abs(one.x - other.x), Math.abs(one.left - other.left));
      const isNear = (one, other) => one.data === other.data && Math.hypot(across(one, other), one.y - other.y) < 4;
      assert.ok(pictured.length >= 5, run);
      const moved = (played) => ({ run, labels: pictured.filter((it) => !played.some((other) => isNear(it, other))) });
      await becomes(() => player.evaluate(labelsOf).then(moved), (it) => it.labels.length === 0);
    }
  });
}

test('the controls above a handler take the place of its Play button, and the handler stays', async (t) => {
  for (const width of [1280, 390]) {
    const { embeds, state } = await site(t, block('src=lesson/clean-election panels=algorithm line=request-vote.vote'), { width });
    const button = await embeds.getByRole('button', { name: 'Play' }).boundingBox();
    const pictured = await embeds.locator(width > 600 ? '.raft-wide' : '.raft-narrow').getByText('S2 receives RequestVote').boundingBox();
    await state();

    const player = embeds.frameLocator('iframe');
    const played = await player.locator('.handler-menu > b').boundingBox();
    const controls = await player.locator('.scrub').boundingBox();
    assert.ok(Math.hypot(played.x - pictured.x, played.y - pictured.y) < 4, JSON.stringify([pictured, played]));
    assert.ok(button.y >= controls.y && button.y + button.height <= controls.y + controls.height);
  }
});

test('a moving picture has legible text on a phone, clear of the Play button', async (t) => {
  const { embeds } = await site(t, block(`${LESSON} moving end=1.2s`), { width: 360 });
  const button = await embeds.getByRole('button').boundingBox();
  const boxes = await embeds.locator('.raft-narrow .raft-moves text').evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
  assert.ok(boxes.length > 10);
  assert.deepEqual(boxes.filter((it) => it.height < 10 || button.y < it.bottom), []);
});

test('a player that is taller than its picture grows only off screen or after a click in it', SLOW, async (t) => {
  const panels = ['cluster,rules', 'why', 'cluster height=300'];
  const { page, embeds, state } = await site(t, `${panels.map((it) => block(`${LESSON} panels=${it}`)).join('')}<p style="height: 3000px">`, { height: 1200 });
  const heights = () => embeds.evaluateAll((all) => all.map((it) => it.offsetHeight));
  const before = await heights();
  await Promise.all([0, 1, 2].map(state));
  // Each player has drawn and reported its height, and has then answered a later call.
  for (const frame of page.mainFrame().childFrames()) {
    await frame.locator('.panel').first().waitFor();
    await drawn(frame);
  }
  await Promise.all([0, 1, 2].map(state));
  await drawn(page);
  assert.deepEqual([await heights(), before[2]], [before, 300]);
  await embeds.nth(1).frameLocator('iframe').locator('h1').click();
  assert.equal((await becomes(heights, (now) => before[1] < now[1]))[0], before[0]);
  await page.evaluate(() => window.scrollTo(0, 3000));
  assert.equal((await becomes(heights, (now) => before[0] < now[0]))[2], 300);
});

test('a busy player reports no height from before its tool arrived', async (t) => {
  const { page, embeds, state } = await site(t, block(`${LESSON} panels=cluster,rules`));
  const before = (await embeds.boundingBox()).height;
  const heights = await embeds.evaluateHandle((it) => {
    const all = [];
    it.addEventListener('resize', (event) => all.push(event.detail.height));
    return all;
  });
  const narrow = (width) => embeds.evaluate((it, value) => { it.style.width = value; }, width).then(() => drawn(page));

  // The first change of width makes Yew give way. The tools and the second measurement then wait for it together.
  await page.route(/_tools\.wasm$/, async (route) => {
    const player = embeds.frameLocator('iframe').locator('.embed');
    const resume = await player.evaluateHandle(stall);
    await narrow('715px');
    await route.continue();
    await passes(page, 1000);
    await narrow('710px');
    await resume.evaluate((it) => it());
  });

  await state();
  const reported = await becomes(() => heights.jsonValue(), (all) => before < all.at(-1));
  assert.deepEqual(reported.filter((it) => it <= before), []);
  assert.equal((await embeds.boundingBox()).height, before);
});

test('a figure has a width in a table cell and in a flex container', async (t) => {
  const one = block(LESSON);
  const body = `<table><tr><td>${one}</table><div style="display: flex">${one}${one}</div><div style="display: grid; place-items: center">${one}</div>`;
  for (const width of sample([1280, 390])) {
    const { page, embeds } = await site(t, body, { width });
    const widths = await embeds.evaluateAll((all) => all.map((it) => it.offsetWidth));
    assert.ok(widths.every((it) => 150 < it), String(widths));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
  }
});

test('without JavaScript the picture has a description, fits a phone and links to the run', async (t) => {
  const { page } = await site(t, block(LESSON), { width: 360, javaScriptEnabled: false });
  const link = page.getByRole('link', { name: /A cut-off leader.*S4: Leader, term 2/ });
  assert.match(await link.getAttribute('href'), /^\.\/raft\/#\w/);
  const label = page.locator('.raft-narrow text', { hasText: 'Leader · cut off' });
  assert.ok(11 < (await label.boundingBox()).height);
  assert.ok(!await page.locator('.raft-wide text').first().isVisible());
});

test('the picture is dark on a dark page, and light on paper even after the player has loaded', async (t) => {
  const { page, embeds, state } = await site(t, `<style>body { color: #eee }</style>${block(LESSON)}`);
  const ground = () => embeds.locator('rect').first().evaluate((it) => window.getComputedStyle(it).fill);
  await becomes(ground, (it) => it === 'rgb(26, 29, 33)');
  await state();
  await page.emulateMedia({ media: 'print' });
  assert.equal(await ground(), 'rgb(255, 255, 255)');
  assert.deepEqual([await embeds.locator('> svg').isVisible(), await embeds.locator('iframe').isVisible()], [true, false]);
});

test('autoplay waits until the embed is seen, and pauses out of sight and on a hidden slide', async (t) => {
  const body = `<p style="height: 1000px"></p><section>${block(`${LESSON} autoplay`)}</section>`;
  const { page, embeds, state } = await site(t, body, { reducedMotion: 'no-preference' });
  const plays = (expected) => becomes(state, (it) => it.playing === expected);
  assert.deepEqual(await state().then((it) => [it.time, it.playing]), [1100, false]);
  const slide = (opacity) => page.locator('section').evaluate((it, value) => { it.style.opacity = value; }, opacity);
  const [show, hide] = [() => embeds.scrollIntoViewIfNeeded(), () => page.evaluate(() => window.scrollTo(0, 0))];
  for (const [change, expected] of [[show, true], [hide, false], [show, true], [() => slide(0), false], [() => slide(1), true]]) {
    await change();
    await plays(expected);
  }
  await embeds.evaluate((it) => it.pause());
  await hide();
  await drawn(page);
  await show();
  // Longer than the embed's second look after a change, on the page's own clock.
  await passes(page, 450);
  assert.equal((await state()).playing, false);
});

test('an invalid scenario shows only its error', async (t) => {
  const body = '<pre><code class="raft">raft-scenario 1\nservers 3\nat 1s crash S9</code></pre>';
  const { embeds, state } = await site(t, body, { renders: false });
  const frame = embeds.frameLocator('iframe');
  assert.match(await frame.getByRole('alert').textContent(), /S9/);
  assert.equal(await frame.locator('.server, button').count(), 0);
  await assert.rejects(state(), /S9/);
});

test('an embed speaks the language of its page, whatever the reader chose in the lab', SLOW, async (t) => {
  const body = `<script>localStorage.setItem('raft-playground.language', 'ko')</script>
    <raft-playground></raft-playground><div lang="ko-KR"><raft-playground></raft-playground></div>
    <div lang="de"><raft-playground></raft-playground></div><iframe src="raft/?embed"></iframe>`;
  const { page, embeds } = await site(t, body, { renders: false, height: 1600 });
  for (const [place, text] of [/Open/, /열기/, /Open/, /Open/].entries()) {
    const frame = place < 3 ? embeds.nth(place).frameLocator('iframe') : page.frameLocator('body > iframe');
    assert.match(await frame.locator('.way-out').first().textContent(), text);
    assert.equal(await frame.locator('.notice').count(), 0);
  }
});

test('the player is found on a host that drops the trailing slash and the query', async (t) => {
  const folder = await build(t, block('src=servers=7 panels=logs'));
  const files = await readdir(join(folder, 'raft'));
  const types = { js: 'text/javascript', css: 'text/css', wasm: 'application/wasm', txt: 'text/plain', json: 'application/json' };
  const host = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, 'http://a');
    if (/^\/raft\/(index\.html)?$/.test(pathname)) return response.writeHead(301, { location: '/raft' }).end();
    const file = { '/': 'index.html', '/raft': 'raft/index.html' }[pathname] ?? files.map((it) => `raft/${it}`).find((it) => `/${it}` === pathname);
    if (!file) return response.writeHead(404).end();
    return response.writeHead(200, { 'content-type': types[file.split('.').pop()] ?? 'text/html' }).end(await readFile(join(folder, file)));
  });
  await new Promise((listening) => host.listen(0, '127.0.0.1', listening));
  const watched = await openPage(here.browser, `http://127.0.0.1:${host.address().port}/`);
  t.after(() => watched.close().then(() => host.close()));
  const embed = watched.page.locator('raft-playground');
  assert.equal(await embed.evaluate(async (it) => (await it.state()).servers.length), 7);
  await embed.frameLocator('iframe').locator('.embed > .logs').waitFor();
});

test("a default figure shows its scenario's writes, unless its height is fixed", async (t) => {
  const plain = await site(t, element(WRITES) + element(WRITES, 'height="420"'), { renders: false });
  await plain.embeds.first().frameLocator('iframe').locator('.logs', { hasText: 'alice' }).waitFor();
  await plain.embeds.first().evaluate((it) => it.act('crash S2'));
  assert.deepEqual([(await plain.state(0)).time, (await plain.state(1)).time], [0, 0]);
  assert.equal(await plain.embeds.last().frameLocator('iframe').locator('.logs').count(), 0);

  const { embeds } = await site(t, `<pre class="raft">${WRITES}</pre>`);
  assert.match(await embeds.locator('.raft-wide [data-panel=logs]').textContent(), /alice/);
});

test('a note before the first write does not hide it, and a later note is still the opening moment', SLOW, async (t) => {
  const early = WRITES.replace('at 300ms', 'at 100ms\nnote Look.\nat 300ms');
  const late = WRITES.replace('end 1s', 'at 600ms\nnote Look.\nend 1s');
  for (const renders of [true, false]) {
    const { embeds, state } = await site(t, `<pre class="raft">${early}</pre><pre class="raft">${late}</pre>`, { renders });
    if (renders) assert.match(await embeds.first().locator('.raft-wide [data-panel=logs]').textContent(), /alice/);
    assert.deepEqual([(await state(0)).time, (await state(1)).time], [1000, 600]);
    if (renders) continue;

    await embeds.first().evaluate((it) => it.act('crash S2'));
    assert.equal((await state(0)).time, 100);
  }
});

for (const [width, maxHeight] of sample([[1280, 585], [390, 800]])) {
  test(`a puzzle shows its goal before the click, and keeps its height and its buttons in place, at ${width} pixels`, async (t) => {
    const { embeds } = await site(t, `<pre class="raft">${PUZZLE}</pre>`, { width, reducedMotion: 'reduce' });
    const [, goal] = /^goal (\S+ \S+ \S+)/m.exec(PUZZLE);
    assert.ok((await embeds.locator('.raft-wide [font-size="17"]').first().textContent()).startsWith(goal));
    const { height } = await embeds.boundingBox();
    assert.ok(height <= maxHeight, `${height}`);

    await embeds.getByRole('button').click();
    await embeds.locator('iframe.ready').waitFor();
    const frame = embeds.frameLocator('iframe');
    await becomes(() => hiddenHeight(embeds), (hidden) => hidden === 0);
    const top = () => frame.locator('.puzzle-servers').evaluate((it) => it.getBoundingClientRect().top);
    const first = await top();

    for (const move of /^solution (.*)/m.exec(PUZZLE)[1].split(', ')) {
      await frame.getByRole('button', { name: 'Hint' }).click();
      assert.deepEqual([await top(), await hiddenHeight(embeds)], [first, 0], move);
      await frame.locator(`[data-move="${move}"][aria-disabled=false]`).click();
    }
    const correct = frame.getByRole('button', { name: 'Correct Raft', exact: true });
    const place = () => correct.evaluate((it) => it.getBoundingClientRect().top);
    const before = await place();
    await correct.click();
    await frame.locator('.is-lit').waitFor();
    assert.equal(await place(), before);
    assert.deepEqual([(await embeds.boundingBox()).height, await hiddenHeight(embeds)], [height, 0]);
  });
}

test("a server's five moves keep their row when a label grows", async (t) => {
  const level = await readFile(new URL('../../crates/scenario/puzzles/stale-read.raft', import.meta.url), 'utf8');
  const { embeds } = await site(t, element(level.replace(/^moves .*/m, '$& crash')), { renders: false, width: 360, reducedMotion: 'reduce' });
  const buttons = embeds.frameLocator('iframe').getByRole('group', { name: 'S1', exact: true }).getByRole('button');
  const lefts = () => buttons.evaluateAll((all) => all.map((it) => it.offsetLeft));
  await embeds.locator('iframe.ready').waitFor();
  const before = await lefts();
  assert.equal(new Set(before).size, 5);

  await buttons.filter({ hasText: 'Isolate' }).click();
  await buttons.filter({ hasText: 'Reconnect' }).waitFor();
  assert.deepEqual(await lefts(), before);
});

test('a puzzle without a picture has its height before it loads, on both sides of the breakpoint', SLOW, async (t) => {
  const inline = await readFile(new URL('../../crates/scenario/puzzles/stale-read.raft', import.meta.url), 'utf8');
  const figures = [560, 561, 720].flatMap((width) => [
    element(inline, `style="width: ${width}px"`),
    `<raft-playground src="puzzle/two-leaders" style="width: ${width}px"></raft-playground>`,
  ]);
  const record = `<script>addEventListener('DOMContentLoaded', () => setTimeout(() => {
    window.first = [...document.querySelectorAll('raft-playground')].map((it) => it.clientHeight);
  }))</script>`;
  const { page, embeds } = await site(t, figures.join('') + record, { renders: false });

  for (const position of figures.keys()) await embeds.nth(position).evaluate((it) => it.state());
  await drawn(page);
  assert.deepEqual(await embeds.evaluateAll((all) => all.map((it) => it.clientHeight)), await page.evaluate(() => window.first));
});

test("a puzzle's picture shows its pinned values", async (t) => {
  const { embeds } = await site(t, block('src=puzzle/two-leaders'));
  assert.match(await embeds.locator('.raft-wide').textContent(), /votedFor.*–/s);
});

test('a click in a player on a slide gives the keys back to the slides', async (t) => {
  const { page, embeds } = await site(t, `<div class="reveal">${element(WRITES)}</div>${element(WRITES)}`, { renders: false });
  const focused = () => page.evaluate(() => document.activeElement.localName);
  for (const [position, expected] of [[1, 'raft-playground'], [0, 'body']]) {
    await embeds.nth(position).frameLocator('iframe').locator('.embed').click({ position: { x: 5, y: 5 } });
    await drawn(page);
    await becomes(focused, (it) => it === expected);
  }
});
