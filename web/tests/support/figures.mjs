// Sites with figures, for the tests of their pictures and of printing.

import { execFileSync } from 'node:child_process';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DIST, openPage, serveDist } from './browser.mjs';

const LAB = fileURLToPath(new URL('../../../target/debug/raft-lab', import.meta.url));
export const LESSON = 'src=lesson/cut-off-leader start=1.1s';
export const block = (options) => `<pre><code class="language-raft"># embed: ${options}</code></pre>`;

/** A site with the player in `raft/` and this body. */
export async function build(t, body, { renders = true, head = '' } = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-figures-'));
  t.after(() => rm(folder, { recursive: true }));
  // The published player has no course, whose figures `render` would draw again.
  await cp(DIST, join(folder, 'raft'), { recursive: true, filter: (path) => ![join(DIST, 'course'), join(DIST, 'manual')].includes(path) });
  await writeFile(join(folder, 'a.raft'), 'raft-scenario 1\nservers 3\n');
  const script = renders ? '' : '<script defer src="raft/embed.js"></script>';
  await writeFile(join(folder, 'index.html'), `<!doctype html><html lang="en"><head><meta charset="utf-8"><link rel="icon" href="data:,">${head || script}</head>
    <body style="max-width: 720px; margin: 16px">${body}`);
  if (renders) execFileSync(LAB, ['render', folder, '--playground', 'raft']);
  return folder;
}

/** Returns a function that builds a site and opens it in the browser of `here`. */
export function sites(here) {
  return async (t, body, { renders, head, ...options } = {}) => {
    const host = await serveDist(await build(t, body, { renders, head }));
    const watched = await openPage(here.browser, host.url, { width: 1280, height: 800, ...options });
    t.after(() => watched.close().then(host.close));
    const embeds = watched.page.locator('raft-playground');
    return { watched, page: watched.page, embeds, state: (place = 0) => embeds.nth(place).evaluate((it) => it.state()) };
  };
}

export const WRITES = 'raft-scenario 1\nservers 3\nat 0us timeout S1\nat 300ms put lock alice\nend 1s';
export const PUZZLE = await readFile(new URL('../../../crates/scenario/puzzles/late-message.raft', import.meta.url), 'utf8');
export const element = (text, attributes = '') => `<raft-playground ${attributes}><pre>${text}</pre></raft-playground>`;
/** The pixels of a player that its frame cuts off. */
export const hiddenHeight = (embed) => embed.frameLocator('iframe').locator('html').evaluate((root) => {
  const scrollers = [root, ...root.querySelectorAll('.puzzle')];
  return Math.max(...scrollers.map((it) => it.scrollHeight - it.clientHeight));
});
