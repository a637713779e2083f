// The Share dialog's PNG export, and its advice for long links.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { becomes, openPage, servePages, together } from './support/browser.mjs';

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

test('on a loopback address, Share says so and offers the offline file first', async (t) => {
  const { page } = await share(t, 'lesson/cut-off-leader;lab');
  await page.getByText('This link works only on your computer.').waitFor();
  assert.equal(await page.locator('.share button').first().textContent(), 'Offline HTML');
});

test('the preview of an embed shows the moment at which its code starts', async (t) => {
  const preview = (page) => page.getByRole('img', { name: 'Embed' }).getAttribute('src');
  const first = await preview((await share(t, 'lesson/cut-off-leader;lab')).page);
  const { page } = await share(t, 'lesson/cut-off-leader;step.3;lab');
  assert.notEqual(await preview(page), first);
  await page.getByRole('button', { name: 'From the beginning' }).click();
  await becomes(() => preview(page), (it) => it === first);
});

test('the block and the HTML show the same stage and moment, and keep an untranslated title', async (t) => {
  const run = encodeURIComponent('raft-scenario 1\ntitle Checkout outage\nat 400ms put stock 15\nat 700ms isolate leader\nend 2s\n');
  const watched = await openPage(here.browser, `${here.dist.url}#scenario/${run}`, { locale: 'ko', ready: '.stage .server' });
  t.after(() => watched.close());
  const { page } = watched;
  await page.keyboard.press('End');
  await page.keyboard.press('s');

  const section = page.locator('.share section').last();
  const block = await section.locator('textarea').inputValue();
  await section.getByRole('button', { name: 'HTML' }).click();
  const html = await becomes(() => section.locator('textarea').inputValue(), (it) => it !== block);
  assert.match(html, /title="Checkout outage"/);

  const host = await servePages({ '/': `${html}<pre class="raft">${block.replaceAll(/```(raft)?/g, '')}</pre>` });
  t.after(() => host.close());
  await page.goto(host.url);
  const digests = [];
  for (const embed of await page.locator('raft-playground').all()) {
    digests.push(await embed.evaluate(async (it) => (await it.state()).digest));
    await embed.frameLocator('iframe').locator('.scene').waitFor();
  }
  assert.deepEqual(digests, [digests[0], digests[0]]);
});

test('the PNG shows the current moment, in a file and on the clipboard', async (t) => {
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

test('a link of more than 2,000 characters comes with a file', async (t) => {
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
  const file = await download('Scenario (.raft)');
  assert.deepEqual([file.name, String(file.bytes).match(/^note /gm).length], ['long.raft', 150]);
});
