// The packed player's command and plugins, without a site generator.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { openPage, serveDist, together } from '../support/browser.mjs';
import { packedLab, path, project, shell } from '../support/player.mjs';

const here = together();

test('the command serves the page, and copies it without overwriting other files', async (t) => {
  const folder = await project(t);
  await mkdir(join(folder, 'docs'));
  await writeFile(join(folder, 'docs/index.html'), 'mine');
  await assert.rejects(shell('npx raft-playground copy docs', folder), /expected a new or empty folder/);
  assert.equal(await readFile(join(folder, 'docs/index.html'), 'utf8'), 'mine');
  const mine = ['gallery-20260101.png', 'page-20260101.html', 'mine.raft'];
  await shell(`npx raft-playground copy raft && cd raft && touch ${mine.join(' ')} page-0123456789ab.css`, folder);
  await shell('printf "\\npage-0123456789ab.css" >> raft/.raft-playground-files && npx raft-playground copy raft', folder);
  const expected = [...await readdir(path('dist')), ...mine, '.raft-playground-files'].filter((name) => !['course', 'manual'].includes(name));
  assert.deepEqual((await readdir(join(folder, 'raft'))).sort(), expected.sort());
  assert.doesNotMatch(await readFile(join(folder, 'raft/index.html'), 'utf8'), /course\//);

  const server = spawn('node', ['node_modules/.bin/raft-playground', 'serve', '--port', '0'], { cwd: folder });
  t.after(() => server.kill());
  const [address] = await once(server.stdout, 'data');
  const watched = await openPage(here.browser, `${String(address).trim()}#lab`, { ready: '.stage .server' });
  t.after(() => watched.close());
  assert.deepEqual([watched.consoleErrors, watched.pageErrors], [[], []]);
});

test('a plugin rejects an invalid block with its file and line', async (t) => {
  const folder = await project(t);
  await writeFile(join(folder, 'bad.raft'), Buffer.from('\uFEFFraft-scenario 1\r\nat 1s crush S1\r\n', 'utf16le'));
  const { renderBlock } = await import(join(folder, 'node_modules/@raft-playground/player/figure.js'));
  const open = (info, text = '') => renderBlock({ info, text, file: join(folder, 'a.md'), line: 10 }).attributes;
  assert.throws(() => open('src=bad.raft'), /bad\.raft:2:7: expected/);
  assert.throws(() => open('src=gone.raft'), /a\.md:10:1: cannot read/);
  assert.throws(() => open('src=lesson/nothing'), /a\.md:10:1: .*lesson/);
  assert.throws(() => open('pannels=logs'), /a\.md:10:1: expected one of/);
  assert.throws(() => open('src=lesson/snapshots', 'raft-scenario 1'), /found both/);
  assert.throws(() => open('', 'servers 3'), /a\.md:11:1: expected "raft-scenario 1"/);
  for (const src of ['lesson/snapshots', 'servers=3&seed=7', 'https://a.example/#lesson/snapshots']) {
    const moment = src.includes('lesson/') ? {} : { start: 'end' };
    assert.deepEqual(open(`src=${src} loop title="A run"`), { src, loop: 'true', title: 'A run', ...moment });
  }
});

test('both plugins print the warnings about a scenario, with its file and line', async (t) => {
  const player = join(await project(t), 'node_modules/@raft-playground/player');
  const { mock } = t.mock.method(console, 'warn', () => {});
  const text = 'raft-scenario 1\nat 1s put x=1 y=2\n';

  const { default: remark } = await import(join(player, 'remark.js'));
  remark()({ type: 'code', lang: 'raft', value: text, position: { start: { line: 5 } } }, { path: 'a.md' });
  const { default: markdownIt } = await import(join(player, 'markdown-it.js'));
  const md = { renderer: { rules: {} }, utils: { escapeHtml: String } };
  markdownIt(md);
  md.renderer.rules.fence([{ info: 'raft', content: text, map: [4, 8] }], 0, {}, { path: 'b.md' });

  assert.deepEqual(mock.calls.map((call) => call.arguments[0].split(' warning: ')[0]), ['a.md:7:1:', 'b.md:7:1:']);
});

test('both render commands write the same site, and nothing if a scenario is invalid', async (t) => {
  const folder = await project(t);
  const page = (servers) => `<html lang=ko><head></head>\n<pre class=raft>raft-scenario 1\nservers ${servers}</pre>`;
  const results = [];
  for (const [site, command] of [['npm', 'npx raft-playground'], ['lab', `"${packedLab()}"`]]) {
    await mkdir(join(folder, site, 'deep'), { recursive: true });
    await mkdir(join(folder, site, 'raft'));
    await writeFile(join(folder, site, 'raft/embed.js'), '');
    await writeFile(join(folder, site, 'deep/a.html'), page(3));
    await writeFile(join(folder, site, 'z.HTML'), page('x'));
    const render = () => shell(`${command} render ${site} --playground raft`, folder);
    await assert.rejects(render(), ({ code, stderr }) => code === 1 && stderr.startsWith(`${site}/z.HTML:3:9: expected`));
    assert.equal(await readFile(join(folder, site, 'deep/a.html'), 'utf8'), page(3));
    await rm(join(folder, site, 'z.HTML'));
    results.push([(await render()).stdout, (await render()).stdout, await readFile(join(folder, site, 'deep/a.html'), 'utf8')]);
  }
  assert.deepEqual(results[0], results[1]);
  assert.deepEqual(results[0].slice(0, 2), ['figures: 1; pages changed: 1 of 1\n', 'figures: 1; pages changed: 0 of 1\n']);
});

test('the archive of the website has all of it, and works under any path', async (t) => {
  const folder = await project(t);
  await shell(`mkdir site && tar -xzf "${path('target/package')}"/raft-website-*.tar.gz -C site --strip-components=1`, folder);
  const host = await serveDist(join(folder, 'site'), { prefix: '/a/b/' });
  const watched = await openPage(here.browser, `${host.url}a/b/`, { ready: '.front:not(.is-painted)' });
  t.after(() => watched.close().then(host.close));
  const { page } = watched;

  await page.getByRole('link', { name: 'Search' }).click();
  await page.getByRole('textbox', { name: 'Search' }).fill('mkdocs');
  await page.getByRole('dialog').getByRole('link').first().click();
  await page.getByRole('heading', { name: 'MkDocs' }).waitFor();
  assert.deepEqual([watched.consoleErrors, watched.pageErrors], [[], []]);
});
