// The lab's default controls, its room on small screens, Back, and the scenario editor.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { becomes, drawn, resize, together } from './support/browser.mjs';
import { editorOf } from './support/editor.mjs';
import { chooseInPanel, click, openLab } from './support/lab.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();
const RUN = 'servers=5&seed=7&at=1s';
const clock = (page) => page.locator('.clock').textContent();
const down = (page) => page.locator('.stage .server.is-down').count();

test('the lab has the leader’s card, the site’s links and at most 25 other fixed controls', SLOW, async (t) => {
  const page = await openLab(t, here, RUN, { width: 1440, height: 900, ready: '.lab-card' });
  const controls = page.locator(':is(a, button, input, select, summary):not(.word, .earlier, .section, .lamp, table *, .why *, .site-links *)').filter({ visible: true });
  const names = await controls.evaluateAll((all) => all.map((it) => it.ariaLabel ?? it.textContent));
  const named = ['Crash', 'Heartbeat', 'Isolate', 'Freeze', 'Disk: fine', 'Clock: 100%', 'Members', 'More'];
  const others = names.filter((name) => !named.includes(name));
  assert.equal(names.length - others.length, named.length);
  assert.ok(others.length > 20 && others.length <= 25, others.join(', '));
  assert.doesNotMatch((await page.locator('.roles text').allTextContents()).join(), /×0/);
  await click(page, 'Crash the leader');
  assert.equal(await down(page), 1);
});

test('the lab keeps playing when it is opened from the first screen', SLOW, async (t) => {
  const page = await openLab(t, here, 'start', { ready: '.front:not(.is-painted)' });
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await page.locator('.timeline').getByRole('button', { name: 'Pause' }).waitFor();
});

test('the log table shows all five servers in a small window', async (t) => {
  const page = await openLab(t, here, RUN, { width: 720, height: 450 });
  for (const [width, height] of [[720, 450], [640, 400], [390, 664]]) {
    await resize(page, width, height);
    await page.locator('.tab.of-logs').click();
    await drawn(page);
    const [area, last] = await Promise.all(['.log-scroll', '.logs tbody'].map((it) => page.locator(it).boundingBox()));
    assert.ok(last.y + last.height <= area.y + area.height + 1, JSON.stringify([width, area, last]));
  }
});

test('Back closes the view that was opened last, and keeps the crash before it', SLOW, async (t) => {
  const page = await openLab(t, here, RUN);
  await click(page, 'Crash the leader');
  for (const [name, selector] of [['Edit logs', '.log-editor'], ['Settings', '.drawer'], ['Share', 'dialog[open]']]) {
    await (name === 'Edit logs' ? chooseInPanel : click)(page, name);
    await page.locator(selector).waitFor();
    await page.goBack();
    await page.locator(selector).waitFor({ state: 'detached' });
    assert.equal(await down(page), 1, name);
  }
  await page.goBack();
  await becomes(() => down(page), (count) => count === 0);
});

test('Escape and a click outside close the menu of Logs', async (t) => {
  const page = await openLab(t, here, RUN);
  for (const close of [() => page.keyboard.press('Escape'), () => page.locator('.roles h2').click()]) {
    await page.locator('.logs .overflow-menu summary').click();
    await page.locator('.pin-choices button').first().click();
    await drawn(page);
    assert.equal(await page.locator('.overflow-menu[open]').count(), 1);
    await close();
    await page.locator('.overflow-menu[open]').waitFor({ state: 'detached' });
  }
});

test('the run follows the scenario text, a line leads to its moment, and a lesson can be presented', SLOW, async (t) => {
  const page = await openLab(t, here, `${RUN};text`, { width: 1440, height: 900 });
  const editor = editorOf(page);
  await editor.fill('raft-scenario 1\nservers 3\nat 700ms crash S2\nnote S2 is down.\n');
  await editor.field.press('ControlOrMeta+End');
  await page.keyboard.type('at 2s restart S3');
  await becomes(() => clock(page), (it) => it === '0:02.000');
  assert.equal(await page.locator('.stage .server').count(), 3);
  assert.match(await page.locator('.mistake.is-warning').textContent(), /line 5.*no effect/);
  assert.ok(400 < (await page.locator('.scenario-field').boundingBox()).height);
  await page.locator('.cm-line', { hasText: 'crash' }).click();
  await becomes(() => clock(page), (it) => it === '0:00.700');
  await page.reload();
  assert.match(await editor.text(), /restart S3$/);
  await click(page, 'Present');
  await page.locator('.is-presented').getByText('S2 is down.').waitFor();
});

for (const when of ['before', 'during']) {
  test(`a step ${when} a slow reload keeps the scenario text`, async (t) => {
    const page = await openLab(t, here, `${RUN};text`, { width: 1440, height: 900 });
    const editor = editorOf(page);
    await editor.fill('raft-scenario 1\nservers 3 # mine');
    await becomes(() => page.locator('.stage .server').count(), (count) => count === 3);
    await becomes(() => page.evaluate(() => window.history.state?.draft ?? ''), (draft) => draft.endsWith('# mine'));

    // The step's update of the address falls due while the reload waits for the network.
    await page.route(here.dist.url, async (route) => {
      await sleep(1500);
      await route.continue();
    });
    const loaded = page.waitForEvent('load');
    await page.getByRole('button', { name: 'One step forward' }).evaluate(async (button, isBefore) => {
      if (isBefore) button.click();
      else window.setTimeout(() => button.click(), 300);
      await Promise.resolve();
      window.location.reload();
    }, when === 'before');
    await loaded;
    assert.match(await editor.text(), /# mine$/);
    assert.equal(await page.evaluate(() => window.sessionStorage.length), 0);
  });
}

test('without its download, the scenario editor is a plain field', async (t) => {
  const page = await openLab(t, here, RUN);
  await page.route(/own-editor-\w+\.js/, (route) => route.abort());
  await click(page, 'Scenario');
  await page.locator('.drawer textarea').fill('raft-scenario 1\nservers 2\n');
  await click(page, 'Run');
  await becomes(() => page.locator('.stage .server').count(), (count) => count === 2);
});
