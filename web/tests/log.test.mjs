// The log of another cluster in the page: by file, by drop and by paste.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, renameSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { ELECTED, becomes, openPage, together } from './support/browser.mjs';
import { choose } from './support/lab.mjs';
import { sample } from './support/sample.mjs';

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
  const watched = await openPage(here.browser, here.dist.url + ELECTED, {
    width: 1366, height: 650, ready: '.stage .server', ...options,
  });
  t.after(() => watched.close());
  return watched;
}

const FILE = { name: 'lab3b.log', mimeType: 'text/plain', buffer: Buffer.from(LOG) };

test('a log file opens at the first broken property, with the lines that show it', async (t) => {
  const watched = await open(t);
  const { page } = watched;
  await choose(page, 'Import logs');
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
  await choose(page, 'Import logs');
  await page.locator('.trace textarea').fill(LOG);
  await page.locator('.trace form button').click();
  await page.locator('.trace .counts').waitFor();
  assert.ok(await page.getByRole('button', { name: 'Settings', exact: true }).isDisabled());
  assert.ok(await page.getByRole('button', { name: 'Share', exact: true }).isDisabled());
  assert.equal(await page.locator('.composer, .client').count(), 0);
  await page.keyboard.press('c');
  await choose(page, 'New cluster');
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
  assert.match(await shown.textContent(), /servers: 2, elections: 2.*1 property violated/);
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
  await choose(page, 'Import logs');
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

test('a followed log is the same in UTF-8 and UTF-16, also if a write ends inside a character', async (t) => {
  const text = 'node=서버1 role=leader term=1\nnode=서버2 role=leader term=2\n';
  for (const encoding of ['utf8', 'utf16le']) {
    const bytes = [...Buffer.from(`\uFEFF${text}`, encoding)];
    const cut = Buffer.byteLength(`\uFEFF${text.slice(0, text.lastIndexOf('서'))}`, encoding) + 1;
    const watched = await open(t);
    const { page } = watched;
    const write = (position, part) => page.evaluate(async ([position, part]) => {
      const folder = await window.navigator.storage.getDirectory();
      const handle = await folder.getFileHandle('split.log', { create: true });
      const file = await handle.createWritable({ keepExistingData: position > 0 });
      await file.write({ type: 'write', position, data: new Uint8Array(part) });
      await file.close();
      window.showOpenFilePicker = async () => [handle];
    }, [position, part]);

    await write(0, bytes.slice(0, cut));
    await choose(page, 'Import logs');
    await page.getByRole('button', { name: 'Choose and follow…' }).click();
    await page.locator('.trace').getByText(/1 of 1 line/).waitFor();
    await write(cut, bytes.slice(cut));
    await page.locator('.trace').getByText(/2 of 2 lines/).waitFor();
    assert.deepEqual(await page.locator('.logs .log-name').allTextContents(), ['서버1', '서버2'], encoding);
    await watched.assertClean();
  }
});

/** Writes files into a temporary folder, and returns it. */
function folderOf(t, files) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-logs-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  for (const [path, data] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), data);
  }
  return folder;
}

/** Drops files from the disk, as the operating system does. */
async function drop(page, files) {
  const session = await page.context().newCDPSession(page);
  for (const type of ['dragEnter', 'dragOver', 'drop']) {
    await session.send('Input.dispatchDragEvent', { type, x: 300, y: 20, data: { items: [], files, dragOperationsMask: 1 } });
  }
}

