// The findings of axe in a page.

import axe from 'axe-core';
import { stands } from './browser.mjs';

/** @param {import('playwright-core').Page} page */
export async function faults(page) {
  await page.evaluate(axe.source);
  await stands(page);
  const { violations } = await page.evaluate(() => window.axe.run(document, { resultTypes: ['violations'] }));
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 200)}`));
}
