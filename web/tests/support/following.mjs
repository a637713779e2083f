// How far the page is behind a log that grows by 1,000 lines a second.

import { openPage } from './browser.mjs';

/**
 * The median and the longest time in ms from a write until its last line is counted in the page.
 * @param {import('playwright-core').Browser} browser
 * @param {string} url
 */
export async function following(browser, url, seconds = 60) {
  const watched = await openPage(browser, `${url};log`, { ready: '.trace' });
  const { page } = watched;
  await page.evaluate(async () => {
    const folder = await window.navigator.storage.getDirectory();
    const handle = await folder.getFileHandle('live.log', { create: true });
    window.showOpenFilePicker = async () => [handle];
  });
  await page.getByRole('button', { name: 'Choose and follow…' }).click();
  const lags = await page.evaluate(async (count) => {
    const [handle] = await window.showOpenFilePicker();
    const rest = (ms) => new Promise((then) => { setTimeout(then, ms); });
    const shown = () => Number(/of ([\d,]+) lines/.exec(document.querySelector('.trace').textContent)?.[1].replaceAll(',', '') ?? 0);
    const [all, begin] = [[], performance.now()];
    for (let second = 1; second <= count; second += 1) {
      const line = (n) => `{"t":${n},"node":${(n % 5) + 1},"role":"${n % 5 === second % 5 ? 'leader' : 'follower'}","term":${second}}\n`;
      const file = await handle.createWritable({ keepExistingData: true });
      await file.seek((await handle.getFile()).size);
      await file.write(Array.from({ length: 1_000 }, (_, n) => line(1_000 * second + n)).join(''));
      await file.close();
      all.push((async (written) => {
        while (shown() < 1_000 * second) await rest(20);
        return Math.round(performance.now() - written);
      })(performance.now()));
      await rest(begin + 1_000 * second - performance.now());
    }
    return (await Promise.all(all)).sort((a, b) => a - b);
  }, seconds);
  await watched.close();
  return { median: lags[Math.floor(seconds / 2)], longest: lags.at(-1) };
}
