// The sentence about the cluster, its buttons, the Legend and the code block of Share.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, drawn, openPage, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();
const sentence = (page) => page.locator('.health-main').textContent();

/** Opens five servers with the leader S1, and pauses at the end of these lines. */
async function open(t, lines, options) {
  const text = `raft-scenario 1\nservers 5\nat 0us timeout S1\n${lines.join('\n')}\n`;
  const page = await openLab(t, here, `scenario/${encodeURIComponent(text)}`, { ready: '.health', reducedMotion: 'reduce', ...options });
  const pause = page.locator('.timeline').getByRole('button', { name: 'Pause' });
  if (await pause.count()) await pause.click();
  await page.keyboard.press('End');
  return page;
}

const LOST_QUORUM = ['at 300ms crash S1', 'at 300ms crash S2', 'at 300ms crash S3', 'end 400ms'];

test('a lost quorum is said at every size, and its repair moves nothing', async (t) => {
  for (const [width, height] of sample([[1440, 900], [1280, 585], [390, 844]])) {
    const page = await open(t, LOST_QUORUM, { width, height });
    await becomes(() => page.locator('.health-other').textContent(), (it) => it.includes('No write commits.'));
    assert.equal(await sentence(page), 'No quorum: 2 of 5 servers are up, and 3 are needed.');
    const places = () => Promise.all(['.stage', '.panel.why'].map((it) => page.locator(it).boundingBox()));
    const before = await places();
    await click(page, 'Restart S1');
    assert.match(await sentence(page), /^No server leads/);
    assert.match(await page.locator('.health [aria-live]').textContent(), /^No server leads.*No write commits for now/);
    assert.deepEqual(await places(), before);
    await page.keyboard.press('u');
    await becomes(() => sentence(page), (it) => it.startsWith('No quorum'));
  }
});

test('a forced recovery opens from the sentence, and leaves two clusters with their own majorities', async (t) => {
  const page = await open(t, LOST_QUORUM, { width: 1440, height: 900 });
  await page.getByRole('button', { name: 'Forced recovery…' }).press('Enter');
  await page.locator('.menu').waitFor();
  await page.keyboard.press('Escape');
  await becomes(() => page.evaluate(() => document.activeElement.classList[0]), (it) => it === 'health');
  await click(page, 'More faults and members');
  await page.locator('.card-rows').getByRole('button', { name: 'Forced recovery…' }).click();
  await click(page, 'etcd');
  assert.equal(await sentence(page), 'The forced recovery has left separate clusters.');
  assert.match(await page.locator('.majority').textContent(), /3 of 5 \| S5 · majority: 1 of 1/);
  assert.equal(await page.locator('.cluster-border').count(), 1);
  assert.doesNotMatch(await page.locator('.tracks').innerHTML(), /S5 crashes/);
});

test('an unstable cluster names its cause, and its remedy is one change', async (t) => {
  const page = await open(t, ['at 500ms cut all->S5', 'end 3s']);
  const forecast = () => page.locator('.health-other').textContent();
  const unstable = await becomes(forecast, (it) => /Unstable: leaders keep changing.*S5 keeps starting elections/.test(it));
  await click(page, 'Enable pre-vote');
  assert.match(await page.locator('.health').textContent(), /writes can commit/i);
  await click(page, 'Undo');
  assert.equal(await forecast(), unstable);
});

test('a button under the pointer is disabled, not replaced', async (t) => {
  const page = await open(t, [...LOST_QUORUM.slice(0, 3), 'at 350ms restart S1', 'end 400ms'], { width: 1440, height: 900 });
  while (!(await sentence(page)).startsWith('No quorum')) {
    await page.keyboard.press('ArrowLeft');
    await drawn(page);
  }
  await page.getByRole('button', { name: 'Story', exact: true }).click();
  const restart = page.locator('.repairs button').first();
  await restart.hover();
  await page.keyboard.press('End');
  await becomes(() => restart.getAttribute('aria-disabled'), (it) => it === 'true');
  assert.equal(await restart.textContent(), 'Restart S1');
  await page.mouse.move(0, 0);
  await becomes(() => restart.textContent(), (it) => it === 'Play the election');
});

test('a pending write explains itself, and Share copies that moment as a code block', async (t) => {
  const page = await open(t, ['at 300ms partition S1 S2', 'at 310ms put x 5', 'end 400ms'], { permissions: ['clipboard-read', 'clipboard-write'] });
  await page.locator('.requests').getByText('on 2 of 5 servers, needs 3').waitFor();
  await page.locator('.cluster-menu').click();
  await page.locator('.legend-menu summary').press('Enter');
  await page.getByText('vote granted').waitFor();
  await page.keyboard.press('Escape');
  await page.getByText('vote granted').waitFor({ state: 'hidden' });
  await click(page, 'Share');
  await page.getByRole('radio', { name: 'Documentation site' }).check();
  await click(page, 'Copy code');
  await page.getByRole('button', { name: 'Copied' }).waitFor();
  assert.match(await page.evaluate(() => window.navigator.clipboard.readText()), /^```raft\n# embed: panels=cluster,logs from=250ms end=400ms\nraft-scenario 1\n[^]*put x 5\n[^]*```$/);
});

test('an embed says the same, and replaces a sentence once it is false', async (t) => {
  const watched = await openPage(here.browser, `${here.dist.url}?embed&panels=stage&start=1ms&speed=1/4#servers=3&seed=7`);
  t.after(() => watched.close());
  await watched.page.locator('h2', { hasText: 'No server leads' }).waitFor();
  await watched.page.locator('.scrub').getByRole('button', { name: 'Play' }).click();
  await watched.page.locator('h2:not(.is-outdated)', { hasText: 'leads term' }).waitFor();
});

test('in every mode the right column starts at the top, and the cluster with its pending messages has the whole height', SLOW, async (t) => {
  for (const [width, height] of sample([[1280, 585], [1440, 900], [1920, 1080]])) {
    for (const mode of ['&manual=on', '&manual=on;settings', ';settings', ';text']) {
      const page = await openLab(t, here, `servers=3&seed=7${mode}`, { width, height, ready: '.talk > :is(.drawer, .pending) >> visible=true' });
      const [first, cluster, panels] = await Promise.all(['.talk > :visible >> nth=0', '.cluster', '.panels'].map((it) => page.locator(it).boundingBox()));
      const pending = await page.locator('.panels > .pending')
        .evaluateAll(([it]) => (it ? it.offsetHeight + parseFloat(window.getComputedStyle(it).marginBottom) : 0));
      assert.ok(first.y === cluster.y && panels.height - cluster.height - pending < 12, `${mode} at ${width}`);
      await page.close();
    }
  }
});
