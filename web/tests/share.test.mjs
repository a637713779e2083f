// The Share dialog: its controls, its pictures, and its advice. `destinations.test.mjs` pastes what it gives.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { becomes, openPage, passes, together } from './support/browser.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

async function share(t, run, options) {
  const watched = await openPage(here.browser, `${here.dist.url}#${run}`, options);
  t.after(() => watched.close());
  await watched.page.getByRole('button', { name: 'Share', exact: true }).click();
  const download = async (name) => {
    const [file] = await Promise.all([watched.page.waitForEvent('download'), watched.page.getByRole('button', { name }).click()]);
    return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
  };
  return { watched, page: watched.page, download };
}

const FAILOVER = `scenario/${encodeURIComponent('raft-scenario 1\nseed 7\nat 600ms crash S1\n')};range.550000.1200000`;
const preview = (page) => page.getByRole('img', { name: 'Preview' }).getAttribute('src').then(decodeURIComponent);

test('on a loopback address, Share says so and starts with pictures', async (t) => {
  const { page } = await share(t, 'lesson/cut-off-leader;lab');
  await page.getByText('This link works only on your computer.').waitFor();
  assert.ok(await page.getByRole('radio', { name: 'Slides or chat' }).isChecked());
  await page.getByRole('radio', { name: 'Web page' }).check();
  await page.getByText('This page is not public').waitFor();
});

test('the preview of a lesson shows its step, or its beginning', SLOW, async (t) => {
  const first = await preview((await share(t, 'lesson/cut-off-leader;lab')).page);
  const { page } = await share(t, 'lesson/cut-off-leader;step.3;lab');
  assert.notEqual(await preview(page), first);
  await page.getByRole('button', { name: 'From the beginning' }).click();
  await becomes(() => preview(page), (it) => it === first);
});

test('the range moves by key and by pointer, the preview plays it, and nothing else moves', SLOW, async (t) => {
  const { watched, page } = await share(t, FAILOVER, { width: 1366, height: 650 });
  const dialog = page.getByRole('dialog');
  const [from, to] = ['From', 'To'].map((name) => dialog.getByRole('slider', { name }));
  const clocks = () => Promise.all([from, to].map((it) => it.getAttribute('aria-valuetext'))).then(String);
  const places = () => Promise.all(['.share-title', '.preview', '.share-range', '.share-destinations'].map((it) => dialog.locator(it).boundingBox()));
  const before = await places();
  assert.equal(await clocks(), '0:00.550,0:01.200');

  await from.press('ArrowLeft');
  await to.press('ArrowRight');
  await becomes(clocks, (it) => it === '0:00.540,0:01.210');
  assert.match(await preview(page), /0:01\.210/);

  // The start is dragged past the end, where it stops.
  const range = await dialog.locator('.inside').boundingBox();
  await page.mouse.move(range.x - 5, range.y + 10);
  await page.mouse.down();
  await page.mouse.move(range.x + range.width + 100, range.y + 10, { steps: 4 });
  await page.mouse.up();
  await becomes(clocks, (it) => it === '0:01.210,0:01.210');
  await from.press('Home');

  await dialog.getByRole('button', { name: 'Play' }).click();
  await becomes(() => preview(page), (it) => it.includes('<animateMotion ') && it.includes('0:00.000–0:01.210'));
  await dialog.getByRole('textbox', { name: 'Title' }).pressSequentially('S1 fails');
  await becomes(() => preview(page), (it) => it.includes('>S1 fails<') && !it.includes('<animate'));
  for (const radio of await dialog.getByRole('radio').all()) {
    await radio.check();
    assert.deepEqual(await places(), before);
    assert.equal(await dialog.evaluate((it) => it.scrollHeight - it.clientHeight), 0);
  }

  await page.keyboard.press('Escape');
  await page.reload();
  await becomes(() => page.title(), (it) => it.startsWith('S1 fails'));
  assert.deepEqual([watched.consoleErrors, watched.pageErrors, watched.violations], [[], [], []]);
});

test('a GIF loads its encoder on demand, shows its progress, and can be cancelled', async (t) => {
  const { watched, page } = await share(t, FAILOVER);
  const hasEncoder = () => watched.requests.some(({ url }) => url.endsWith('_gif.wasm'));
  const files = [];
  page.on('download', (file) => files.push(file));
  const start = page.getByRole('button', { name: 'Download GIF' });
  await start.waitFor();
  assert.equal(hasEncoder(), false);

  for (const stop of [page.getByRole('button', { name: 'Cancel' }), page.getByRole('button', { name: 'Dark', exact: true })]) {
    await start.click();
    await becomes(() => page.locator('.share progress').evaluate((it) => it.value), (percent) => percent > 0);
    await stop.click();
    await start.waitFor();
  }
  await passes(page, 500);
  assert.deepEqual([hasEncoder(), files, await page.locator('.share progress').count()], [true, [], 0]);
  await watched.assertClean();
});

test('the PNG shows the current moment, in a file and on the clipboard', SLOW, async (t) => {
  const { watched, page, download } = await share(t, 'lesson/cut-off-leader;lab', { permissions: ['clipboard-read', 'clipboard-write'] });
  const first = await download('Download PNG');
  assert.deepEqual([first.name, first.bytes.toString('latin1', 1, 4), first.bytes.readUInt32BE(16)], ['a-cut-off-leader.png', 'PNG', 1280]);
  await page.getByRole('button', { name: 'Copy as PNG' }).click();
  await page.getByText('The picture is on the clipboard.').waitFor();
  const height = await page.evaluate(async () => {
    const [item] = await window.navigator.clipboard.read();
    return (await window.createImageBitmap(await item.getType('image/png'))).height;
  });
  assert.equal(height, first.bytes.readUInt32BE(20));
  assert.ok(first.bytes.equals((await download('Download PNG')).bytes));
  await page.keyboard.press('Escape');
  await page.keyboard.press('ArrowRight');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  assert.ok(!first.bytes.equals((await download('Download PNG')).bytes));
  await watched.assertClean();
});

test('a browser without a clipboard is told to download the PNG', async (t) => {
  const { page } = await share(t, 'lesson/cut-off-leader');
  await page.evaluate(() => Object.defineProperty(window.navigator, 'clipboard', { value: undefined }));
  await page.getByRole('button', { name: 'Copy as PNG' }).click();
  await page.getByText('Use Download PNG instead.').waitFor();
});

test('a link of more than 2,000 characters comes with a file', SLOW, async (t) => {
  const scenario = (count) => {
    const notes = Array.from({ length: count }, (_, at) => `at ${at + 1}ms\nnote Number ${(at + 1) ** 7} of a long lesson.\n`);
    return `scenario/${encodeURIComponent(`raft-scenario 1\ntitle Long\nservers 3\n${notes.join('')}`)}`;
  };
  const short = await share(t, scenario(2));
  await short.page.getByRole('button', { name: 'Download PNG' }).waitFor();
  assert.equal(await short.page.getByText('some chats').count(), 0);
  const { page, download } = await share(t, scenario(150));
  const { length } = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  await page.getByText(`This link has ${length} characters`).waitFor();
  await page.getByRole('radio', { name: 'A file' }).check();
  const file = await download('Scenario (.raft)');
  assert.deepEqual([file.name, String(file.bytes).match(/^note /gm).length], ['long.raft', 150]);
});
