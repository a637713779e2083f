// Opening the lab and clicking in it.

import { drawn, openPage } from './browser.mjs';

/**
 * Opens the lab at a fragment, until the end of the test.
 * @param {import('node:test').TestContext} t
 * @param {{ browser: import('playwright-core').Browser, dist: { url: string } }} here
 * @param {string} fragment
 * @param {object} [options]
 */
export async function openLab(t, here, fragment, options) {
  const watched = await openPage(here.browser, `${here.dist.url}#${fragment}`, { ready: '.bar', ...options });
  t.after(() => watched.close());
  return watched.page;
}

/**
 * Clicks the first visible button with this name, and waits for the next frame.
 * @param {import('playwright-core').Page} page
 * @param {string | RegExp} name
 */
export async function click(page, name) {
  await page.getByRole('button', { name, exact: true }).filter({ visible: true }).first().click();
  await drawn(page);
}

/**
 * Chooses a command in the header's menu.
 * @param {import('playwright-core').Page} page
 * @param {string | RegExp} name
 */
export async function choose(page, name) {
  await page.locator('[data-name=main-menu]').click();
  await page.locator('dialog .choice').filter({ hasText: name }).click();
  await drawn(page);
}

/**
 * Makes the playground believe that it has no network, while its downloads still work.
 * @param {import('playwright-core').Page} page
 */
export async function pretendOffline(page) {
  await page.evaluate(() => { Object.defineProperty(window.navigator, 'onLine', { value: false, configurable: true }); });
}

/**
 * Opens the playground's own list of lessons, as Learn does without a network.
 * @param {import('playwright-core').Page} page
 */
export async function listLessons(page) {
  await pretendOffline(page);
  await page.locator('.bar').getByRole('link', { name: 'Learn' }).click();
}

/**
 * Chooses an item in the "⋯" menu of Logs or of the timeline.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 */
export async function chooseInPanel(page, name) {
  const menu = page.locator('.overflow-menu').filter({ has: page.getByText(name, { exact: true }) }).first();
  if (await menu.getAttribute('open') === null) await menu.locator('summary').click();
  await menu.getByRole('button', { name, exact: true }).click();
  await drawn(page);
}
