// Captures the screenshots in docs/ from dist/. `cargo xtask screenshots` runs it.

import { fileURLToPath } from 'node:url';
import { launch, openPage, serveDist, stands } from './support/browser.mjs';

/** @type {{ file: string, address: string, ready: string, steps: number }[]} */
const SHOTS = [
  { file: 'playground.png', address: '#lesson/cut-off-leader;lab', ready: '.stage .server', steps: 4 },
  { file: 'lesson.png', address: '#lesson/old-entry', ready: '.telling', steps: 2 },
];

const [browser, dist] = await Promise.all([launch(), serveDist()]);
try {
  for (const { file, address, ready, steps } of SHOTS) {
    const watched = await openPage(browser, dist.url + address, { width: 1440, height: 800, ready });
    const { page } = watched;
    for (let step = 1; step <= steps; step += 1) {
      await page.keyboard.press('n');
      await page.waitForFunction((/** @type {number} */ done) =>
        document.querySelectorAll('.steps .is-done').length === done && !document.querySelector('.is-passing'), step);
    }
    await stands(page);
    await page.screenshot({ path: fileURLToPath(new URL(`../../docs/${file}`, import.meta.url)) });
    await watched.close();
    console.log(`docs/${file}`);
  }
} finally {
  await Promise.all([browser.close(), dist.close()]);
}
