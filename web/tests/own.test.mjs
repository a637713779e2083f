// The exercises: somebody's code in the page, in its threads, in a link and in raft-lab.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { DIST, openPage, settles, stands, together } from './support/browser.mjs';
import { editorOf } from './support/editor.mjs';
import { faults } from './support/faults.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();
const LAB = fileURLToPath(new URL('../../target/debug/raft-lab', import.meta.url));

async function open(t, fragment, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + fragment, { ready: '.own-code', reducedMotion: 'reduce', ...options });
  t.after(() => watched.close());
  const { page } = watched;
  page.setDefaultTimeout(60_000);
  const press = (name) => page.getByRole('button', { name }).first().click();
  return {
    page,
    press,
    editor: editorOf(page),
    says: (text) => page.locator('.own-say').filter({ hasText: text }).waitFor(),
    helped: async () => {
      for (const name of ['Show me how', 'Show me the lines', 'Write them for me']) await press(name);
    },
    /** Threads load their files late, but nothing comes from elsewhere. */
    clean: () => {
      const elsewhere = watched.requests.filter(({ url }) => !url.startsWith(here.dist.url));
      assert.deepEqual([watched.consoleErrors, watched.pageErrors, watched.violations, elsewhere], [[], [], [], []]);
    },
  };
}

test('two typed lines elect a leader, and the vote fails twice more before it holds', SLOW, async (t) => {
  const { page, press, says, editor, helped, clean } = await open(t, '#own', { reducedMotion: 'no-preference' });
  assert.deepEqual(await faults(page), []);
  await press('Run my code');
  await says('Two leaders! S3 cannot say no.');
  assert.match(await page.locator('.is-blamed').evaluate((it) => it.textContent + it.dataset.says), /voteGranted: true.*yes to S1, yes to S2/);
  assert.deepEqual(await faults(page), []);
  await press('Teach S3 to say no');
  await page.keyboard.type('if (this.votedFor) return { voteGranted: false }\nthis.votedFor = candidate');
  assert.match(await editor.code(), /\n {4}if \(this.*\n {4}this/);
  await page.keyboard.press('ControlOrMeta+Enter');
  await says('S1 leads, and your code elected it!');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await press('Now break it');
  await says('S3 crashed, and forgot its vote.');
  await helped();
  await says('S2 is the leader, but it lacks');
  await helped();
  await says(/0 clusters, and no failure yet/);
  await page.locator('.own-dots path[d^=M]').first().waitFor({ state: 'attached' });
  await press('Stop');
  await says('No failure in');
  const code = await editor.code();
  await page.reload();
  assert.equal(await editor.code(), code);
  clean();
});

test('on a phone the log and the commit are solved by choosing lines', SLOW, async (t) => {
  const { page, press, says, clean } = await open(t, '#own/2', { width: 390, height: 844, hasTouch: true });
  await press('Run my code');
  await press('Never truncate');
  await page.locator('.has-failed').waitFor();
  await press('Truncate only at');
  await press('Now break it');
  await says('though its log differs');
  await press('the term prevLogTerm');
  await says(/\d0 clusters/);
  await page.getByRole('link', { name: 'When is it safe?' }).click();
  await press('Run my code');
  await says('Copies were not enough.');
  await press('from the current term');
  await says('no committed entry is lost');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth));
  assert.ok(await page.locator('.cm-scroller').evaluate((code) => code.scrollWidth <= code.clientWidth));
  clean();
});

test('code that never ends is ended, and no code reaches the browser', async (t) => {
  const { page, says, editor, press, clean } = await open(t, '#own');
  const template = await editor.code();
  // On a busy machine the silence may come before the limit.
  for (const [line, said] of [
    ['while (true) {}', /A loop never ends|exceeded the time limit/],
    ['this.requestVote({ term })', 'overflowed the stack'],
    ['new Array(4e9).reverse()', /A loop never ends|exceeded the time limit/],
    ['new Array(1e7).fill(0)', 'no verdict'],
    ["'a'.repeat(2e6).indexOf(`${'a'.repeat(1e5)}b`)", 'no verdict'],
    ['throw new Error([typeof fetch, typeof document, typeof localStorage, typeof postMessage].join())', 'has an error'],
  ]) {
    await editor.fill(template.replace('\n\n', `\n${line}\n`));
    await press('Run my code');
    await says(said);
  }
  assert.equal(await page.locator('.own-proof pre').textContent(), 'undefined,undefined,undefined,undefined');
  await editor.fill(template.replace('\n\n', '\nconst sparse = new Array(3); sparse.push(1); throw new Error(`keys: ${Object.keys(sparse)}`)\n'));
  await press('Run my code');
  assert.equal(await page.locator('.own-proof pre', { hasText: 'keys' }).textContent(), 'keys: 3');
  await editor.fill(template.replace('\n\n', '\nthis.votedfor = candidate\n'));
  await press('Run my code');
  await press('Correct it');
  await says('Two leaders!');
  await editor.fill(template.replace('\n\n', '\nif x\n'));
  await page.locator('.is-blamed', { hasText: 'if x' }).waitFor();
  clean();
});

