// Prints what the page costs in a real Chromium: from navigation to the first leader, the
// time of each frame while playing, and the engine's speed in wasm beside the native one. It judges
// nothing.

import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { finding } from './support/finding.mjs';
import { following } from './support/following.mjs';
import { interactions, timeInput } from './support/interactions.mjs';
import { puzzleClicks } from './support/puzzle-clicks.mjs';
import { quantileOf, traceFrames } from './support/frames.mjs';
import { loading } from './support/loading.mjs';
import { million } from './support/million.mjs';
import { plotting } from './support/plotting.mjs';
import { searching } from './support/searching.mjs';
import { wrong } from './support/wrong.mjs';
import { DIST, launch, openPage, serveDist, servePages } from './support/browser.mjs';

const root = new URL('../../', import.meta.url);
const ROUNDS = 15;
/** Twenty-five servers, at 600 ms. */
const CROWD = '#AQfXtpeGUkEkmI0kZsicJLg';

const median = (numbers) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)];
const quantile = (numbers, share) =>
  numbers.toSorted((a, b) => a - b)[Math.min(numbers.length - 1, Math.floor(numbers.length * share))];
const round = (number, digits = 2) => Number(number.toFixed(digits));

/** When an element of this selector was first in the document, in ms since navigation. */
function watchFor(marks) {
  const seen = {};
  window.__seen = seen;
  const look = () => {
    for (const [name, selector] of Object.entries(marks)) {
      if (!(name in seen) && document.querySelector(selector)) seen[name] = performance.now();
    }
  };
  new MutationObserver(look).observe(document, {
    subtree: true,
    childList: true,
    attributes: true,
    attributeFilter: ['class', 'transform'],
  });
}

async function navigation(browser, url) {
  const marks = { moving: '[data-name=messages] > *[transform]', leader: '.stage .is-leader' };
  const rounds = [];
  for (let at = 0; at < ROUNDS; at += 1) {
    const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
    const page = await context.newPage();
    await page.addInitScript(watchFor, marks);
    await page.goto(url);
    await page.waitForFunction(() => 'leader' in window.__seen, undefined, { timeout: 30_000 });
    rounds.push(await page.evaluate(() => window.__seen));
    await context.close();
  }
  for (const name of Object.keys(marks)) {
    console.log(`navigation to ${name}: ${round(median(rounds.map((seen) => seen[name])), 0)} ms`);
  }
}

/** The whole cost of a frame while a run plays, for each build in turn. */
async function frames(browser, urls) {
  const rows = [];
  for (const [name, fragment, width, height, slower] of [
    ['5 servers', '#lab', 1366, 650, 1],
    ['25 servers', CROWD, 1366, 650, 1],
    ['phone, 5 servers', '#lab', 390, 844, 4],
    ['phone, 25 servers', CROWD, 390, 844, 4],
  ]) {
    for (const [build, url] of urls.entries()) {
      const { page, context } = await openPage(browser, url + fragment, { width, height, silence: 1_500 });
      await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: slower });
      // A link stands still until it is played.
      if (fragment !== '#lab') await page.keyboard.press(' ');
      const all = await traceFrames(page, () => page.waitForTimeout(8_000));
      await context.close();
      const medians = Object.keys(all[0]).map((part) => [part, round(quantileOf(all, part, 0.5), 1)]);
      rows.push({ name, build, ...Object.fromEntries(medians), p99: round(quantileOf(all, 'total', 0.99), 1), frames: all.length });
    }
  }
  return rows;
}

async function wasm(browser, work, ms) {
  const { page, close } = await engineIn(browser);
  const seconds = await page.evaluate(
    async ({ work, ms, rounds }) => {
      const { instance } = await WebAssembly.instantiateStreaming(fetch('parity.wasm'), {});
      const round = () => {
        const start = performance.now();
        instance.exports[work](ms);
        return (performance.now() - start) / 1_000;
      };
      // The browser compiles a module quickly first and well later: the first rounds do not count.
      for (let at = 0; at < rounds; at += 1) round();
      return Array.from({ length: rounds }, round);
    },
    { work, ms, rounds: ROUNDS },
  );
  await close();
  return median(seconds);
}

// Each jump is timed by itself; the browser's clock tells a tenth of a millisecond.
async function travel(browser, { work, place, records, seeks }) {
  const { page, close } = await engineIn(browser);
  const taken = await page.evaluate(
    async ({ place, records, seeks }) => {
      const { instance } = await WebAssembly.instantiateStreaming(fetch('parity.wasm'), {});
      const { memory, travel, seek } = instance.exports;
      const before = memory.buffer.byteLength;
      travel(place, records);
      const held = memory.buffer.byteLength - before;
      const jumps = Array.from({ length: seeks }, (_, at) => {
        const start = performance.now();
        seek(((at + 1) * 618_033) % records);
        return performance.now() - start;
      });
      return { held, jumps };
    },
    { place, records, seeks },
  );
  await close();
  return { work, ...taken };
}

