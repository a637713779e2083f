// The comparison over many runs, by mouse, by keys and by touch.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { becomes, openPage, settles, together } from './support/browser.mjs';
import { faults } from './support/faults.mjs';
import { illegibleText } from './support/legible.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

const SITES = `#scenario/${encodeURIComponent(`raft-scenario 1
profile etcd-3.6
site main S1 S2
site backup S3
rtt main backup 20ms
at 0us timeout S3
at 1s crash backup
`)}`;

async function open(t, fragment, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + fragment, options);
  t.after(() => watched.close());
  const { page } = watched;
  return { watched, page, button: (name) => page.getByRole('button', { name, exact: true }) };
}

/** Each worker imports the page's own script. Nothing else may be requested. */
async function assertClean(watched) {
  const isProgram = ({ url }) => url.startsWith(`${here.dist.url}raft-playground-`) && url.endsWith('.js');
  assert.deepEqual(watched.lateRequests.filter((request) => !isProgram(request)), []);
  assert.deepEqual([watched.consoleErrors, watched.pageErrors, watched.violations], [[], [], []]);
}

/** The table, once all trials are played. */
const results = (page) => page.locator('.trials:not(:has(progress)) table').innerText();

test('the slowest run opens by keyboard with its time, and survives a reload', SLOW, async (t) => {
  const { watched, page, button } = await open(t, `${SITES};compare;seeds.60`);
  await button('Add a difference').click();
  await page.getByRole('button', { name: /^≠ Election timeout/ }).click();
  await page.getByRole('textbox', { name: 'Election timeout' }).fill('500ms..950ms');
  await page.locator('.choosing .primary').click();
  await page.getByRole('rowheader', { name: /500ms\.\.950ms/ }).waitFor();
  const table = await results(page);
  assert.match(table, /main\s+no majority/);

  const plot = page.getByRole('slider', { name: /^Runs on the plot/ });
  await plot.press('End');
  await becomes(() => plot.getAttribute('aria-valuenow'), (rank) => rank === '60');
  const [time] = (await plot.getAttribute('aria-valuetext')).split(' with seed');
  await plot.press('Enter');
  const bracket = page.locator('.timeline').getByText(`next write after ${time}`);
  await bracket.waitFor();
  assert.deepEqual(await faults(page), []);

  await settles(page);
  await assertClean(watched);
  await page.reload();
  await bracket.waitFor();
  assert.equal(await results(page), table);
  await button('Back to your run').click();
  await bracket.waitFor({ state: 'detached' });
  assert.equal(await results(page), table);

  await page.getByText('Export', { exact: true }).click();
  const [file] = await Promise.all([page.waitForEvent('download'), button('Save the runs as CSV').click()]);
  assert.equal((await readFile(await file.path(), 'utf8')).trim().split('\n').length, 1 + 4 * 60);
});

test('a site’s card starts the trials, and Cancel ends their workers', SLOW, async (t) => {
  const { watched, page, button } = await open(t, `${SITES};seeds.10000;site.1`);
  await button('Cancel').click();
  await button('What if a site fails?').click();
  await page.getByText('Writes do not resume after “crash main”').waitFor();
  await button('Cancel').click();
  await page.getByText(/^Stopped after [\d,]+ of 30,000 runs$/).waitFor();
  await becomes(() => page.workers().length, (count) => count === 0);
  await assertClean(watched);
});

test('on a phone, a tap on the curve opens a run', async (t) => {
  const phone = { width: 390, height: 664, hasTouch: true };
  const { watched, page, button } = await open(t, `${SITES};compare;seeds.40;with.tikv-real`, phone);
  // The run plays behind the drawer, and its messages pass over the ring's labels.
  await page.keyboard.press('Home');
  await results(page);
  assert.deepEqual(await page.evaluate(illegibleText), []);
  await page.getByRole('slider', { name: /^Runs on the plot/ }).tap();
  await button('Back to your run').tap();
  await button('Back to your run').waitFor({ state: 'detached' });
  await assertClean(watched);
});

test('a step’s row opens its outage, also on a phone', SLOW, async (t) => {
  const steps = 'raft-scenario 1\nservers 3\nat 0us timeout S1\nat 1s transfer S2\nat 2s crash S1 S2\n';
  for (const size of [{}, { width: 390, height: 664 }]) {
    const { watched, page, button } = await open(t, `#scenario/${encodeURIComponent(steps)};compare;seeds.20`, size);
    await page.getByText('Writes do not resume after “crash S1; crash S2” at 2s in 20 of 20 runs').waitFor();
    await button('transfer S2 at 1s').scrollIntoViewIfNeeded();
    assert.deepEqual(await page.evaluate(illegibleText), []);
    await button('transfer S2 at 1s').click();
    await page.locator('.timeline').getByText(/next write after [\d.]+ ms/).waitFor({ state: 'attached' });
    await assertClean(watched);
  }
});

test('a text with a scaled profile is refused, also after a reload, until one click corrects it', SLOW, async (t) => {
  const text = 'raft-scenario 1\nprofile consul\nservers 3\nat 0us timeout S1\nat 5s crash S1\n';
  const { watched, page, button } = await open(t, `#scenario/${encodeURIComponent(text)};compare;seeds.20`);
  const refusal = page.getByText('Outages are not measured for this text');
  await refusal.waitFor();
  assert.deepEqual(await faults(page), []);

  await settles(page);
  await page.reload();
  await refusal.waitFor();

  await button('Use profile consul-1.20').click();
  await results(page);
  const [, seconds] = (await page.locator('.trials-answer').first().innerText()).match(/resume after ([\d.]+)\ss/);
  assert.ok(Number(seconds) > 8, seconds);
  assert.deepEqual([watched.consoleErrors, watched.pageErrors], [[], []]);
});
