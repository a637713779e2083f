// How soon the page shows something, moves, and is there, on slower networks and processors.

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { DIST, servePages } from './server.mjs';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const TYPES = { html: 'text/html; charset=utf-8', js: 'text/javascript', css: 'text/css', wasm: 'application/wasm', txt: 'text/plain', json: 'application/json' };

/** Bits per second, the time of a round trip in ms, and how many times slower the processor is. The default is the first screen. */
const READERS = [
  { name: '1.6 Mbit/s, 150 ms', bits: 1.6e6, latency: 150, slower: 1 },
  { name: '1.6 Mbit/s, 150 ms, processor four times slower', bits: 1.6e6, latency: 150, slower: 4 },
  { name: '1.6 Mbit/s, 150 ms, share link', bits: 1.6e6, latency: 150, slower: 1, fragment: '#AQa4MtqcjSf-s38UTF-XFHmluWmT3z3PJIQ8' },
  { name: '9 Mbit/s, 60 ms', bits: 9e6, latency: 60, slower: 1 },
  { name: 'no limit', bits: -8, latency: 0, slower: 1 },
];

/** The files of a build, compressed as GitHub Pages does it. */
async function compressed(folder) {
  const pages = {};
  for (const name of await readdir(folder)) {
    const type = TYPES[name.split('.').pop()];
    const body = gzipSync(await readFile(join(folder, name)));
    if (type) pages[`/${name}`] = { type, body, headers: { 'content-encoding': 'gzip', 'cache-control': 'max-age=600' } };
  }
  return servePages({ ...pages, '/': pages['/index.html'] });
}

/** When the first paint was, when something first moved, and when the program was there and hears a press. */
function watch() {
  const look = () => {
    const moves = document.querySelector('.is-painted, .seats')?.getAnimations({ subtree: true })[0]?.startTime;
    if (moves) window.movedAt ??= moves;
    if (document.querySelector('.front:not(.is-painted), [data-name=messages] > *')) {
      window.readyAt ??= performance.now();
      window.movedAt ??= window.readyAt;
    } else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

async function load(browser, url, { bits, latency, slower, fragment = '' }) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 650 }, serviceWorkers: 'block' });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send('Network.enable');
  const bytes = bits / 8;
  await session.send('Network.emulateNetworkConditions', {
    offline: false, latency, downloadThroughput: bytes, uploadThroughput: bytes,
  });
  await session.send('Emulation.setCPUThrottlingRate', { rate: slower });
  await page.addInitScript(watch);
  await page.goto(url + fragment);
  await page.waitForFunction(() => window.readyAt, undefined, { timeout: 60_000 });
  const times = await page.evaluate(() => {
    const [paint] = performance.getEntriesByName('first-contentful-paint');
    const shifts = new window.PerformanceObserver(() => {});
    shifts.observe({ type: 'layout-shift', buffered: true });
    // An animation may begin before anybody can see it.
    const moves = Math.max(paint.startTime, window.movedAt);
    return [paint.startTime, moves, window.readyAt, shifts.takeRecords().reduce((sum, it) => sum + it.value, 0)];
  });
  await context.close();
  return times;
}

/**
 * Medians in ms for each kind of reader. The builds are loaded in turn.
 * @param {import('playwright-core').Browser} browser
 * @param {string[]} folders
 */
export async function loading(browser, folders = [DIST]) {
  const hosts = await Promise.all(folders.map(compressed));
  const rows = [];
  for (const reader of READERS) {
    const rounds = hosts.map(() => []);
    for (let round = 0; round < ROUNDS; round += 1) {
      for (const [build, host] of hosts.entries()) rounds[build].push(await load(browser, host.url, reader));
    }
    for (const [build, all] of rounds.entries()) {
      const median = (at) => Math.round(all.map((times) => times[at]).sort((a, b) => a - b)[Math.floor(ROUNDS / 2)]);
      const shift = Math.max(...all.map((times) => times[3]));
      rows.push({ name: reader.name, build, paint: median(0), moves: median(1), ready: median(2), shift });
    }
  }
  await Promise.all(hosts.map((host) => host.close()));
  return rows;
}