async function engineIn(browser) {
  const module = new URL('target/wasm32-unknown-unknown/release/parity.wasm', root);
  const host = await servePages({
    '/': '<!doctype html><link rel="icon" href="data:,">',
    '/parity.wasm': { type: 'application/wasm', body: await readFile(module) },
  });
  const page = await browser.newPage();
  await page.goto(host.url);
  const close = async () => {
    await page.close();
    await host.close();
  };
  return { page, close };
}

async function engine(browser) {
  const program = new URL('target/release/parity', root).pathname;
  const lines = execFileSync(program, { encoding: 'utf8' }).trim().split('\n');
  for (const [place, native] of lines.map((line) => JSON.parse(line)).entries()) {
    const seconds = await wasm(browser, native.work, native.ms);
    const rate = (taken) => Math.round(native.actions / taken).toLocaleString('en');
    const faster = (taken) => Math.round(native.ms / 1_000 / taken).toLocaleString('en');
    console.log(
      `${native.work}: native ${rate(native.seconds)} actions/s (${faster(native.seconds)} × real ` +
        `time), wasm ${rate(seconds)} actions/s (${faster(seconds)} × real time), ` +
        `wasm/native ${round(seconds / native.seconds)}`,
    );
    const { held, jumps } = await travel(browser, { ...native, place });
    const mb = (bytes) => `${Math.round(bytes / 1_000_000)} MB`;
    console.log(
      `  ${native.seeks} jumps in ${native.records.toLocaleString('en')} records: native median ` +
        `${native.p50} ms, p99 ${native.p99} ms, ${mb(native.held)} held; wasm median ` +
        `${round(median(jumps), 1)} ms, p99 ${round(quantile(jumps, 0.99), 1)} ms, memory grown by ${mb(held)}`,
    );
  }
}

/** The time until a key is painted in a table of 9 logs with up to 32 entries. */
async function editing(browser, url, build) {
  const log = (row) => Array.from({ length: 32 - (row % 3) }, (_, place) => (place < 28 ? 1 + (place >> 2) : 8 + row));
  const logs = Array.from({ length: 9 }, (_, row) => `log S${row + 1} ${log(row).slice(0, row < 4 ? 28 : 32).join(' ')}`);
  const text = encodeURIComponent(['raft-scenario 1', 'servers 9', ...logs].join('\n'));
  const watched = await openPage(browser, `${url}#scenario/${text};edit.S7.30`, { ready: '.grid .is-last-safe' });
  const { page } = watched;

  const spent = [];
  for (let turn = 0; turn < 60; turn++) {
    spent.push(await timeInput(page, () => page.keyboard.press(['Delete', '9', 'ArrowLeft', 'ArrowRight'][turn % 4])));
  }
  await watched.close();
  console.log(`build ${build}, a key in the log editor: median ${round(median(spent))} ms, p99 ${round(quantile(spent, 0.99))} ms`);
}

const browser = await launch();
// Another build, to compare with: DIST=/its/folder.
const folders = [DIST, process.env.DIST].filter(Boolean);
const hosts = await Promise.all(folders.map((folder) => serveDist(folder)));
const dist = hosts.at(-1);
// `node measure.mjs loading frames` takes only these two.
const isWanted = (part) => process.argv.length === 2 || process.argv.includes(part);
try {
  if (isWanted('loading')) console.table(await loading(browser, folders));
  if (isWanted('frames')) console.table(await frames(browser, hosts.map((host) => host.url)));
  if (isWanted('interactions')) console.table(await interactions(browser, hosts.map((host) => host.url)));
  if (isWanted('plotting')) console.table(await plotting(browser, dist.url));
  if (isWanted('puzzles')) console.table(await puzzleClicks(browser, dist.url));
  if (isWanted('editing')) for (const [build, host] of hosts.entries()) await editing(browser, host.url, build);
  if (isWanted('others')) await others();
  if (isWanted('engine')) await engine(browser);
} finally {
  await browser.close();
  await Promise.all(hosts.map((host) => host.close()));
}

async function others() {
  await navigation(browser, dist.lab);
  for (const { rule, ms } of await finding(browser, dist.lab)) {
    console.log(`first run that breaks without ${rule}: ${ms} ms`);
  }
  await searching(browser, dist.url);
  const { opened, step, longest } = await million(browser, dist.lab);
  console.log(`a log of a million lines: ${opened} ms until it is shown; a step in it ${step} ms, at most ${longest} ms`);
  console.log('ms behind a log that grows by 1,000 lines a second:', await following(browser, dist.lab));
  console.table(await wrong(browser, dist.url));
}
