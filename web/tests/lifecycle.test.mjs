// <raft-playground> when it is unseen, moved, or given another run.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DIST, becomes, passes, together } from './support/browser.mjs';
import { LESSON, WRITES, block, element, sites } from './support/figures.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();
const site = sites(here);
const TASK = readFileSync(new URL('../../crates/scenario/lessons/tasks/majority.raft', import.meta.url), 'utf8');

const move = (embed) => embed.evaluate((it) => document.body.append(it));

test('a figure that nobody sees downloads no player, until it is seen or a script calls it', SLOW, async (t) => {
  const figure = element(WRITES);
  const body = `<div hidden>${figure}</div><details>${figure}</details><section style="opacity: 0">${figure}</section>
    <p style="height: 3000px"></p>${figure}<p style="height: 3000px"></p>${figure}`;
  const { page, watched, embeds, state } = await site(t, body, { renders: false });
  await passes(page, 500);
  assert.deepEqual(watched.requests.map(({ url }) => url.split('/').pop()), ['', 'embed.js']);

  const isLoaded = () => embeds.evaluateAll((all) => all.map((it) => Boolean(it.shadowRoot.querySelector('iframe.ready'))));
  await page.locator('summary, details').first().evaluate((it) => { it.open = true; });
  await becomes(isLoaded, (all) => all[1]);
  await embeds.nth(3).scrollIntoViewIfNeeded();
  await becomes(isLoaded, (all) => all[3]);
  assert.equal((await state(4)).servers.length, 3);
  assert.deepEqual(await isLoaded(), [false, true, false, true, true]);
});

test('a move keeps an action that has just succeeded, and plays on', async (t) => {
  const { embeds, state } = await site(t, '<raft-playground src="servers=3&seed=7" start="500ms"></raft-playground>', { renders: false });
  await embeds.evaluate(async (it) => {
    await it.play();
    await it.act('crash S2');
    document.body.append(it);
  });

  assert.equal((await state()).servers[1].standing, 'down');
  await becomes(state, ({ playing }) => playing);
});

test("a move keeps the reader's fault and Start again, which takes it back", SLOW, async (t) => {
  const body = '<raft-playground src="lesson/way-of-a-command" panels="stage" start="430ms" end="430ms"></raft-playground>';
  const { embeds, state } = await site(t, body, { renders: false, reducedMotion: 'reduce' });
  const opened = await state();
  const player = embeds.frameLocator('iframe');
  await player.getByRole('button', { name: /^S1/ }).click();
  const acted = await becomes(state, ({ time, playing }) => time > opened.time && !playing);

  await move(embeds);
  assert.deepEqual(await state(), acted);
  await player.getByRole('button', { name: 'Start again' }).click();
  await becomes(state, ({ digest }) => digest === opened.digest);
});

test('a move keeps an opened task, whose buttons still work, and the moves of a puzzle', SLOW, async (t) => {
  const { page, embeds, state } = await site(t, element(WRITES), { renders: false, reducedMotion: 'reduce' });
  await embeds.evaluate((it, text) => it.open(text), TASK);
  await move(embeds);
  await page.getByRole('button', { name: 'Write x = 2' }).click();
  await embeds.frameLocator('iframe').getByText('on 2 of 5 servers').waitFor();

  await embeds.evaluate((it) => it.open('puzzle/two-leaders'));
  assert.equal(await page.getByRole('button', { name: 'Write x = 2' }).count(), 0);
  const opened = await state();
  await embeds.frameLocator('iframe').locator('[data-move][aria-disabled=false]').first().click();
  const played = await becomes(state, ({ digest, playing }) => digest !== opened.digest && !playing);
  await move(embeds);
  assert.equal((await state()).digest, played.digest);
});

test('another source takes the old picture away, and an invalid one the old run', async (t) => {
  const { page, embeds, state } = await site(t, block(LESSON));
  await state();
  await embeds.evaluate((it) => it.setAttribute('src', 'servers=3'));
  assert.equal((await state()).servers.length, 3);
  await page.emulateMedia({ media: 'print' });
  assert.equal(await embeds.locator('> svg').isVisible(), false);
  await embeds.locator('iframe').waitFor();

  await page.emulateMedia({ media: 'screen' });
  await embeds.evaluate((it) => it.setAttribute('src', 'lesson/none'));
  await assert.rejects(state(), /no lesson/);
  assert.equal(await embeds.frameLocator('iframe').locator('.server').count(), 0);
});

