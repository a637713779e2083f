// The time that the page needs for a plot of 1,000 failovers.

import { readFile } from 'node:fs/promises';

const SCENARIO = new URL('../../../crates/scenario/lessons/runs/site-failover.raft', import.meta.url);
const ROUNDS = 5;

/**
 * The milliseconds from opening a link until its plot has a curve, and until all its runs are played.
 * @param {import('playwright-core').Browser} browser
 * @param {string} url
 */
export async function plotting(browser, url) {
  const address = `${url}#scenario/${encodeURIComponent(await readFile(SCENARIO, 'utf8'))};compare;seeds.1000`;
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const page = await browser.newPage();
    const start = performance.now();
    await page.goto(address);
    await page.locator('.trials td', { hasText: /\d s$/ }).first().waitFor();
    const firstCurve = Math.round(performance.now() - start);
    await page.locator('.trials:not(:has(progress)) table').waitFor();
    rounds.push({ firstCurve, allRuns: Math.round(performance.now() - start) });
    await page.close();
  }
  return rounds;
}