test('a link plays in a fresh profile, and the lab and raft-lab have its digest', async (t) => {
  const mine = await open(t, '#own/3');
  await mine.editor.fill(`// 내 코드\n${await mine.editor.code()}`);
  await mine.press('Run my code');
  await mine.says('Copies were not enough.');
  await mine.press('Share');
  const { hash } = new URL(await mine.page.locator('.own-link input').inputValue());
  const { page, press, says, clean } = await open(t, hash);
  await says('Your line 10 let S1 commit');
  assert.match(await page.locator('.own-notice').textContent(), /runs shared code/);
  const [file] = await Promise.all([page.waitForEvent('download'), press('Save the file')]);
  assert.equal(readFileSync(await file.path(), 'utf8'), await mine.editor.code());
  await press('See the whole run in the lab');
  const engine = () => page.locator('.bar .badge').getAttribute('data-engine');
  const atFailure = await engine();
  assert.equal(await page.getByRole('button', { name: /^(Members…|Rules)$/ }).count(), 0);
  await page.reload();
  assert.equal(await engine(), atFailure);
  await page.goBack();
  await says('Copies were not enough.');
  await mine.helped();
  await mine.says('no committed entry is lost');
  await mine.press('See the whole run in the lab');
  await mine.press('Scenario');
  await mine.page.locator('.file-menu summary').click();
  const [saved] = await Promise.all([mine.page.waitForEvent('download'), mine.press('Save as a file')]);
  const input = readFileSync(await saved.path(), 'utf8').replace(/^end .*\n/m, '').replace(/^program/m, 'end 1s\nprogram');
  const [, digest] = /^digest +(\w+)/m.exec(execFileSync(LAB, ['run', '-'], { input, encoding: 'utf8' }));
  assert.match(await mine.page.locator('.bar .badge').getAttribute('data-engine'), new RegExp(`${digest}$`));
  clean();
});

test('the last question leads there, and the engine is loaded only then', async (t) => {
  const { page, press, says } = await open(t, '#start', { ready: '.front:not(.is-painted)' });
  await press('Can you break it?');
  await press('I give up');
  const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name).join());
  assert.doesNotMatch(loaded + readFileSync(`${DIST}/worker.js`, 'utf8'), /quickjs|own-editor/);
  await page.getByRole('link', { name: 'Write the rules yourself' }).click();
  await says('S1 and S2 both want to lead.');
});

test('an arrow runs from S3 to the line that will answer, at any size of the window', async (t) => {
  const { page } = await open(t, '#own');
  for (const [width, height] of sample([[1440, 900], [1280, 585]])) {
    await page.setViewportSize({ width, height });
    await stands(page);
    const [wire, server, line] = await Promise.all(['.own-wire path', '.at-2 .front-server', '.is-next'].map((it) => page.locator(it).evaluate((one) => one.getBoundingClientRect().toJSON())));
    assert.ok(Math.abs(wire.left - server.right) < 8 && Math.abs(wire.right - (await page.locator('.own-code').boundingBox()).x) < 8);
    assert.ok(line.top < wire.top && wire.top < line.bottom);
  }
});

test('the caret follows a failure into another section', async (t) => {
  const { page, press, says, editor, helped } = await open(t, '#own');
  await press('Run my code');
  await helped();
  await press('Now break it');
  await says('forgot its vote');
  await page.getByRole('button', { name: 'When a candidate requests', expanded: false }).waitFor();
  await editor.field.pressSequentially(' // here');
  assert.match(await editor.code(), /memory: .* \/\/ here\n/);
  await press('When a candidate requests');
  await page.getByText('requestVote({').waitFor();
});

test('a reload in the lab keeps every branch of own code, and a button leads back to the code', async (t) => {
  const { page, press } = await open(t, '#own');
  await press('Run my code');
  await press('See the whole run in the lab');
  await page.locator('.stage .server').first().waitFor();
  for (const key of ['ArrowLeft', 'ArrowLeft', '3', 'c']) await page.keyboard.press(key);
  await settles(page);
  const seen = async () => [await page.locator('.branches').first().textContent(), await page.locator('.bar .badge').getAttribute('data-engine')];
  const before = await seen();
  assert.match(before[0], /2/);
  await page.reload();
  assert.deepEqual(await seen(), before);
  await press('Settings');
  await page.locator('.drawer .settings').first().waitFor();
  assert.equal(await page.locator('.profiles').count(), 0, 'a profile needs our algorithm');
  await press('Back to the code');
  await page.locator('.own-code').first().waitFor();
});

