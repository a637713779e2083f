// Public questions about Raft, each answered with the mouse and a note, and opened again from its link.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawn, openPage, resize, together } from './support/browser.mjs';
import { chooseInPanel } from './support/lab.mjs';
import { editorOf } from './support/editor.mjs';
import { sample } from './support/sample.mjs';

const here = together();

/** The clicks of an author in the lab, counted. */
function author(page) {
  const me = { clicks: 0 };
  const click = async (locator) => {
    me.clicks += 1;
    await locator.click();
    await drawn(page);
  };
  const button = (name, within = page) => click(within.getByRole('button', { name, exact: true }));
  const messages = (text) => page.locator('.pending li').filter({ hasText: text });
  return Object.assign(me, {
    button,
    messages,
    does: (action, text, place = 0) => button(action, messages(text).nth(place)),
    deliver: (text, place) => me.does('Deliver', text, place),
    async all(times) {
      for (let time = 0; time < times; time++) await button('Deliver all');
    },
    async elect() {
      await button('S1 election');
      await me.all(2);
    },
    async server(name, action) {
      await click(page.locator(`[data-name=server-${name}]`));
      const item = page.locator('.lab-card').getByRole('button', { name: action }).first();
      if (!await item.isVisible()) await button('More');
      await click(item);
    },
    async pin(...names) {
      await click(page.locator('.logs .overflow-menu summary'));
      for (const name of names) await button(name, page.locator('.pin-choices'));
      await click(page.locator('.logs .overflow-menu summary'));
    },
    async pinMessage(text) {
      await click(messages(text).last().locator('.which'));
      await button('Pin', messages(text).last());
    },
  });
}

