// The Content Security Policies in the manual, applied as they are printed.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { becomes, serveDist, together } from './support/browser.mjs';

const here = together();
const PICTURE = '<svg class="raft-figure" height="300"><style>circle{fill:rgb(1,2,3)}</style><circle r="9"/></svg>';

async function policyIn(document) {
  const text = await readFile(new URL(`../../docs/${document}`, import.meta.url), 'utf8');
  const policies = [...text.matchAll(/^Content-Security-Policy: (.*)$/gm)];
  assert.equal(policies.length, 1);
  return policies[0][1];
}

/** A page whose site sends this policy with every response, and has a `book.html` with one figure. */
async function openSite(t, site, policy, player = site) {
  const context = await here.browser.newContext({ viewport: { width: 1280, height: 800 }, locale: 'en-US' });
  t.after(() => context.close());
  const body = `<!doctype html><html lang="en"><title>Book</title><script defer src="${player}embed.js"></script>
    <raft-playground load="click" src="run.raft">${PICTURE}</raft-playground>`;
  const files = { 'book.html': { contentType: 'text/html', body }, 'run.raft': { body: 'raft-scenario 1\nservers 3\n' } };
  await context.route(`${site}**`, async (route) => {
    const file = files[route.request().url().slice(site.length)];
    const response = file ? undefined : await route.fetch();
    await route.fulfill({ ...file, response, headers: { ...response?.headers(), 'content-security-policy': policy } });
  });
  return context.newPage();
}

async function playFigure(page, site) {
  await page.goto(`${site}book.html`);
  assert.equal(await page.locator('circle').evaluate((it) => getComputedStyle(it).fill), 'rgb(1, 2, 3)');
  await page.getByRole('button', { name: 'Play' }).click();
  await becomes(() => page.locator('raft-playground').evaluate((it) => it.state()), (state) => state.playing);
}

test('under the policy for a host, a figure plays, a search runs and a PNG is drawn', async (t) => {
  const page = await openSite(t, here.dist.url, await policyIn('hosting.md'));
  await playFigure(page, here.dist.url);
  await page.goto(`${here.dist.url}#scenario/${encodeURIComponent('raft-scenario 1\nservers 3\nmanual on\nrules off keeps-vote')}`);
  await page.getByRole('button', { name: 'Analyze' }).click();
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('button', { name: 'Play it' }).waitFor();
  await page.getByRole('button', { name: 'Share' }).first().click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download PNG' }).click();
  assert.match((await download).suggestedFilename(), /\.png$/);
});

test('under the policy for a host, an exercise runs', async (t) => {
  const page = await openSite(t, here.dist.url, await policyIn('hosting.md'));
  await page.goto(`${here.dist.url}#own`);
  await page.getByRole('button', { name: 'Now break it' }).click();
  await page.getByText('the reply differs from').first().waitFor();
  assert.ok(await page.locator('.cm-editor').isVisible());
});

test('under the policy for a site, a figure plays from another host', async (t) => {
  const site = await serveDist();
  t.after(() => site.close());
  const policy = (await policyIn('embed-reference.md')).replaceAll('https://YOUR-HOST', new URL(here.dist.url).origin);
  await playFigure(await openSite(t, site.url, policy, here.dist.url), site.url);
});
