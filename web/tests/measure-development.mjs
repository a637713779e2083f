// The development page beside the release page: frames while playing, and the work of the searches.
//
//   node web/tests/measure-development.mjs RELEASE-FOLDER DEVELOPMENT-FOLDER

import { launch, openPage, serveDist } from './support/browser.mjs';

const SECONDS = 4;
const ROUNDS = Number(process.env.ROUNDS ?? 3);
/** Bounds that outlast the measurement. Only the random search supports snapshots. */
const BOTH_SEARCHES = '#servers=5&seed=7&at=1s;search';
const RANDOM_SEARCH = '#servers=5&seed=7&raft.snapshot-every=8&at=1s;search';

/** Runs in the page. @param {number} seconds @returns {Promise<number>} */
function framesPerSecond(seconds) {
  return new Promise((resolve) => {
    const end = performance.now() + 1_000 * seconds;
    let frames = 0;
    const count = () => {
      frames += 1;
      if (performance.now() < end) requestAnimationFrame(count);
      else resolve(frames / seconds);
    };
    requestAnimationFrame(count);
  });
}

/**
 * Runs in the page: the growth of the number before `unit` in the search's progress, per second.
 * @param {{ unit: string, seconds: number }} options
 */
async function searchRate({ unit, seconds }) {
  /** @type {{ at: number, count: number }[]} */
  const samples = [];
  const end = performance.now() + 1_000 * seconds;
  while (performance.now() < end) {
    await new Promise((then) => setTimeout(then, 20));
    const found = new RegExp(`([\\d,]+) ${unit}`).exec(document.querySelector('.search')?.textContent ?? '');
    const count = Number(found?.[1].replaceAll(',', ''));
    if (count > (samples.at(-1)?.count ?? 0)) samples.push({ at: performance.now(), count });
  }
  const [first, last] = [samples[0], samples[samples.length - 1]];
  if (samples.length < 2) throw new Error(`the search reported no progress in ${unit}`);
  return 1_000 * (last.count - first.count) / (last.at - first.at);
}

/** @type {[string, string, (page: import('playwright-core').Page) => Promise<number>][]} */
const MEASUREMENTS = [
  ['frames per second in the lab', '#lab', (page) => page.evaluate(framesPerSecond, SECONDS)],
  ['states per second', BOTH_SEARCHES, (page) => page.evaluate(searchRate, { unit: 'states', seconds: SECONDS })],
  ['random runs per second', RANDOM_SEARCH, (page) => page.evaluate(searchRate, { unit: 'random runs', seconds: SECONDS })],
];

const browser = await launch();
const hosts = await Promise.all(process.argv.slice(2).map((folder) => serveDist(folder)));
try {
  for (const [name, address, measure] of MEASUREMENTS) {
    const results = hosts.map(() => /** @type {number[]} */ ([]));
    for (let round = 0; round < ROUNDS; round += 1) {
      for (const [place, host] of hosts.entries()) {
        const watched = await openPage(browser, host.url + address, { ready: '.stage .server' });
        results[place].push(await measure(watched.page));
        await watched.close();
      }
    }
    const [release, development] = results.map((all) => Math.round(all.sort((a, b) => a - b)[all.length >> 1]));
    console.log(`${name}: release ${release}, development ${development} (${Math.round(100 * development / release)}%)`);
  }
} finally {
  await Promise.all([browser.close(), ...hosts.map((host) => host.close())]);
}
