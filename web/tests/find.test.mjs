// The search for a run that breaks, in threads of the browser.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ELECTED, openPage, together, openTool } from './support/browser.mjs';

const here = together();

test('a rule is switched off, and within seconds there is a run that shows what it is there for', async (t) => {
  const watched = await openPage(here.browser, here.dist.url + ELECTED, { ready: '.stage .server' });
  t.after(() => watched.close());
  const { page } = watched;
  await openTool(page, 'Can it fail?');
  await page.getByRole('combobox', { name: 'Rule to disable' }).selectOption('commits');
  await page.locator('.found .breaks').waitFor();
  assert.match(await page.locator('.drawer footer p').textContent(), /clusters/);
  await page.getByRole('button', { name: 'Open this run' }).click();
  await page.locator('.panel.broken').waitFor();
  assert.match(await page.locator('header .badge').textContent(), /commits off/);
  // The threads load the program that the page has, and nothing else.
  const own = new URL('.', here.dist.url).href;
  const late = watched.lateRequests.map(({ url }) => url);
  assert.ok(late.every((url) => url.startsWith(own) && /\.(js|wasm)$/.test(url)), late.join('\n'));
  assert.deepEqual([watched.consoleErrors, watched.pageErrors, watched.violations], [[], [], []]);
});
