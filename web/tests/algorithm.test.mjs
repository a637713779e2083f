// The algorithm in Why: its lines are handles, by mouse, by keyboard and on a phone.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, openPage, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { LOCALES } from './support/languages.mjs';
import { illegibleText } from './support/legible.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

const REPAIR = `scenario/${encodeURIComponent(`raft-scenario 1
servers 5
raft batch 2
at 10ms timeout S1
at 300ms put x 1
at 400ms isolate S1
at 420ms put x 8 to S1
at 430ms put x 9 to S1
at 440ms timeout S2
at 800ms put x 2
at 900ms put x 3
at 1.2s heal
`)}`;
const PHONE = { width: 390, height: 664, hasTouch: true, isMobile: true };

const line = (page, id) => page.locator(`[data-line$=".${id}"] > button`);
const pointed = (page) => page.locator('.logs .is-pointed').evaluateAll((cells) => cells.map((it) => `S${it.parentElement.dataset.server}:${it.dataset.index}`).join(' '));

for (const [name, options, press] of sample([['mouse', {}, (it) => it.click()], ['keyboard', {}, (it) => it.press('Enter')], ['touch', PHONE, (it) => it.tap()]])) {
  test(`a line is run to, struck out and restored by ${name}`, async (t) => {
    const page = await openLab(t, here, `${REPAIR};why`, options);
    const button = (label) => page.getByRole('button', { name: label, exact: true });
    await press(button('Algorithm'));
    await page.getByLabel('Other handlers').selectOption('append-entries');
    await press(line(page, 'conflict'));
    await press(button('Run to this line'));
    await page.getByText('min(5, 4) = 4').waitFor();
    await page.mouse.move(0, 0);
    await becomes(() => pointed(page), (cells) => cells === 'S1:3');
    if (options === PHONE) await press(page.locator('.tab.of-logs'));
    await page.locator('.logs .is-pointed').waitFor();
    if (options === PHONE) await press(page.locator('.tab.of-why'));

    await press(button('Strike out'));
    await line(page, 'conflict-off').waitFor();
    await page.reload();
    await press(button('Restore'));
    await line(page, 'conflict-off').waitFor({ state: 'detached' });
    await press(page.getByRole('button', { name: /^Undo/ }));
    await line(page, 'conflict-off').waitFor();
  });
}

test('the pointer marks an arrow, and a search can be stopped', async (t) => {
  const page = await openLab(t, here, 'servers=5&seed=7&at=400ms');
  await click(page, /won term 1/);
  await click(page, 'Show the algorithm');
  await line(page, 'lead').hover();
  await page.locator('.roles .edge[aria-label*="Candidate → Leader"] [stroke-width="9"]').waitFor({ state: 'attached' });

  const clock = await page.locator('.clock').textContent();
  await line(page, 'newer').click();
  await click(page, 'Run to this line');
  await page.getByRole('button', { name: 'Stop searching' }).dispatchEvent('click');
  await page.getByRole('button', { name: 'Run to this line' }).waitFor();
  assert.equal(await page.locator('.clock').textContent(), clock);
});

test('a line that can be struck out is marked, and then offers its counterexample', async (t) => {
  const page = await openLab(t, here, 'servers=5&seed=7&at=400ms;algorithm.request-vote', { ready: '.handler' });
  const marked = await page.locator('.handler li.can-be-struck').evaluateAll((lines) => lines.map((it) => it.dataset.line.split('.')[1]));
  assert.deepEqual(marked, ['adopt', 'revert', 'stale', 'voted', 'older', 'shorter', 'grant']);

  await line(page, 'voted').click();
  await click(page, 'Strike out');
  await click(page, 'See the counterexample');
  await page.locator('.bar .title', { hasText: 'votes again for another candidate' }).waitFor();
});

test('a line leads back to the last time that it ran', async (t) => {
  const page = await openLab(t, here, 'servers=5&seed=7&at=2s;algorithm.vote-reply.lead', { ready: '.handler-actions' });
  await click(page, 'Last time it ran');
  await page.locator('.has-values [data-line="vote-reply.lead"].is-ran').waitFor();
  assert.match(await page.locator('.clock').textContent(), /^0:00/);
});

test('an embed opens at its line, and is legible in each language', SLOW, async (t) => {
  for (const locale of Object.values(LOCALES)) {
    const address = `${here.dist.url}?embed&readonly&panels=algorithm,logs&line=append-entries.conflict#${REPAIR}`;
    const watched = await openPage(here.browser, address, { width: 390, height: 1100, locale, ready: '.has-values .is-lit.is-yes' });
    t.after(() => watched.close());
    assert.equal(await pointed(watched.page), 'S1:3');
    assert.equal(await watched.page.locator('.handler-actions > button').count(), 2);
    assert.deepEqual(await watched.page.evaluate(illegibleText), []);
    await watched.assertClean();
  }
});
