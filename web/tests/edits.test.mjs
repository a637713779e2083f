// Editing a message or a server in the card.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, openPage, together } from './support/browser.mjs';
import { faults } from './support/faults.mjs';
import { sample } from './support/sample.mjs';

const here = together();

async function open(t, address, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + address, { ready: '.lab-card:visible, .tab.of-why:visible', ...options });
  t.after(() => watched.close());
  return watched;
}

const STEPS = ['timeout S1', 'timeout S3', 'deliver S1->S2', 'deliver S2->S1', 'deliver S3->S2'];
const DENIED = encodeURIComponent(`raft-scenario 1\nservers 3\nmanual on\n${STEPS.map((it) => `step ${it}\n`).join('')}note S2 denies.`);

for (const [gesture, options] of sample([['click', { width: 1280, height: 585 }], ['tap', { width: 390, height: 664, hasTouch: true }]])) {
  test(`a ${gesture} forges a vote, and the violation offers a replay without it`, async (t) => {
    const watched = await open(t, `#scenario/${DENIED};step.1;lab`, options);
    const { page } = watched;
    const card = page.locator('.lab-card');
    await page.locator('[data-message="2-3-1"] .hit')[gesture]({ force: true });
    await card.getByRole('button', { name: 'Edit voteGranted: false' })[gesture]();
    await card.getByText(/If it arrived now: S3/).waitFor();
    assert.deepEqual(await faults(page), []);
    await card.getByRole('button', { name: 'Apply the edit' })[gesture]();
    await card.getByText('false → true').waitFor();

    await card.getByRole('button', { name: /^Deliver/ })[gesture]();
    if (options.hasTouch) await page.locator('.tab.of-why').tap();
    await page.getByRole('button', { name: 'Replay without the edit' })[gesture]();
    await becomes(() => page.getByText(/modified Raft/).count(), (count) => count === 0);
    await watched.assertClean();
  });
}

test('the lesson view offers a replay without the edit', async (t) => {
  const forged = encodeURIComponent('\nstep edit S2->S3 voteGranted true\nstep deliver S2->S3\nnote Two leaders.');
  const watched = await open(t, `#scenario/${DENIED}${forged};step.2`, { ready: '.telling-violation' });
  const { page } = watched;
  await page.getByRole('button', { name: 'Replay without the edit' }).click();
  await page.locator('.logs').first().waitFor();
  assert.equal(await page.getByText(/modified Raft/).count(), 0);
  await watched.assertClean();
});

test('in manual mode, the pending messages leave room for the sentence about a violation', async (t) => {
  const forged = DENIED.replace('note', encodeURIComponent('step edit S2->S3 voteGranted true\nstep deliver S2->S3\n#'));
  const { page } = await open(t, `#scenario/${forged};lab`, { ready: '.panel.pending' });
  await page.keyboard.press('End');
  const [account, sentence] = await Promise.all(['.broken .account', '.broken li.step >> nth=0'].map((it) => page.locator(it).boundingBox()));
  assert.ok(sentence.y + sentence.height <= account.y + account.height);
});

test('the keyboard edits a term, which a reload keeps and Undo takes back', async (t) => {
  const { page } = await open(t, '#servers=3&seed=7&at=1s;S2');
  const value = page.getByRole('button', { name: /^Edit currentTerm/ });
  const input = page.locator('.card-edit input:focus');
  await value.press('Enter');
  await input.press('Escape');
  await page.locator('.lab-card.is-selected:focus').waitFor();

  await value.press('Enter');
  await input.press('0');
  await page.locator('.card-edit .is-refused').getByText(/at least/).waitFor();
  await input.fill('7');
  await input.press('Enter');
  await page.getByText(/modified Raft: 1 edit/).first().waitFor();

  await page.reload();
  await value.getByText('1 → 7').waitFor();
  await page.keyboard.press('Control+z');
  await becomes(() => page.getByText(/modified Raft/).count(), (count) => count === 0);
});

test('the members are edited in their section, also in an embed', async (t) => {
  const { page } = await open(t, '?embed&panels=cluster,logs#servers=3&seed=7&at=1s', { ready: '[data-name=server-S2]' });
  await page.locator('[data-name=server-S2]').click();
  await page.locator('.card-sections').getByRole('button', { name: 'Members' }).click();
  await page.getByRole('button', { name: 'Edit members: S1 S2 S3' }).click();
  await page.locator('.card-edit input').fill('S2');
  await page.keyboard.press('Enter');
  await page.getByText(/modified Raft/).first().waitFor();
});
