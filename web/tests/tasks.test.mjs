// Figures that their reader operates, in somebody else's site. `course.test.mjs` has those of the articles.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { becomes, openPage, servePages, together } from './support/browser.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

const TASK = readFileSync(new URL('../../crates/scenario/lessons/tasks/majority.raft', import.meta.url), 'utf8')
  .replace('button Restart S3', 'button &lt;b>Restart&lt;/b> S3');
const pageWith = (body) => `<!doctype html><html lang="en"><meta charset="utf-8"><script src="${here.dist.url}embed.js"></script>${body}`;

function rendered(html) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-task-'));
  writeFileSync(join(folder, 'index.html'), html);
  execFileSync(fileURLToPath(new URL('../../target/debug/raft-lab', import.meta.url)), ['render', folder]);
  const result = readFileSync(join(folder, 'index.html'), 'utf8');
  rmSync(folder, { recursive: true });
  return result;
}

async function open(t, html, options) {
  const host = await servePages({ '/': html });
  const watched = await openPage(here.browser, host.url, { silence: 0, ...options });
  t.after(() => watched.close().then(host.close));
  return watched;
}

const SOURCES = {
  'a code block': () => pageWith(`<pre class="raft">${TASK}</pre>`),
  'a rendered code block': () => rendered(pageWith(`<pre class="raft">${TASK}</pre>`)),
  'a rendered element': () => rendered(pageWith(`<raft-playground><pre>${TASK}</pre></raft-playground>`)),
};

for (const [name, html] of sample(Object.entries(SOURCES))) {
  test(`the task of ${name} is solved by keyboard, and keeps its height`, async (t) => {
    const { page, pageErrors } = await open(t, html(), { width: 390, reducedMotion: 'reduce' });
    const task = page.getByRole('group', { name: 'Get x = 2 committed.' });
    const says = (pattern) => task.getByRole('status').getByText(pattern).waitFor();
    const height = async () => (await page.locator('raft-playground').boundingBox()).height;

    await task.getByRole('button', { name: 'Write x = 2' }).press('Enter');
    await task.getByRole('button', { name: 'Write x = 2', disabled: true }).waitFor();
    await page.frameLocator('iframe').getByText('on 2 of 5 servers').waitFor();
    await page.keyboard.press('Enter');
    await says(/has been sent/);
    const before = await height();
    assert.ok(before < 664, `${before} pixels do not fit a phone`);

    await page.keyboard.press('Tab');
    assert.equal(await task.locator(':focus').textContent(), '<b>Restart</b> S3');
    await page.keyboard.press('Space');
    await says(/Three copies of five/);
    assert.equal(await height(), before);

    await task.getByRole('button', { name: 'Start again' }).press('Enter');
    await says(/Get x = 2 committed/);
    assert.equal(await task.locator(':focus').textContent(), 'Write x = 2');
    assert.equal(await task.getByRole('button', { disabled: false }).count(), 2);

    await page.locator('raft-playground').evaluate((it) => it.open('servers=3'));
    await task.waitFor({ state: 'hidden' });
    assert.deepEqual(pageErrors, []);
  });
}

test('a good first move after a win is a new try, and no mistake', async (t) => {
  const { page } = await open(t, SOURCES['a code block'](), { reducedMotion: 'reduce' });
  const task = page.locator('.raft-task');
  await task.getByRole('button', { name: 'Write x = 2' }).click();
  await task.getByRole('button', { name: 'Write x = 2', disabled: true }).waitFor();
  await task.getByRole('button', { name: 'S3' }).click();
  await page.locator('.raft-won').waitFor();

  await task.getByRole('button', { name: 'Write x = 2', disabled: false }).click();
  await task.getByRole('status').getByText(/^New try/).waitFor();
  assert.equal(await page.locator('.raft-missed').count(), 0);
});

test('a crash at the end of a recording plays on to an election, and Start again takes it back', SLOW, async (t) => {
  const element = '<raft-playground src="lesson/way-of-a-command" panels="stage" start="430ms" end="430ms"></raft-playground>';
  const { page } = await open(t, pageWith(element), { pace: 8 });
  const state = () => page.locator('raft-playground').evaluate((it) => it.state());
  const leader = ({ servers }) => servers.find((it) => it.standing === 'leader')?.id;
  const before = await state();

  await page.frameLocator('iframe').getByRole('button', { name: /^S1/ }).click();
  await becomes(state, (it) => !it.playing && ['S2', 'S3'].includes(leader(it)));
  await page.frameLocator('iframe').getByRole('button', { name: 'Start again' }).click();
  await becomes(state, (it) => it.digest === before.digest);

  await page.locator('raft-playground').evaluate((it) => it.act('crash S1'));
  const { playing, time } = await state();
  assert.deepEqual([playing, time], [false, 430]);
});

test('a task whose script does not arrive says so, and Retry brings its buttons', SLOW, async (t) => {
  for (const html of Object.values(SOURCES).slice(0, 2)) {
    const { page } = await open(t, html(), { reducedMotion: 'reduce' });
    await page.route('**/embed-task.js', (route) => route.abort());
    await page.reload();
    await page.getByRole('alert').getByText('embed-task.js').waitFor();

    await page.unroute('**/embed-task.js');
    await page.getByRole('button', { name: 'Retry' }).click();
    await page.getByRole('button', { name: 'Write x = 2' }).click();
    await page.frameLocator('iframe').getByText('on 2 of 5 servers').waitFor();
    assert.equal(await page.getByRole('alert').count(), 0);
  }
});

test('an author tries a task in the editor and in Share, and its text stays', SLOW, async (t) => {
  const address = `${here.dist.url}#scenario/${encodeURIComponent(TASK)};text`;
  const watched = await openPage(here.browser, address, { ready: '.task-preview', pace: 8 });
  t.after(() => watched.close());
  const { page } = watched;
  const solve = async (place) => {
    const task = place.locator('.task-preview');
    await task.getByText('The task passes its check.').waitFor({ state: 'attached' });
    await task.getByRole('button', { name: 'Write x = 2' }).click();
    await task.getByRole('button', { name: /Restart.* S3$/ }).click();
    await task.getByRole('status').getByText('Three copies of five').waitFor();
  };

  await page.getByText('Try the task').click();
  await solve(page);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('radio', { name: 'Documentation site' }).check();
  await solve(page.getByRole('dialog'));
  assert.doesNotMatch(await page.getByRole('textbox', { name: 'Code' }).inputValue(), /^at .* (put x 2|restart)/m);
  assert.deepEqual([await page.locator('.undo:enabled').count(), watched.pageErrors], [0, []]);
});
