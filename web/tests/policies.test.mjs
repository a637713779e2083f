// The Content Security Policies in the manual, applied as they are printed.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { becomes, serveDist, servePages, together } from './support/browser.mjs';

const here = together();
const PICTURE = '<svg class="raft-figure" height="300"><style>circle{fill:rgb(1,2,3)}</style><circle r="9"/></svg>';

async function policyIn(document) {
  const text = await readFile(new URL(`../../docs/${document}`, import.meta.url), 'utf8');
  const policies = [...text.matchAll(/^Content-Security-Policy: (.*)$/gm)];
  assert.equal(policies.length, 1);
  return policies[0][1];
}

/** A page in a context of its own. */
async function newPage(t) {
  const context = await here.browser.newContext({ viewport: { width: 1280, height: 800 }, locale: 'en-US' });
  t.after(() => context.close());
  return context.newPage();
}

/** The address of a site with one figure, which sends this policy. */
async function book(t, policy, player) {
  const headers = { 'content-security-policy': policy };
  const body = `<!doctype html><html lang="en"><title>Book</title><script defer src="${player}embed.js"></script>
    <raft-playground load="click" src="run.raft">${PICTURE}</raft-playground>`;
  const site = await servePages({
    '/book.html': { type: 'text/html', body, headers },
    '/run.raft': { type: 'text/plain', body: 'raft-scenario 1\nservers 3\n', headers },
  });
  t.after(() => site.close());
  return site.url;
}

/** The address of a playground whose host sends the documented policy with every file. */
async function host(t) {
  const dist = await serveDist(undefined, { headers: { 'content-security-policy': await policyIn('hosting.md') } });
  t.after(() => dist.close());
  return dist.url;
}

async function playFigure(page, site) {
  await page.goto(`${site}book.html`);
  assert.equal(await page.locator('circle').evaluate((it) => window.getComputedStyle(it).fill), 'rgb(1, 2, 3)');
  await page.getByRole('button', { name: 'Play' }).click();
  await becomes(() => page.locator('raft-playground').evaluate((it) => it.state()), (state) => state.playing);
}

test('under the policy for a host, a figure plays, a search runs and a PNG is drawn', async (t) => {
  const url = await host(t);
  const page = await newPage(t);
  const figure = `<script defer src="embed.js"></script><raft-playground load="click" src="servers=3">${PICTURE}</raft-playground>`;
  const headers = { 'content-security-policy': await policyIn('hosting.md') };
  await page.route(`${url}book.html`, (route) => route.fulfill({ contentType: 'text/html', body: figure, headers }));
  await playFigure(page, url);
  await page.goto(`${url}#scenario/${encodeURIComponent('raft-scenario 1\nservers 3\nmanual on\nrules off keeps-vote')}`);
  await page.getByRole('button', { name: 'Analyze' }).click();
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('button', { name: 'Play it' }).waitFor();
  await page.getByRole('button', { name: 'Share' }).first().click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download PNG' }).click();
  assert.match((await download).suggestedFilename(), /\.png$/);
});

test('under the policy for a host, an exercise runs', async (t) => {
  const page = await newPage(t);
  await page.goto(`${await host(t)}#own`);
  await page.getByRole('button', { name: 'Run my code' }).click();
  await page.getByText('Two leaders').first().waitFor();
  assert.ok(await page.locator('.cm-editor').isVisible());
});

test('under the policy for a site, a figure plays from another host', async (t) => {
  const policy = (await policyIn('embed-reference.md')).replaceAll('https://YOUR-HOST', new URL(here.dist.url).origin);
  await playFigure(await newPage(t), await book(t, policy, here.dist.url));
});
