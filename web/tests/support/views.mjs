// The views of the page that `text.test.mjs` checks and `review.mjs` captures. Each stands still.

import { readFileSync } from 'node:fs';
import { missingTextsIn, openPage, resize, stands } from './browser.mjs';

/** @typedef {import('playwright-core').Page} Page */

/**
 * @typedef {object} View
 * @property {string} name
 * @property {string} address The query and the fragment.
 * @property {string} ready A selector that matches once the view is whole.
 * @property {(page: Page) => Promise<unknown>} [act] The actions that lead to it, in any language.
 * @property {string} [tab] The panel to show where panels share a place.
 */

/** A desktop, a small laptop and a phone. */
export const SIZES = [[1440, 900], [1280, 585], [390, 844]];

const TASK = readFileSync(new URL('../../../crates/scenario/lessons/tasks/minority.raft', import.meta.url), 'utf8');
const RUN = '#servers=5&seed=7&at=1s';
const PARTITION = '#lesson/cut-off-leader';
const RECOVERY = 'raft-scenario 1\nservers 3\nseed 72\nat 500ms crash S3\nat 550ms put stock 15\nat 700ms force-recovery S3 etcd\nat 1.4s\nnote Two clusters.\n';
const OVERWRITE = 'raft-scenario 1\nseed 7\nat 600ms partition S1 S2\nat 620ms put x 5\nat 630ms put user:42 alice\nat 1.2s heal\nend 1.6s\n';
const DEAF = 'raft-scenario 1\nseed 7\nat 500ms cut all->S1\nat 500ms link S2->S3 network latency 12ms\nat 600ms put x 5\nend 1s\n';
const SITES = 'raft-scenario 1\nprofile etcd-3.6\nsite virginia S1 S2\nsite ohio S3 S4\nsite oregon S5\nrtt virginia ohio 12ms\nrtt all 50ms\nat 0us timeout S3\nat 2s crash virginia\nend 3s\n';
const COMPARED = 'raft-scenario 1\nservers 3\ncompare raft pre-vote on\nat 300ms put x 1\nend 1s\n';
const LOG = '12:00:01 vault-b2 became follower in term 5\n12:00:02 vault-a1 became leader in term 5\n';

/** @param {string[]} keys */
const press = (...keys) => async (/** @type {Page} */ page) => {
  for (const key of keys) await page.keyboard.press(key);
};

/** Keys and values as people write them. The last is too long for any cell. */
const DATA = ['balance 2500', 'user:42 alice', '재고 15', 'session/7f3a9c2e alice.anderson@example.org'];

/**
 * A run of three servers with this many writes, which opens at its note.
 * @param {number} writes
 * @param {string} [settings]
 */
function scenarioWith(writes, settings = '') {
  const puts = Array.from({ length: writes }, (_, place) => `at ${400 + 4 * place}ms put ${DATA[place % DATA.length]}\n`);
  const text = `raft-scenario 1\nservers 3\nseed 7\n${settings}${puts.join('')}at 1s\nnote All writes are committed.\n`;
  return `#scenario/${encodeURIComponent(text)}`;
}

/** The same run in the lab. @param {number} writes @param {string} [settings] */
const written = (writes, settings) => `${scenarioWith(writes, settings)};lab`;

/** @param {Page} page */
async function importLog(page) {
  await page.locator('.trace form textarea').fill(LOG);
  await page.locator('.trace form button').click();
  await page.locator('.trace .counts').waitFor();
  await page.locator('.drawer > header button').last().click();
}

/** @param {Page} page */
async function openOverwrite(page) {
  await page.keyboard.press('End');
  await page.locator('.log-lane:visible .deleted').first().click();
}

