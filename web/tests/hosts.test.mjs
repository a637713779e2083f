// Embeds in a React app, and on a host without folder indexes.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { buildSync } from 'esbuild';
import { DIST, becomes, openPage, servePages, together } from './support/browser.mjs';
import { typeOf } from './support/server.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

const APP = `
  import { createRoot } from 'react-dom/client';
  const root = createRoot(document.querySelector('main'));
  window.show = (servers, language) => {
    const text = 'raft-scenario 1\\nservers ' + servers;
    root.render(<>
      <h1>{servers} {language}</h1>
      {language && <pre id="block"><code className={'language-' + language}>{text}</code></pre>}
      <raft-playground id="inline"><pre>{text}</pre></raft-playground>
    </>);
  };`;

async function open(t, pages) {
  const host = await servePages(pages);
  const watched = await openPage(here.browser, host.url, { silence: 0 });
  t.after(() => watched.close().then(host.close));
  return watched;
}

const serversIn = (embed) => embed.evaluate(async (it) => (await it.state()).servers.length);

test('in React, an embed follows the text, the language and the removal of its block', SLOW, async (t) => {
  const stdin = { contents: APP, loader: 'jsx', resolveDir: import.meta.dirname };
  const [app] = buildSync({ stdin, bundle: true, jsx: 'automatic', write: false }).outputFiles;
  const { page, pageErrors } = await open(t, {
    '/': `<!doctype html><main></main><script src="${here.dist.url}embed.js"></script><script src="app.js"></script>`,
    '/app.js': { type: 'text/javascript', body: app.text },
  });
  const show = async (...values) => {
    await page.evaluate((it) => window.show(...it), values);
    await page.getByRole('heading', { name: values.join(' '), exact: true }).waitFor();
  };

  for (const servers of [3, 5]) {
    await show(servers, 'raft');
    for (const id of ['#block', '#inline']) await becomes(() => serversIn(page.locator(id)), (it) => it === servers);
  }
  for (const [language, embeds, isCodeVisible] of [['text', 1, true], ['raft', 2, false], ['', 1, false]]) {
    await show(5, language);
    assert.equal(await page.locator('raft-playground').count(), embeds);
    assert.equal(await page.locator('code').isVisible(), isCodeVisible);
  }
  assert.deepEqual(pageErrors, []);
});

const DENIED = { type: 'application/xml', body: '<Error><Code>AccessDenied</Code></Error>' };
const book = (home) => `<!doctype html><script src="${home}raft/embed.js"></script><raft-playground load="click" src="servers=7"></raft-playground>`;

function bucket() {
  const names = readdirSync(DIST).filter((name) => !['course', 'manual'].includes(name));
  const files = names.map((name) => [`/raft/${name}`, { type: typeOf(name), body: readFileSync(join(DIST, name)) }]);
  return { ...Object.fromEntries(files), '/': book('/'), '/raft/': DENIED };
}

test('an embed plays from a host without folder indexes, of the same origin or another', SLOW, async (t) => {
  const same = await open(t, bucket());
  const other = await open(t, { '/': book(same.page.url()) });
  for (const { page } of [same, other]) {
    await page.getByRole('button', { name: 'Play' }).click();
    await page.frameLocator('iframe').locator('[data-name=server-S7]').waitFor();
  }
});

test('an embed says so if such a host has no player', async (t) => {
  const { page } = await open(t, { ...bucket(), '/raft/index.html': DENIED });
  await page.getByRole('button', { name: 'Play' }).click();
  assert.match(await page.getByRole('alert').textContent(), /no player at \/raft\/index\.html/);
});

test('act() gives the true reason for a refused edit', async (t) => {
  const { page } = await open(t, { '/': `<script src="${here.dist.url}embed.js"></script><raft-playground src="servers=5&seed=7&at=450ms"></raft-playground>` });
  for (const [action, reason] of [['role leader', /candidate/], ['currentTerm 0', /term 1/], ['votedFor S1', /value/]]) {
    await assert.rejects(page.locator('raft-playground').evaluate((it, text) => it.act(`edit S2 ${text}`), action), reason);
  }
});
