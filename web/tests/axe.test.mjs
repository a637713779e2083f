// What an automatic check of accessibility can find, in every state, both themes and languages.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import axe from 'axe-core';
import { becomes, drawn, inFlight, openPage, stands, together, openTool } from './support/browser.mjs';
import { breaks } from './support/broken.mjs';
import { choose, pretendOffline } from './support/lab.mjs';
import { sample } from './support/sample.mjs';

const here = together();

/** A state of the page, and how it is reached from a run that has a leader and is paused. */
const press = (...keys) => async (page) => {
  for (const key of keys) await page.keyboard.press(key);
};
const tool = (name) => (page) => page.locator(`[data-name=tool-${name}]`).click();
const openImport = (page) => choose(page, /Import logs|로그 열기/);

const STATES = {
  'at rest': press(),
  'with a leader selected': press('1'),
  'with a server down': press('2', 'c'),
  'with a message selected': async (page) => (await inFlight(page)).click({ force: true }),
  'while a partition is composed': press('p', '1'),
  'with the network divided': press('p', '1', '3', 'Enter'),
  'with a branch': press('Home', '2', 'c'),
  'with one’s own lessons': press('l'),
  'with the lessons': (page) => pretendOffline(page).then(() => press('l')(page)),
  'with the link': press('s'),
  'with the menu': (page) => page.locator('.bar .more').click(),
  'with the cluster menu': (page) => page.locator('[data-name=cluster-menu]').click(),
  'with the keys': press('?'),
  'with the settings': press('o'),
  'with the scenario': async (page) => {
    await tool('text')(page);
    await page.locator('.cm-content[aria-label]').waitFor();
  },
  'with the status': async (page) => {
    await tool('analyze')(page);
    await page.locator('.drawer [role=tab]').last().click();
  },
  'with the log editor': press('L', '1', ' ', '2', 'Enter', '2'),
  'with the search': tool('analyze'),
  'with a server frozen': press('2', 'z'),
  'with a broken property': breaks,
  'with the branches': press('b'),
  'with the log tool': openImport,
  'with a log': async (page) => {
    await openImport(page);
    await page.locator('.trace form textarea').fill('{"t":1,"node":1,"role":"leader","term":2}\n?\n{"t":9,"node":3,"role":"leader","term":2}');
    await page.locator('.trace form button').click();
    await page.locator('.trace .counts').waitFor();
  },
  'with the lines of a log': async (page) => {
    await STATES['with a log'](page);
    await page.locator('.drawer footer .primary').click();
    await page.locator('.source').first().waitFor();
  },
};
const SOME = Object.fromEntries(Object.entries(STATES).slice(0, 2));
const LESSON = { 'in a lesson': (page) => page.locator('.lesson .note').waitFor() };
const QUESTION = {
  'at a question': async (page) => {
    await page.locator('.lesson .note').waitFor();
    await press('n')(page);
    await page.locator('.answers').waitFor();
  },
};
/** By the window, and by the address of the run. */
const CASES = [
  [1366, 650, '', STATES],
  [1366, 650, 'lesson/cut-off-leader;lab', LESSON],
  [1366, 650, 'lesson/up-to-date-log;lab', QUESTION],
  [1920, 940, 'lesson/raft-and-paxos;lab', LESSON],
  [390, 844, '', SOME],
  [390, 844, 'lesson/cut-off-leader;lab', LESSON],
];

/** Opens a run in the page that is there: a window is sooner emptied than opened. Its address is new each
 * time, or nothing would open. */
async function begin(page, address, turn) {
  const open = page.locator('dialog[open], .drawer, .menu, .card-rows');
  for (let closes = 0; closes < 4 && 0 < await open.count(); closes += 1) {
    await page.keyboard.press('Escape');
    await drawn(page);
  }
  await page.evaluate((hash) => {
    document.activeElement?.blur();
    location.hash = hash;
  }, address || `#seed=1&at=${900 + turn}ms`);
  await drawn(page);
  if (address) return;
  await becomes(() => page.locator('.clock').textContent(), (clock) => clock === `0:00.${900 + turn}`);
  await page.locator('.stage .is-leader').first().waitFor();
}

/** What breaks a rule. The checker is in the page already: to send it takes longer than to run it. */
async function faults(page, rules) {
  const options = { resultTypes: ['violations'], ...rules };
  const { violations } = await page.evaluate((options) => window.axe.run(document, options), options);
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 160)} (${node.any.concat(node.all).map((one) => one.message).join('; ').slice(0, 200)})`));
}

/** Colours are the same in every language, and all but them in both themes: nothing is looked at twice. */
const ROUNDS = [
  ['en-US', [['light', { rules: { 'target-size': { enabled: true } } }], ['dark', { runOnly: ['color-contrast'] }]]],
  ['ko-KR', [['light', { rules: { 'color-contrast': { enabled: false } } }]]],
];

for (const [locale, themes] of sample(ROUNDS)) {
  test(`axe finds nothing, in ${locale}`, async (t) => {
    const watched = await openPage(here.browser, here.dist.lab, { locale, reducedMotion: 'reduce', ready: '.stage .server', silence: 0 });
    t.after(() => watched.close());
    const { page } = watched;
    await page.evaluate(axe.source);
    const found = [];
    let turn = 0;
    for (const [width, height, address, states] of CASES) {
      await page.setViewportSize({ width, height });
      for (const [state, reach] of sample(Object.entries(states), [locale, width])) {
        turn += 1;
        await begin(page, address, turn);
        await reach(page);
        for (const [colorScheme, rules] of themes) {
          await page.emulateMedia({ colorScheme });
          // What fades in has its colours once it is there.
          await stands(page);
          found.push(...(await faults(page, rules)).map((fault) => `${width} ${colorScheme} ${state}: ${fault}`));
        }
      }
    }
    assert.deepEqual([...new Set(found)], []);
    await watched.assertClean();
  });
}