test('typing, buttons and a pasted file share one undo history', async (t) => {
  const { press, says, editor, helped } = await open(t, '#own');
  const versions = [];
  for (const change of [
    () => editor.field.pressSequentially('  '),
    () => press('Run my code').then(helped).then(() => says('your code elected it')),
    () => editor.fill('server({\n  heartbeat() {},\n\n  disk: {},\n})\n'),
    () => press('Start over'),
  ]) {
    versions.unshift(await editor.code());
    await change();
  }
  assert.equal(new Set(versions).size, 4);
  for (const code of versions) {
    await editor.field.press('ControlOrMeta+z');
    assert.equal(await editor.code(), code);
  }
});

test('typing over a selection replaces closed sections too, without a console error', async (t) => {
  for (const address of ['#own', '#own/all']) {
    const { page, editor, clean } = await open(t, address);
    await editor.field.press('ControlOrMeta+a');
    await page.keyboard.insertText('x');
    assert.equal(await editor.code(), 'x');
    await editor.field.press('ControlOrMeta+a');
    await editor.field.press('(');
    assert.equal(await editor.code(), '(x)');
    clean();
  }
});

test('Tab indents a selection, the server API is completed, and an apostrophe stays', async (t) => {
  const { page, editor, clean } = await open(t, '#own/all');
  await editor.fill('a\nb');
  for (const key of ['ControlOrMeta+a', 'Tab', 'ControlOrMeta+End', 'Enter']) await page.keyboard.press(key);
  await page.keyboard.type('this.voted');
  await page.getByRole('option', { name: /^votedFor/ }).click();
  await page.keyboard.type(" = 'it’s'");
  assert.match(await editor.code(), /^ {2}a\n {2}b\n *this.votedFor = 'it’s'$/);
  clean();
});

test('code survives a second tab, Start over and a reload, and full storage gives a warning', async (t) => {
  const { page, press, editor } = await open(t, '#own/2');
  const other = await page.context().newPage();
  await other.goto(page.url());
  await editorOf(other).field.waitFor();
  const mine = `// mine\n${await editor.code()}`;
  await editor.fill(mine);
  await other.getByText('// mine').waitFor();
  await editorOf(other).field.press('ControlOrMeta+End');
  await other.keyboard.type('// more');
  await page.getByText('// more').waitFor();
  await other.close();
  await press('Start over');
  await page.reload();
  await press('Bring my code back');
  assert.equal(await editor.code(), `${mine}// more`);

  await page.evaluate(() => {
    for (let size = 1 << 23; size; size >>= 1) {
      try { window.localStorage.setItem(`f${size}`, 'x'.repeat(size)); } catch { /* too large: the next is smaller */ }
    }
  });
  await editor.fill(`${mine}// ${'long '.repeat(20)}`);
  await page.getByRole('alert').filter({ hasText: 'not saved' }).waitFor();
  await page.getByRole('link', { name: 'Who leads?' }).click();
  await page.getByText('requestVote({').waitFor();
  assert.ok(await page.evaluate(() => !window.dispatchEvent(new window.Event('beforeunload', { cancelable: true }))));
  await page.goBack();
  await page.getByText('// long long').waitFor();
});

test('console output and an exception show in the exercise and in the lab', SLOW, async (t) => {
  const { page, press, says, editor, clean } = await open(t, '#own');
  await editor.fill((await editor.code()).replace('\n\n', '\nconsole.log("asked by", new Set([candidate]))\nif (/2/.test(candidate)) votedFor\n'));
  await press('Run my code');
  await says('S3 stopped at your line 5.');
  assert.equal(await page.locator('.own-console').textContent(), '111ms S3 › asked by Set {"S1"}\n114ms S3 › asked by Set {"S2"}\n');
  await press('See the whole run in the lab');
  await page.locator('.why').getByText('S3 › asked by Set {"S1"}').waitFor();
  assert.equal(await page.locator('.printed circle').count(), 2);
  await press('S3 stopped in requestVote');
  await page.locator('.is-blamed', { hasText: 'test(candidate)' }).waitFor();
  clean();
});

test('the built-ins that raft-lab has work in the page too', SLOW, async (t) => {
  const { page, press, says } = await open(t, '#own/all');
  for (const name of ['private-fields', 'top-level-state', 'commit-on-all', 'durable-commit', 'factory-closure', 'immutable-log', 'sticky-follower']) {
    await page.locator('[type=file]').setInputFiles(fileURLToPath(new URL(`../../crates/sim-user-server/tests/servers/${name}.js`, import.meta.url)));
    await says('But that was only one run');
    await press('Start over');
  }
});

test('an exception while the lab is playing leads to its line, and is tried again', SLOW, async (t) => {
  const { page, press, says, editor } = await open(t, '#own/all');
  await editor.fill(`let beats = 0\n${(await editor.code()).replace('heartbeat() {', '$& if (++beats === 16) throw new Error("late")')}`);
  await press('Run my code');
  await says('your code elected it');
  await press('See the whole run in the lab');
  await press('Play');
  await press('S2 stopped in heartbeat');
  await says('S2 stopped at your line 57');
  await press('Try again');
  await page.locator('.own-proof pre', { hasText: 'late' }).waitFor();
});