for (const [fragment, ready] of sample([['#start', '.front:not(.is-painted)'], ['#own', '.cm-editor'], ['#lab', '.stage .server']])) {
  test(`a folder with an archive that is dropped on ${fragment} opens with its diagnosis`, async (t) => {
    const folder = folderOf(t, {
      'east/raft.log.1.gz': gzipSync('12:00:01 a1 became leader at term 5\n'),
      'east/raft.log': '12:00:09 peer b2 became inactive\n12:00:10 a1 stepped down to follower since quorum is not active\n',
      'west/raft.log': '12:00:01 b2 became follower at term 5\n',
      'notes.md': 'c3 became leader at term 5\n',
    });
    const watched = await openPage(here.browser, here.dist.lab.replace(/#.*/, '') + fragment, { width: 1366, height: 650, ready });
    t.after(() => watched.close());
    await drop(watched.page, [folder]);
    const diagnosis = watched.page.locator('.diagnosis');
    assert.match(await diagnosis.textContent(), /No leader since 12:00:10\. a1 lost its quorum.*a1 could not reach b2.*east\/raft\.log:1/);
    assert.equal(await diagnosis.locator('a').getAttribute('href'), '#lesson/cut-off-leader');
    assert.match(await watched.page.locator('.trace').textContent(), /4 of 4 lines.*not that of a log: .*notes\.md/);
    await watched.assertClean();
  });
}

test('files that another process is writing are opened and followed, also after rotation', async (t) => {
  const line = (time, node, role, term) => `${JSON.stringify({ t: time, node, role, term })}\n`;
  const folder = folderOf(t, { 'a.log': line(1, 1, 'leader', 1), 'b.log': line(1, 2, 'follower', 1).repeat(20_000) });
  const [a, b] = ['a.log', 'b.log'].map((name) => join(folder, name));
  const writes = `let t = 1; setInterval(() => fs.appendFileSync(process.argv[1], '{"t":' + ++t + ',"node":2,"term":1}\\n'), 10)`;
  const writer = spawn(process.execPath, ['-e', writes, b]);
  t.after(() => writer.kill());
  const watched = await open(t);
  const { page } = watched;
  await drop(page, [a, b]);
  await page.getByRole('button', { name: 'Follow', exact: true }).click();
  const lines = async () => Number(/(\d+) of \d+ lines/.exec(await page.locator('.trace').textContent())[1]);
  for (let round = 0; round < 3; round += 1) {
    const before = await lines();
    await becomes(lines, (count) => before < count);
  }
  writer.kill();
  renameSync(a, `${a}.1`);
  writeFileSync(a, line(900_000, 1, 'leader', 2));
  await page.locator('.diagnosis').getByText('last known leader, in term 2').waitFor();
  assert.ok(20_001 < await lines(), 'the history is kept');
  await watched.assertClean();
});

test('a file that is too large is refused before it is read', async (t) => {
  const file = join(folderOf(t, { 'huge.log': '' }), 'huge.log');
  truncateSync(file, 3 * 2 ** 30);
  const watched = await open(t);
  await drop(watched.page, [file]);
  await watched.page.getByText('Expected at most 256 MB').waitFor();
  await watched.assertClean();
});

test('each panel shows the names that the log has', async (t) => {
  const watched = await open(t, { width: 1440, height: 900 });
  const { page } = watched;
  const log = '12:00:01 vault-b2 became follower in term 5\n12:00:02 vault-a1 became leader in term 5\n';
  await choose(page, 'Import logs');
  await page.locator('.trace input[type=file]').setInputFiles({ ...FILE, buffer: Buffer.from(log) });
  await page.locator('.trace .counts').waitFor();
  assert.match(await page.locator('[data-name=server-S1]').textContent(), /vault-a1/);
  assert.deepEqual(await page.locator('.logs .log-name').allTextContents(), ['vault-a1', 'vault-b2']);
  await page.keyboard.press('Escape');
  await page.getByRole('img', { name: 'Leader: vault-a1' }).waitFor();
  assert.deepEqual(await page.locator('.bands title').allTextContents(), ['vault-a1', 'vault-b2']);
  assert.match(await page.locator('.story-row .sentence').first().innerText(), /^vault-a1 /);

  await choose(page, 'Import logs');
  const long = '12:00:01 vault-a1.vault-internal.example:8201 became candidate at term 12295\n';
  await page.locator('.trace input[type=file]').setInputFiles({ ...FILE, buffer: Buffer.from(long) });
  await page.locator('.trace', { hasText: '12295' }).waitFor();
  await page.keyboard.press('Escape');
  const headline = await page.locator('.why .sentence', { hasText: '12295' }).boundingBox();
  const panel = await page.locator('.panel.why').boundingBox();
  assert.ok(headline.x + headline.width <= panel.x + panel.width, 'a long sentence ends within its panel');
  await watched.assertClean();
});
