// The log editor, and public questions that are asked with a table of logs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawn, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { sample } from './support/sample.mjs';

const here = together();

const open = (t, fragment, options) => openLab(t, here, fragment, options);

async function paste(page, table) {
  await click(page, 'Paste');
  await page.locator('.pasted textarea').fill(table);
  await click(page, 'Read the table');
}

const cell = (page, server, index) => page.locator('.grid tbody tr').nth(server - 1).locator('.entry').nth(index - 1);

async function deliver(page, times) {
  for (let time = 0; time < times; time++) await click(page, 'Deliver all');
}

/** Starts the table's run, in which S1 wins an election. */
async function elect(page) {
  await click(page, 'New run with these logs');
  await click(page, 'S1 election');
  await deliver(page, 2);
}

/** Each question: the start, the author's actions, and the texts that answer it. */
const QUESTIONS = {
  '7: a table that cannot occur within term 3': ['servers=3', (page) => paste(page, 'S1: 1 2 2\nS2: 1 3\nS3: 1 2 2'), [/only with a leader after term 3/]],
  '8: A X C beside A B C': ['servers=3', (page) => paste(page, 'leader 1 1 3\nfollower 1 2 3\nother 1'), [/cannot occur.*Log Matching/]],
  '9: no commit without a no-op': ['servers=3&manual=on&raft.leader-noop=off', async (page) => {
    await paste(page, 'S1 1\nS2 1\nS3 1');
    await elect(page);
    await deliver(page, 1);
    await page.locator('.pending li').filter({ hasText: 'S2 → S1' }).locator('.which').click();
  }, [/log\[N\]\.term = currentTerm:no, 1 < 2/]],
  '12: fast backtracking': ['servers=3&manual=on&raft.fast-backtracking=on', async (page) => {
    await paste(page, 'S1 4 6 6 6\nS2 4 5 5\nS3 4');
    await elect(page);
    await deliver(page, 1);
    await page.locator('.pending li').filter({ hasText: 'S2 → S1' }).locator('.which').click();
  }, [/conflictIndex=4/]],
  'of the quiz: each follower beside the leader': ['servers=3', async (page) => {
    await paste(page, 'leader for term 7: 1 1 3 3 3 5\n(a) 1 1 2 2 3\n(c) 1 1 6 6 6 6 6');
    await page.getByLabel('Note for the link').fill('Which follower can occur?');
  }, [/Which follower can occur\?/, /\(c\)/, /S2 cannot occur beside the leader/, /S3 alone can occur/]],
  'about two servers that stay down': ['servers=3', async (page) => {
    await paste(page, 'S1: 1\nS2: 1\nS3: -\nS4: -\nS5: -');
    for (const server of [2, 5]) {
      await cell(page, server, 1).click();
      await click(page, 'Stays down');
    }
    await cell(page, 1, 1).click();
    await page.getByLabel('Command of entry 1').fill('x = 3');
    await page.keyboard.press('Enter');
  }, [/x=3/, /entry 1, from term 1, cannot be lost/, /These servers stay down.*S2, S5/]],
  '13: who can be elected in Figure 7': ['servers=3', async (page) => {
    await page.getByLabel('Examples').selectOption({ label: 'Figure 7' });
    await cell(page, 2, 9).click();
  }, [/S2 can be elected/, /cannot be lost/]],
};

for (const [question, [start, acts, answers]] of sample(Object.entries(QUESTIONS))) {
  test(`a link answers question ${question}`, async (t) => {
    const page = await open(t, `${start};edit`);
    await acts(page);
    await click(page, 'Share');
    const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue();
    t.diagnostic(`${link.split('#')[1].length} characters after #`);
    for (const viewport of sample([{ width: 1440, height: 900 }, { width: 390, height: 844 }], question)) {
      const reader = await open(t, link.split('#')[1], viewport);
      for (const answer of answers) await reader.getByText(answer).filter({ visible: true }).first().waitFor({ timeout: 5_000 });
      assert.equal(await reader.locator('.notice').count(), 0);
    }
  });
}

test('a table is typed with the keyboard or the keypad, and its loss is played', async (t) => {
  for (const viewport of [{ width: 1440, height: 900 }, { width: 390, height: 844 }]) {
    const page = await open(t, 'servers=3;edit', viewport);
    if (viewport.width < 400) for (const name of ['1', 'Next', '2']) await click(page, name);
    else await page.keyboard.type('1 2');
    await page.getByText('These logs can occur.').waitFor();
    assert.deepEqual(await page.locator('.grid .entry:not(.is-empty)').allTextContents(), ['1', '2']);
    await click(page, 'Play it');
    await page.getByText('Entry 2 can be lost').filter({ visible: true }).first().waitFor();
  }
});

test('an ambiguous table is not guessed', async (t) => {
  const page = await open(t, 'servers=3;edit');
  await paste(page, '1 2 3\n1 1\n1');
  await page.locator('.readings button').last().click();
  await drawn(page);
  assert.equal(await page.locator('.grid tbody tr').count(), 2);
});

test('a reload right after typing keeps the table', async (t) => {
  const page = await open(t, 'servers=3;edit');
  await page.keyboard.type('1 1 2 3');
  await page.reload();
  await page.locator('.grid').waitFor();
  assert.deepEqual(await page.locator('.grid .entry:not(.is-empty)').allTextContents(), ['1', '1', '2', '3']);
});

test('a reload keeps a pasted text that is not read yet', async (t) => {
  const page = await open(t, 'servers=3;edit');
  await paste(page, 'S1: 1 x\nS2: 1');
  await page.reload();
  assert.equal(await page.locator('.pasted textarea').inputValue(), 'S1: 1 x\nS2: 1');
});
