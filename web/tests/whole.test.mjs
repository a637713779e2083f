// The page and a run in one file, opened as somebody opens a file that they were sent.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { DIST, openPage, servePages, together, openTool } from './support/browser.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();
const LAB = fileURLToPath(new URL('../../target/debug/raft-lab', import.meta.url));

async function folder(t) {
  const made = await mkdtemp(join(tmpdir(), 'raft-whole-'));
  t.after(() => rm(made, { recursive: true }));
  return made;
}

const engine = (page) => page.locator('.bar .badge').getAttribute('data-engine');
const READY = '[data-name=server-S1], .telling';

/** Saves the page as one file, by Share. */
async function save(page, file) {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('radio', { name: 'A file' }).check();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Offline HTML' }).click(),
  ]);
  await download.saveAs(file);
  await page.keyboard.press('Escape');
  return download.suggestedFilename();
}

/** Opens a file; it may ask nobody for anything. */
async function open(t, file) {
  const watched = await openPage(here.browser, pathToFileURL(file).href, { ready: READY });
  t.after(() => watched.close());
  assert.deepEqual(watched.requests.map(({ url }) => url.split('#')[0]), [pathToFileURL(file).href]);
  return watched;
}

test('saved by Share, it opens from a disk at the same moment, searches, and is saved again', SLOW, async (t) => {
  const made = await folder(t);
  const served = await openPage(here.browser, `${here.dist.url}#lesson/cut-off-leader;lab`, { ready: '.lesson .note' });
  t.after(() => served.close());
  await served.page.keyboard.press('End');
  const first = join(made, 'first.html');
  assert.equal(await save(served.page, first), 'a-cut-off-leader.html');
  const expected = await engine(served.page);
  // Only now it asks for its own files again, from its own folder.
  const asked = served.lateRequests.map(({ url }) => url);
  assert.ok(asked.length && asked.every((url) => url.startsWith(here.dist.url)), `${asked}`);
  await served.loaded();
  await served.assertClean();

  // A phone's preview runs no scripts: it says so, and shows no other run.
  const host = await servePages({ '/': '<iframe sandbox="" src="/file"></iframe>', '/file': await readFile(first, 'utf8') });
  t.after(() => host.close());
  const preview = await openPage(here.browser, host.url);
  t.after(() => preview.close());
  const view = preview.page.frameLocator('iframe');
  await view.locator('.no-script').waitFor();
  assert.equal(await view.locator('.front').isVisible(), false);

  const copy = await open(t, first);
  assert.equal(await engine(copy.page), expected);
  // A search starts threads of its own, which come out of the file too.
  await copy.page.keyboard.press('Escape');
  await openTool(copy.page, 'Can it fail?');
  await copy.page.getByRole('combobox', { name: 'Rule to disable' }).selectOption('commits');
  await copy.page.locator('.found .breaks').waitFor();
  const second = join(made, 'second.html');
  await save(copy.page, second);
  await copy.assertClean();

  const again = await open(t, second);
  assert.match(await engine(again.page), /[0-9a-f]{16}$/);
  await again.assertClean();
});

test('links from a file lead to the public playground, or else say so and hold no folder', async (t) => {
  const made = await folder(t);
  const share = async (name, ...flags) => {
    await promisify(execFile)(LAB, ['page', 'lesson/split-votes', '--page', DIST, '-o', join(made, name), ...flags]);
    const { page } = await open(t, join(made, name));
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    const first = await page.locator('label:has(:checked[type=radio]) > span').first().textContent();
    await page.getByRole('radio', { name: 'Web page' }).check();
    return {
      link: await page.getByRole('textbox', { name: 'Link' }).inputValue(),
      html: await page.getByRole('textbox', { name: 'Code' }).inputValue(),
      warns: await page.getByText('only on your computer').isVisible(),
      first,
    };
  };

  const local = await share('local.html');
  assert.deepEqual([local.link, local.warns, local.first], ['local.html#lesson/split-votes', true, 'Slides or chat']);
  assert.doesNotMatch(local.html, /raft-whole-|file:/);

  const published = await share('public.html', '--playground', 'https://raft.example/r/');
  assert.deepEqual([published.link, published.warns, published.first], ['https://raft.example/r/#lesson/split-votes', false, 'Web page or blog']);
  assert.match(published.html, /"https:\/\/raft\.example\/r\/embed\.js"[^]* speed="auto"/);
});

test('raft-lab writes such a file', async (t) => {
  const file = join(await folder(t), 'split-votes.html');
  await promisify(execFile)(LAB, ['page', 'lesson/split-votes', '--page', DIST, '-o', file]);
  const copy = await open(t, file);
  await copy.page.locator('.telling').waitFor();
  await copy.assertClean();
});

test('the log of another cluster goes with the page, and is there at once', async (t) => {
  const made = await folder(t);
  const log = '{"t":1,"node":1,"role":"leader","term":2}\n{"t":9,"node":3,"role":"leader","term":2,"by":"<b>&quot;"}\npassword: hunter2\n';
  const [raw, file] = [join(made, 'lab.log'), join(made, 'lab.html')];
  await writeFile(raw, log);
  // It exits with 1, because a property broke.
  await assert.rejects(promisify(execFile)(LAB, ['show', raw, '--page', DIST, '-o', file]), { code: 1 });
  const first = await open(t, file);
  await first.page.locator('.trace .counts').waitFor();
  assert.match(await first.page.locator('.trace').textContent(), /Election Safety/);
  const [download] = await Promise.all([
    first.page.waitForEvent('download'),
    first.page.getByRole('button', { name: 'Download HTML' }).click(),
  ]);
  assert.equal(download.suggestedFilename(), 'lab.log.html');
  await download.saveAs(join(made, 'again.html'));
  const again = await open(t, join(made, 'again.html'));
  await again.page.getByText('"by":"<b>&quot;"').first().waitFor({ state: 'attached' });
  const saved = await readFile(join(made, 'again.html'), 'utf8');
  assert.equal(saved.split('SIL OPEN FONT LICENSE Version').length, 2);
  assert.ok(!saved.includes('hunter2'));
  await again.assertClean();
});

test('the download of an imported log has only its parsed lines, and the licences', async (t) => {
  const watched = await openPage(here.browser, `${here.dist.url}#lab;log`, { ready: '.file input' });
  t.after(() => watched.close());
  const { page } = watched;
  const files = { 'n1.log': '12:00:01 a1 became leader at term 5\nhunter2\n12:00:09 a1 became follower at term 6\n', 'hunter2.json': '{"token":"hunter2"}' };
  await page.locator('.file input').setInputFiles(Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })));
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download HTML' }).click()]);
  const file = join(await folder(t), download.suggestedFilename());
  await download.saveAs(file);

  const saved = await readFile(file, 'utf8');
  assert.deepEqual(['hunter2', 'SIL OPEN FONT LICENSE', 'wasm-bindgen '].map((text) => saved.includes(text)), [false, true, true]);
  const copy = await open(t, file);
  await copy.page.getByText('n1.log:3').first().waitFor();
  await copy.assertClean();
});
