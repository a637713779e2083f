// The time from a key or a pointer's move until the page has painted its answer.

import { openPage, passes } from './browser.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {{ width: number, height: number, slower: number }} Device */
/** @typedef {Record<string, number[]>} Times */

/** @type {Record<string, Device>} */
const DEVICES = { desktop: { width: 1440, height: 900, slower: 1 }, phone: { width: 390, height: 844, slower: 4 } };
/** @type {Record<string, string>} */
const CLUSTERS = { healthy: '', troubled: 'at 1s set network loss 30%\nat 1s cut all->leader\nat 1s crash S2\n' };
const ROUNDS = Number(process.env.ROUNDS ?? 5);
/** The pause after an input, in which the page finishes what it has put off. */
const PAUSE_MS = 100;

/** Resolves with the milliseconds from the next input to the end of the frame that shows its render. Runs in the page. */
function watchNextInput() {
  const { requestAnimationFrame: request, setTimeout: later, clearTimeout: cancel } = window;
  // The page requests a frame at the end of its render. Later timers belong to the work that it has put off.
  let isRendered = false;
  window.requestAnimationFrame = (then) => request((now) => {
    isRendered = true;
    then(now);
  });

  // After 16 ms Yew goes on from a timer, and a frame before that shows only part of the render.
  const continuations = new Set();
  const countingTimers = {
    setTimeout(/** @type {() => void} */ then, ms = 0) {
      const id = later(() => {
        continuations.delete(id);
        then();
      }, ms);
      if (ms === 0 && !isRendered) continuations.add(id);
      return id;
    },
    clearTimeout(/** @type {number} */ id) {
      continuations.delete(id);
      cancel(id);
    },
  };

  const painted = new Promise((resolve, reject) => {
    later(() => reject(new Error('the input changed nothing')), 10_000);
    const inputs = new window.AbortController();
    const onInput = (/** @type {Event} */ event) => {
      inputs.abort();
      isRendered = false;
      Object.assign(window, countingTimers);

      // An urgent task that is posted during a frame runs right after its paint.
      const finish = () => resolve(performance.now() - event.timeStamp);
      const onFrame = () => {
        if (continuations.size > 0) request(onFrame);
        else /** @type {any} */ (window).scheduler.postTask(finish, { priority: 'user-blocking' });
      };
      const changes = new window.MutationObserver(() => {
        changes.disconnect();
        request(onFrame);
      });
      changes.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
    };
    for (const type of ['keydown', 'click', 'pointermove']) window.addEventListener(type, onInput, { capture: true, signal: inputs.signal });
  });
  return { painted: painted.finally(() => Object.assign(window, { requestAnimationFrame: request, setTimeout: later, clearTimeout: cancel })) };
}

/**
 * The milliseconds until the answer to one input is painted.
 * @param {Page} page
 * @param {() => Promise<unknown>} input
 * @returns {Promise<number>}
 */
export async function timeInput(page, input) {
  const watch = await page.evaluateHandle(watchNextInput);
  await input();
  const time = await watch.evaluate(({ painted }) => painted);
  await passes(page, PAUSE_MS);
  return Number(time);
}

/**
 * Performs each interaction, and adds its times.
 * @param {Page} page
 * @param {Times} times
 */
async function playRound(page, times) {
  const time = async (/** @type {string} */ name, /** @type {() => Promise<unknown>} */ input) => {
    (times[name] ??= []).push(await timeInput(page, input));
  };
  const key = (/** @type {string} */ name) => () => page.keyboard.press(name);

  await time('select', key('4'));
  await time('crash', key('c'));
  await time('restart', key('r'));
  await time('undo', key('u'));
  await page.keyboard.press('r');
  await page.keyboard.press('Escape');
  for (let count = 0; count < 5; count += 1) await time('step', key('ArrowRight'));

  await page.locator('.write:visible').first().hover();
  await page.mouse.down();
  await time('write', () => page.mouse.up());

  const tracks = await page.locator('.tracks').boundingBox();
  if (!tracks) throw new Error('the timeline is not shown');
  const moveTo = (/** @type {number} */ share) => () => page.mouse.move(tracks.x + tracks.width * share, tracks.y + tracks.height / 2);
  await moveTo(0.3)();
  await page.mouse.down();
  await passes(page, PAUSE_MS);
  for (const share of [0.4, 0.5]) await time('drag', moveTo(share));
  await page.mouse.up();
  await page.keyboard.press('End');
  await passes(page, PAUSE_MS);
}

/**
 * Opens a paused run whose logs have a few entries.
 * @param {import('playwright-core').Browser} browser
 * @param {string} url
 * @param {Device} device
 * @param {number} servers
 * @param {string} faults
 */
export async function openRun(browser, url, { width, height, slower }, servers, faults) {
  const text = `raft-scenario 1\nservers ${servers}\nat 0us timeout S1\nat 300ms put x 1\nat 600ms put y 2\n${faults}end 2s\n`;
  const watched = await openPage(browser, `${url}#scenario/${encodeURIComponent(text)}`, { width, height, silence: 1_000 });
  await watched.page.keyboard.press('End');
  await (await watched.context.newCDPSession(watched.page)).send('Emulation.setCPUThrottlingRate', { rate: slower });
  return watched;
}

/** @param {number[]} times */
const median = (times) => Number(times.toSorted((a, b) => a - b)[times.length >> 1].toFixed(1));

/**
 * The median milliseconds of each interaction, for each device, cluster and build. The builds take turns.
 * @param {import('playwright-core').Browser} browser
 * @param {string[]} urls
 */
export async function interactions(browser, urls) {
  const rows = [];
  for (const [device, screen] of Object.entries(DEVICES)) {
    for (const [cluster, faults] of Object.entries(CLUSTERS)) {
      for (const servers of [5, 25]) {
        if (!`${device} ${cluster} ${servers}`.match(process.env.ONLY ?? '')) continue;

        const builds = [];
        for (const url of urls) builds.push({ watched: await openRun(browser, url, screen, servers, faults), times: /** @type {Times} */ ({}) });
        for (let round = 0; round < ROUNDS; round += 1) {
          for (const { watched, times } of builds) await playRound(watched.page, times);
        }

        for (const [build, { watched, times }] of builds.entries()) {
          await watched.close();
          rows.push({ device, cluster, servers, build, ...Object.fromEntries(Object.entries(times).map(([name, all]) => [name, median(all)])) });
        }
      }
    }
  }
  return rows;
}
