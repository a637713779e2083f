// How soon the page finds each wrong line of `crates/sim-user-server/examples/wrong.rs`, and ends code that does not end.

import { execFileSync } from 'node:child_process';
import { openPage } from './browser.mjs';
import { editorOf } from './editor.mjs';

const LONGEST_MS = 15_000;

/**
 * The milliseconds from the press until a failure is there, and until it is shortened and shown.
 * @param {import('playwright-core').Browser} browser
 * @param {string} url
 */
export async function wrong(browser, url) {
  const command = ['run', '--quiet', '--package', 'own', '--example', 'wrong', '--', 'print'];
  const servers = execFileSync('cargo', command, { encoding: 'utf8' }).split('\f').slice(1);
  const watched = await openPage(browser, `${url}#own/all`, { ready: '.own-code', reducedMotion: 'reduce' });
  const { page } = watched;
  const editor = editorOf(page);
  const right = await editor.code();
  for (const line of ['while (true) {}', 'this.electionTimeout()', 'new Array(1e9).fill(0)', 'new Array(4e9).reverse()']) {
    servers.push(`// ${line}\n${right.replace('electionTimeout() {', `$& ${line};`)}`);
  }
  // After one search the button searches at once.
  for (const name of ['Run my code', 'Now break it', 'Stop']) await page.getByRole('button', { name }).click();
  const rows = [];
  for (const code of servers) {
    await editor.fill(code);
    await editor.field.press('ControlOrMeta+Enter');
    const begin = Date.now();
    const until = (text) => page.waitForFunction((it) => !new RegExp(it).test(document.querySelector('h1').textContent), text, { timeout: LONGEST_MS, polling: 20 })
      .then(() => Date.now() - begin, () => undefined);
    const found = await until('no failure yet');
    const shown = found && await until('One cluster failed|running your code');
    const [rule] = await page.locator('.own-proof > p b').allTextContents();
    rows.push({ line: code.split('\n')[0].slice(3), found, shown, rule });
  }
  await watched.close();
  return rows;
}
