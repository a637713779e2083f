// Embeds from code blocks and scenario files, and the errors that replace a run that cannot be shown.

import assert from 'node:assert/strict';
import { cp, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { DIST, becomes, openPage, serveDist, servePages, together } from './support/browser.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();
const SCENARIO = 'raft-scenario 1\ntitle Three\nservers 3\nnetwork loss 1%\n# 5%25; a=b 주석\n\nat 700ms crash S2\n';

/** Opens a site that has the player in `raft/`, this body and these files. */
async function site(t, body, files = {}, { isOnDisk = false } = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-blocks-'));
  await cp(DIST, join(folder, 'raft'), { recursive: true });
  const index = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script src="raft/embed.js"></script>${body}`;
  for (const [name, contents] of Object.entries({ 'index.html': index, ...files })) await writeFile(join(folder, name), contents);
  const host = await serveDist(folder);
  const watched = await openPage(here.browser, isOnDisk ? pathToFileURL(join(folder, 'index.html')).href : host.url);
  t.after(() => watched.close().then(host.close).then(() => rm(folder, { recursive: true })));
  const embeds = watched.page.locator('raft-playground');
  const state = (place) => embeds.nth(place).evaluate((it) => it.state());
  return { watched, embeds, state, error: (place) => embeds.nth(place).getByRole('alert').textContent() };
}

test('code blocks and files in any encoding show the same run', SLOW, async (t) => {
  const { watched, embeds, state } = await site(t, `
    <pre><code class="language-raft"># embed: start=1s title="A run"\n${SCENARIO}</code></pre>
    <pre class="raft" start="1s"><code>${SCENARIO}</code></pre>
    <raft-playground src="a.raft" start="1s"></raft-playground>
    <raft-playground src="./B.RAFT?v=2" start="1s"></raft-playground>
    <pre><code class="language-raft-scenario">${SCENARIO}</code></pre>`,
  { 'a.raft': SCENARIO, 'B.RAFT': Buffer.from(`\uFEFF${SCENARIO.replaceAll('\n', '\r\n')}`, 'utf16le'), 'c.raft': 'raft-scenario 1\nservers 7\n' });
  assert.equal(await embeds.count(), 4);
  const states = await Promise.all([0, 1, 2, 3].map(state));
  assert.deepEqual(states.map((it) => [it.title, it.time, it.servers[1].standing]), Array(4).fill(['Three', 1000, 'down']));
  assert.equal(new Set(states.map((it) => it.digest)).size, 1);
  await embeds.nth(2).evaluate((it) => it.setAttribute('src', 'c.raft'));
  await becomes(() => state(2), (it) => it.servers.length === 7);
  assert.deepEqual([watched.consoleErrors, watched.pageErrors], [[], []]);
});

test('a missing file, a mangled scenario and a bad block show an error instead of a run', async (t) => {
  const cases = [
    ['<raft-playground src="gone.raft"></raft-playground>', /gone\.raft returned HTTP 404/],
    ['<raft-playground src="latin.raft"></raft-playground>', /latin\.raft is not valid text\. Save it as UTF-8/],
    ['<raft-playground src="page.raft"></raft-playground>', /does not start with "raft-scenario 1"/],
    [`<p><raft-playground></p>\n<script type="text/plain">${SCENARIO}</script><p></raft-playground></p>`, /Markdown moved/],
    ['<p><raft-playground>raft-scenario 1\nservers 3</p>\n<p>at 700ms crash S2</raft-playground></p>', /Markdown moved/],
    [`<p><raft-playground><pre>${SCENARIO}</pre></raft-playground></p>`, /Markdown moved/],
    ['<raft-playground>servers 3</raft-playground>', /lacks its first line/],
    ['<pre class="raft">servers 3</pre>', /Expected "raft-scenario 1"/],
    [`<pre class="raft"># embed: pannels=logs\n${SCENARIO}</pre>`, /Unknown option "pannels"/],
    [`<pre class="raft"># embed: src=lesson/snapshots\n${SCENARIO}</pre>`, /found both/],
    ['<raft-playground src="nowhere/#lesson/snapshots" height="20"></raft-playground>', /no player at \/nowhere\//],
  ];
  const { embeds, state, error } = await site(t, cases.map(([markup]) => `<div>${markup}</div>`).join(''), { 'page.raft': '<!doctype html>', 'latin.raft': Buffer.from('raft-scenario 1\ntitle Café\n', 'latin1'), 'a.raft': SCENARIO });
  for (const [place, [, expected]] of cases.entries()) {
    await assert.rejects(state(place), expected);
    assert.match(await error(place), expected);
  }
  assert.equal(await embeds.locator('iframe.ready').count(), 0);
  assert.equal(await embeds.first().getByRole('link').count(), 0);
  await embeds.first().evaluate((it) => it.setAttribute('src', 'a.raft'));
  assert.equal((await state(0)).title, 'Three');
  assert.equal(await embeds.first().getByRole('alert').count(), 0);
});

test('the player is found on a server that answers folders with the site itself', async (t) => {
  const files = Object.fromEntries(await Promise.all((await readdir(DIST)).filter((name) => !['course', 'manual'].includes(name)).map(async (name) => {
    const response = await fetch(here.dist.url + name);
    return [`/raft/${name}`, { type: response.headers.get('content-type'), body: Buffer.from(await response.arrayBuffer()) }];
  })));
  const index = '<!doctype html><script src="/raft/embed.js"></script><raft-playground src="servers=7"></raft-playground>';
  const host = await servePages({ ...files, '/': index, '/raft/': '<!doctype html><p>Not found' });
  const watched = await openPage(here.browser, host.url);
  t.after(() => watched.close().then(host.close));
  assert.equal(await watched.page.locator('raft-playground').evaluate(async (it) => (await it.state()).servers.length), 7);
});

test('ordinary text in and after an embed is not mistaken for a scenario', async (t) => {
  const { state } = await site(t, '<p><raft-playground>This needs JavaScript.</raft-playground></p><p>At 400 ms, servers vote.</p>');
  assert.equal((await state(0)).servers.length, 5);
});

test('a site that is opened from disk says that it needs a server', async (t) => {
  const body = '<raft-playground src="lesson/snapshots"></raft-playground><raft-playground src="a.raft"></raft-playground>';
  const { error } = await site(t, body, { 'a.raft': SCENARIO }, { isOnDisk: true });
  for (const place of [0, 1]) assert.match(await error(place), /Serve this site over HTTP/);
});
