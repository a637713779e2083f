// The log of another cluster in the page: by file, by drop and by paste.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, openPage, together } from './support/browser.mjs';

const here = together();

/** S3 votes for S2, forgets it in a crash, and stands itself. */
const LOG = `test started
{"t":700,"node":2,"role":"candidate","term":2,"vote":2}
{"t":711,"node":3,"term":2,"vote":2,"log":[{"term":1,"command":"<b>x</b>"}]}
{"t":712,"node":2,"term":2,"role":"leader"}
{"t":742,"node":3,"start":true,"term":2}
{"t":762,"node":3,"role":"candidate","term":2,"vote":3}
{"t":799,"node":3,"role":"leader","term":2}
`;

async function open(t, options = {}) {
  const watched = await openPage(here.browser, here.dist.lab, {
    width: 1366, height: 650, ready: '.stage .server', ...options,
  });
  t.after(() => watched.close());
  return watched;
}

const FILE = { name: 'lab3b.log', mimeType: 'text/plain', buffer: Buffer.from(LOG) };

test('a log file opens at the first broken property, with the lines that show it', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await page.getByRole('button', { name: 'Import logs' }).click();
  await page.locator('.trace input[type=file]').setInputFiles(FILE);
  await page.locator('.trace .counts').waitFor();
  assert.equal(await page.locator('.bar .title').textContent(), 'lab3b.log');
  assert.match(await page.locator('.left-out').textContent(), /1Unstructured linesfrom line 1.*test started/);
  await page.getByRole('button', { name: 'Show the first' }).click();
  const account = page.locator('.panel.broken');
  assert.match(await account.textContent(), /One vote per term.*S3 voted twice in term 2/);
  assert.deepEqual(await account.locator('mark').allTextContents(), ['vote":2', 'start":true', 'role":"candidate"']);
  assert.equal(await page.locator('[data-name=server-S3]').getAttribute('aria-label').then((it) => /candidate/i.test(it)), true);
  // Text from a log is only ever text.
  assert.equal(await page.locator('.log-scroll b b, .log-scroll .command b').count(), 0);
  await page.getByRole('button', { name: 'Next: Election Safety' }).click();
  await page.waitForFunction(() => /Election Safety/.test(document.querySelector('.panel.broken .breaks')?.textContent));
  assert.equal(await page.locator('.clock').textContent(), '0:00.799');
  await page.keyboard.press('Home');
  await page.waitForFunction(() => document.querySelector('.clock').textContent === '0:00.000');
  await watched.assertClean();
});

test('what needs an engine cannot be pressed, and a new cluster leads back', async (t) => {
  const watched = await open(t, { width: 1440, height: 900 });
  const { page } = watched;
  await page.getByRole('button', { name: 'Import logs' }).click();
  await page.locator('.trace textarea').fill(LOG);
  await page.locator('.trace form button').click();
  await page.locator('.trace .counts').waitFor();
  assert.ok(await page.getByRole('button', { name: 'Settings', exact: true }).isDisabled());
  assert.ok(await page.getByRole('button', { name: 'Share', exact: true }).isDisabled());
  assert.equal(await page.locator('.composer, .client').count(), 0);
  await page.keyboard.press('c');
  await page.getByRole('button', { name: 'New cluster' }).click();
  await page.locator('.client').waitFor();
  assert.equal(await page.locator('.stage .server').count(), 5);
  await watched.assertClean();
});

test('a file that is dropped anywhere opens', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  const isTaken = await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'dropped.log'));
    const events = ['dragover', 'drop'].map((name) => new DragEvent(name, { dataTransfer, bubbles: true, cancelable: true }));
    // Otherwise the browser would leave the page and show the file.
    return events.map((event) => !document.querySelector('.panel.logs').dispatchEvent(event));
  }, LOG);
  assert.deepEqual(isTaken, [true, true]);
  await page.locator('.trace .counts').waitFor();
  assert.equal(await page.locator('.chooser b').textContent(), 'dropped.log');
  await watched.assertClean();
});

test('several files that are dropped are one log, and each of its clusters can be chosen', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await page.evaluate(() => {
    const line = (group, node, term) => `{"t":100,"group":"${group}","node":${node},"role":"leader","term":${term}}\n`;
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([line('shard-1', 1, 1) + line('shard-2', 1, 1)], 's1.log'));
    dataTransfer.items.add(new File([line('shard-1', 2, 1) + line('shard-2', 2, 2)], 's2.log'));
    window.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  });
  const shown = page.locator('.clusters [aria-current]');
  await shown.getByText('shard-1').waitFor();
  assert.match(await shown.textContent(), /2 servers, 2 elections.*1 property violated/);
  await page.locator('.clusters button', { hasText: 'shard-2' }).click();
  await shown.getByText('shard-2').waitFor();
  await watched.assertClean();
});

test('a log is followed while it grows, unless one looks back', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await page.evaluate(async () => {
    // A person would choose it from the disk; this one is the page's own.
    const folder = await window.navigator.storage.getDirectory();
    const handle = await folder.getFileHandle('live.log', { create: true });
    let written = 0;
    window.more = async (lines) => {
      const file = await handle.createWritable({ keepExistingData: true });
      const data = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
      await file.write({ type: 'write', position: written, data });
      written += data.length;
      await file.close();
    };
    window.showOpenFilePicker = async () => [handle];
    await window.more([{ t: 100, node: 1, role: 'leader', term: 1 }, { t: 110, node: 2, role: 'follower', term: 1 }]);
  });
  await page.getByRole('button', { name: 'Import logs' }).click();
  await page.getByRole('button', { name: 'Choose and follow…' }).click();
  const leads = (server) => page.locator(`[data-name=server-${server}].is-leader`).waitFor();
  await leads('S1');
  const election = (at, node, term) => page.evaluate((all) => window.more(all), [
    { t: at, node: 3 - node, role: 'follower', term }, { t: at + 5, node, role: 'leader', term },
  ]);
  await election(300, 2, 2);
  await leads('S2');
  // Who looks back is left there.
  await page.keyboard.press('Home');
  const clock = () => page.locator('.clock').textContent();
  await becomes(clock, (text) => text === '0:00.000');
  await election(500, 1, 3);
  await page.locator('.trace').getByText(/6 of 6 lines/).waitFor();
  assert.equal(await clock(), '0:00.000');
  await page.getByRole('button', { name: 'Follow', exact: true }).click();
  await page.getByRole('button', { name: 'Follow', exact: true }).click();
  await leads('S1');
  await watched.assertClean();
});