/** Each question: the author's clicks, and the pinned rows and cards that answer it. */
const QUESTIONS = {
  '1: a duplicated reply advances matchIndex once': [async (me) => {
    await me.elect();
    await me.deliver('S1 → S2');
    await me.does('Duplicate', 'S2 → S1');
    await me.deliver('S2 → S1');
    await me.pinMessage('S2 → S1');
    await me.deliver('S2 → S1');
    await me.pin('matchIndex');
  }, { 'S1’s matchIndex': '– 1 0' }, /copy#1 .*matchIndex=1 delivered/],
  '2: a late, shorter AppendEntries truncates nothing': [async (me) => {
    await me.elect();
    await me.does('Duplicate', 'S1 → S2');
    await me.deliver('S1 → S2');
    await me.deliver('S2 → S1');
    await me.button('Send');
    await me.deliver('S1 → S2', 1);
    await me.pinMessage('S1 → S2');
    await me.deliver('S1 → S2');
    await me.pin('lastLogIndex');
  }, { lastLogIndex: '2 2 0' }, /prevLogIndex=0 .*entries=1 .*delivered/],
  '3: matchIndex is not the follower’s commitIndex': [async (me) => {
    await me.elect();
    await me.all(2);
    await me.pin('commitIndex', 'lastApplied', 'matchIndex');
  }, { commitIndex: '1 0 0', lastApplied: '1 0 0', 'S1’s matchIndex': '– 1 1' }],
  '4: a leader denies a vote in its own term': [async (me) => {
    await me.button('S1 election');
    await me.button('S2 election');
    for (const link of ['S1 → S3', 'S3 → S1', 'S2 → S1']) await me.deliver(link);
    await me.pinMessage('S1 → S2');
    await me.pin('votedFor');
  }, { votedFor: 'S1 S2 S1' }, /S1 → S2 .*voteGranted=false/],
  '5: votedFor stays when a candidate steps down': [async (me) => {
    await me.button('S1 election');
    await me.button('S2 election');
    for (const link of ['S1 → S3', 'S3 → S1']) await me.deliver(link);
    await me.deliver('S1 → S2', 1);
    await me.pin('currentTerm', 'votedFor');
  }, { currentTerm: '1 1 1', votedFor: 'S1 S2 S1' }],
  '6: a repeated vote request is granted again': [async (me) => {
    await me.button('S1 election');
    await me.does('Duplicate', 'S1 → S2');
    await me.deliver('S1 → S2');
    await me.does('Drop', 'S2 → S1');
    await me.deliver('S1 → S2');
    await me.pinMessage('S2 → S1');
    await me.pin('votedFor');
  }, { votedFor: 'S1 S1 –' }, /S2 → S1 #2 .*voteGranted=true/],
  '10: after a restart of all, commitIndex is 0 and the logs are whole': [async (me) => {
    await me.elect();
    await me.all(2);
    await me.button('Send');
    await me.all(2);
    for (const action of ['Crash', 'Restart']) for (const name of ['S1', 'S2', 'S3']) await me.server(name, action);
    await me.pin('commitIndex', 'lastLogIndex', 'store');
  }, { commitIndex: '0 0 0', lastLogIndex: '2 2 2', store: '– – –' }],
  '11: an old snapshot does not move the state machine back': [async (me) => {
    await me.elect();
    await me.does('Drop', 'S1 → S3');
    await me.all(2);
    await me.server('S1', 'Save a snapshot');
    while ((await me.messages('snapshot').count()) === 0) {
      await me.button((await me.messages('').count()) === 0 ? 'S1 heartbeat' : 'Deliver all');
    }
    await me.does('Duplicate', 'snapshot');
    const others = me.messages('').filter({ hasNotText: 'copy#' });
    for (const cause of [undefined, 'Send', 'S1 heartbeat']) {
      if (cause) await me.button(cause);
      while (0 < (await others.count())) await me.button('Deliver', others.first());
    }
    await me.pinMessage('copy#');
    await me.deliver('copy#');
    await me.pin('lastApplied', 'store');
  }, { lastApplied: '2 2 2', store: 'x=1 x=1 x=1' }, /lastIncludedIndex=1 .*delivered/],
};

/** The visible pinned values by variable, from the log table's columns or from the block below the note. */
function pinnedValues() {
  const text = (cell) => cell.textContent.trim();
  const block = [...document.querySelectorAll('.pinned tbody tr')].filter((row) => row.checkVisibility());
  const rows = block.length > 0 ? block.map((row) => [...row.children])
    : [...document.querySelectorAll('.logs thead .is-pinned')].map((head, place) => [
      head, ...[...document.querySelectorAll('.logs tr[data-server]')].map((row) => row.querySelectorAll('.is-pinned')[place]),
    ]);
  return Object.fromEntries(rows.map(([name, ...values]) => [text(name), values.map(text).join(' ')]));
}

/** True if nothing covers the element's last line, and no scrolling is needed to see it. */
function isOnScreen(element) {
  const { left, width, bottom } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(left + width / 2, bottom - 3));
}

for (const [question, [build, values, card]] of sample(Object.entries(QUESTIONS))) {
  test(`question ${question}`, async (t) => {
    const watched = await openPage(here.browser, `${here.dist.url}#servers=3&seed=7`, { ready: '.stage .server', reducedMotion: 'reduce', silence: 0 });
    t.after(() => watched.close());
    const { page } = watched;
    const me = author(page);
    await me.button('Manual');
    await build(me);
    await chooseInPanel(page, 'Add note');
    await page.getByRole('textbox', { name: 'Note at this moment' }).fill(question);
    await me.button('Save');
    await me.button('Share');
    const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
    t.diagnostic(`${me.clicks} clicks, ${link.split('#')[1].length} characters: ${link.split('#')[1]}`);
    assert.deepEqual([watched.consoleErrors, watched.pageErrors, watched.violations], [[], [], []]);

    const reader = await openPage(here.browser, link, { width: 390, height: 844, ready: '.lesson .note', silence: 0 });
    t.after(() => reader.close());
    for (const [width, height] of sample([[390, 844], [1440, 900]], question)) {
      await resize(reader.page, width, height);
      assert.deepEqual(await reader.page.evaluate(pinnedValues), values);
      const cards = reader.page.locator('.pin-cards li:visible');
      if (card) assert.match(await cards.innerText(), card);
      const last = reader.page.locator('.pinned tbody th:visible, .logs tbody th:visible').last();
      for (const part of [reader.page.getByText(question, { exact: true }), last, ...(await cards.all())]) {
        assert.ok(await part.evaluate(isOnScreen), `${width}: ${await part.innerText()}`);
      }
      assert.equal(await reader.page.locator('.notice').count(), 0);
    }
  });
}

test('a question of the first screen has an address, and Back leaves it', async (t) => {
  const watched = await openPage(here.browser, `${here.dist.url}#start/2`, { ready: '.doors .is-open' });
  t.after(() => watched.close());
  const { page } = watched;
  await page.getByRole('button', { name: /Why five servers/ }).click();
  await page.waitForURL(/#start\/3$/);
  await page.goBack();
  await page.getByRole('heading', { name: 'Can there be two leaders?' }).waitFor();
});

test('a scenario text that was not run and an unsaved note survive a reload', async (t) => {
  const watched = await openPage(here.browser, `${here.dist.url}#servers=3;text`, { ready: '.drawer .cm-content' });
  t.after(() => watched.close());
  const { page } = watched;
  await chooseInPanel(page, 'Add note');
  await page.locator('.note-form textarea').fill('Half a');
  await editorOf(page).fill('raft-scenario 1\nat 1s cra');
  await page.waitForFunction(() => JSON.stringify(globalThis.history.state).includes('1s cra'));
  await page.reload();
  assert.equal(await editorOf(page).text(), 'raft-scenario 1\nat 1s cra');
  assert.equal(await page.locator('.note-form textarea').inputValue(), 'Half a');
});