test('a line that is set later opens its event', async (t) => {
  const figures = ['', 'line="request-vote.vote"'].map((line) => `<raft-playground src="lesson/clean-election" ${line}></raft-playground>`);
  const { embeds, state } = await site(t, figures.join(''), { renders: false });
  const expected = await state(1);
  assert.notEqual((await state(0)).record, expected.record);

  await embeds.first().evaluate((it) => it.setAttribute('line', 'request-vote.vote'));
  await becomes(() => state(0), ({ record }) => record === expected.record);
});

test('every violation that is played fires once', async (t) => {
  const body = '<raft-playground src="lesson/forced-recovery" speed="fit" start="0s" end="1.6s"></raft-playground>';
  const { embeds, state } = await site(t, body, { renders: false, pace: 8 });
  await embeds.evaluate((it) => {
    window.heard = [];
    it.addEventListener('violation', ({ detail }) => window.heard.push(`${detail.record} ${detail.property}`));
    return it.play();
  });
  await becomes(state, ({ time }) => time === 1600);

  const heard = await embeds.evaluate(() => window.heard);
  assert.deepEqual([heard.length, new Set(heard).size], [3, 3]);
});

test('a host that hangs shows the title, and then a message with Retry', async (t) => {
  const body = '<p style="height: 3000px"></p><raft-playground src="servers=3" title="Three servers"></raft-playground>';
  const { page, embeds, state } = await site(t, body, { renders: false });
  await page.clock.install();
  await page.route(/\?embed/, () => {});
  await embeds.scrollIntoViewIfNeeded();
  await embeds.locator('iframe').waitFor({ state: 'attached' });
  assert.ok(await page.getByRole('link', { name: 'Three servers' }).isVisible());

  await page.clock.fastForward(31_000);
  assert.match(await page.getByRole('alert').textContent(), /did not load/);
  await page.unroute(/\?embed/);
  await page.getByRole('button', { name: 'Retry' }).click();
  assert.equal((await state()).servers.length, 3);
});

test('imported by a module, a task says that its buttons need a script tag', async (t) => {
  const head = `<script type="module">${readFileSync(join(DIST, 'embed.js'), 'utf8').replaceAll('</script', '<\\/script')}</script>`;
  const body = `<raft-playground src="raft/#scenario/${encodeURIComponent(TASK)}"></raft-playground>`;
  const { page, watched, state } = await site(t, body, { renders: false, head });

  assert.match(await page.getByRole('alert').textContent(), /<script> tag of its own/);
  assert.deepEqual([(await state()).servers.length, watched.failures], [5, []]);
});

test('calls around an open() of a puzzle keep their order, and a rejected one changes nothing', async (t) => {
  const { embeds, state } = await site(t, element(TASK), { renders: false, reducedMotion: 'reduce' });
  await embeds.evaluate((it) => it.press(0));
  const pressed = await becomes(state, ({ playing }) => !playing);
  /** Makes the calls without waiting, and returns the title of each state, or whether the call succeeded. */
  const outcomes = (...calls) => embeds.evaluate((it, all) => {
    return Promise.all(all.map(([name, argument]) => it[name](argument).then((value) => value?.title ?? true, () => false)));
  }, calls);

  assert.deepEqual(await outcomes(['open', 'puzzle/none'], ['seek', 0], ['state']), [false, false, pressed.title]);
  assert.deepEqual(await state(), pressed);

  const [, , level, , sameLevel, , , title] = await outcomes(
    ['state'], ['open', 'puzzle/figure-8'], ['state'], ['open', 'lesson/none'], ['state'], ['open', 'lesson/cut-off-leader'], ['seek', 900], ['state'],
  );
  assert.ok(level && level !== pressed.title, level);
  assert.deepEqual([sameLevel, title, (await state()).time], [level, 'A cut-off leader', 900]);
});