/** @type {Record<string, View[]>} */
export const VIEWS = {
  'main views': [
    { name: 'first screen', address: '#start', ready: '.front:not(.is-painted)' },
    { name: 'guided question', address: '#start/2', ready: '.doors .is-open' },
    { name: 'lesson', address: '#lesson/old-entry', ready: '.telling' },
    { name: 'course', address: RUN, act: press('l'), ready: 'dialog[open]' },
    { name: 'lab', address: RUN, ready: '.stage .server' },
    { name: 'stuck cluster', address: '#BA6QX3Cviv00m5niO6JpAjs3llFW_0PBoTirnA', ready: '.repairs button' },
    { name: 'remedies', address: `#scenario/${encodeURIComponent(DEAF)}`, act: press('End'), ready: '.repairs button + button' },
    { name: 'story', address: `#scenario/${encodeURIComponent(OVERWRITE)}`, act: openOverwrite, ready: '.story-row.is-open', tab: 'why' },
    { name: 'sites', address: `#scenario/${encodeURIComponent(SITES)};site.2`, act: press('End'), ready: '.site-fault' },
    { name: 'selected leader', address: `${RUN};S1`, ready: '.peers' },
    { name: 'lesson in the lab', address: `${PARTITION};lab`, ready: '.lesson .note', tab: 'lesson' },
    { name: 'manual mode', address: '#servers=3&seed=7&manual=on', ready: '.pending' },
    { name: 'settings', address: `${RUN};settings`, ready: '.setting' },
    { name: 'scenario', address: `${RUN};text`, ready: '.cm-content' },
    { name: 'status', address: `${RUN};status`, ready: '.facts' },
    { name: 'search', address: RUN, act: press('q'), ready: '.search' },
    { name: 'log editor', address: `${RUN};edit`, ready: '.log-editor' },
    { name: 'comparison', address: '#lesson/raft-and-paxos;lab', ready: '.lesson .note' },
    { name: 'share', address: RUN, act: press('s'), ready: '.share .preview img' },
    { name: 'puzzle', address: '#puzzle/stale-read/isolate.S1,timeout.S2', ready: '.puzzle-history li' },
    { name: 'solved puzzle', address: '#puzzle/own-copy/stall.S1,crash.S3,write.S1', ready: '.puzzle-switch' },
    { name: 'task', address: `#scenario/${encodeURIComponent(TASK)}`, ready: '.task-screen .scene' },
    { name: 'exercise', address: '#own', ready: '.own-code' },
  ],
  embeds: [
    { name: 'README embed', address: `?embed&panels=cluster,logs&start=1.1s${PARTITION}`, ready: '.logs .entry' },
    { name: 'stage embed', address: `?embed&panels=stage,logs&start=1.1s${PARTITION}`, ready: '.scene' },
    { name: 'full embed', address: `?embed&panels=cluster,why,roles,logs,client,lesson,timeline&start=1.2s${PARTITION}`, ready: '.timeline' },
  ],
  'log tables': [
    { name: 'commands', address: written(2), ready: '.logs .command', tab: 'logs' },
    { name: 'long commands', address: written(4), ready: '.logs .command', tab: 'logs' },
    { name: 'commands in an embed', address: `?embed&panels=stage,logs&start=1s${scenarioWith(4)}`, ready: '.scene .is-long' },
    { name: 'commands in a lesson', address: scenarioWith(4) + encodeURIComponent('mark index\n'), ready: '.scene .is-long' },
    { name: 'terms only', address: '#lesson/figure-7;lab', ready: '.logs .is-compact', tab: 'logs' },
    { name: 'folded commands', address: written(120), ready: '.logs .is-stack', tab: 'logs' },
    {
      name: 'an opened stack', address: written(40), ready: '.logs table:not(.is-compact)', tab: 'logs',
      act: (page) => page.locator('.open-stack').first().click(),
    },
    { name: 'snapshots', address: written(5, 'raft snapshot-every 4\n'), ready: '.logs .is-snapshot', tab: 'logs' },
    { name: 'violations and conflicts', address: `#scenario/${encodeURIComponent(RECOVERY)};lab`, ready: '.entry.is-conflict', tab: 'logs' },
    { name: 'pinned values', address: written(2, 'pin matchIndex, store\n'), ready: '.logs .is-pinned', tab: 'logs' },
    { name: 'compared logs', address: `#scenario/${encodeURIComponent(COMPARED)}`, act: press('End'), ready: '.logs .command', tab: 'logs' },
    { name: 'imported names', address: `${RUN};log`, act: importLog, ready: '.logs .has-names', tab: 'logs' },
  ],
};

/**
 * Opens each view once, and calls `look` at each of its sizes.
 * @param {{ browser: import('playwright-core').Browser, dist: { url: string } }} here
 * @param {View[]} views
 * @param {string} locale
 * @param {(page: Page, name: string, size: string) => Promise<void>} look
 */
export async function visit(here, views, locale, look) {
  const options = { locale, reducedMotion: 'reduce', silence: 0 };
  const watched = await openPage(here.browser, 'about:blank', options);
  /** @type {Page} */
  const page = watched.page;
  try {
    for (const { name, address, ready, act, tab } of views) {
      // A new document, so that nothing of the view before stays open.
      await page.goto('about:blank');
      await page.setViewportSize({ width: SIZES[0][0], height: SIZES[0][1] });
      await page.goto(here.dist.url + address);
      if (act) {
        await page.locator('.stage .server').first().waitFor();
        await act(page);
      }
      await page.locator(ready).first().waitFor();
      const missing = await missingTextsIn(page);
      if (missing.length > 0) throw new Error(`${name} lacks a text after: ${missing.join('; ')}`);
      await page.mouse.move(0, 0);
      for (const [width, height] of SIZES) {
        await resize(page, width, height);
        const button = page.locator(`.tab.of-${tab}`);
        if (await button.isVisible()) await button.click();
        await stands(page);
        await look(page, name, `${width}×${height}`);
      }
    }
    const errors = [...watched.consoleErrors, ...watched.pageErrors];
    if (errors.length > 0) throw new Error(`the page reported errors: ${errors.join('; ')}`);
  } finally {
    await watched.close();
  }
}
