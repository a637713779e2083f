// The icon of the page. Only a browser with a window asks for one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, openPage, servePages, together } from '../support/browser.mjs';

const here = together();

test('the page has its icon, and one that is not there is seen', async (t) => {
  const whole = await openPage(here.browser, here.dist.lab, { ready: '.stage .server' });
  t.after(() => whole.close());
  await whole.assertClean();
  const host = await servePages({ '/': '<!doctype html><p>The browser asks for an icon by itself.' });
  t.after(() => host.close());
  const without = await openPage(here.browser, host.url);
  t.after(() => without.close());
  // A busy browser asks for the icon late.
  await becomes(() => without.consoleErrors.length, Boolean);
  await assert.rejects(() => without.assertClean(), /consoleErrors[^]*favicon\.ico/);
});
