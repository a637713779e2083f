// Captures the views of `support/views.mjs`, and shows those that changed since the accepted run on one sheet.
// `cargo xtask screenshots --diff` runs it, and `--accept` makes its last capture the baseline.

import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { launch, serveDist } from './support/browser.mjs';
import { looksTheSame } from './support/images.mjs';
import { LOCALES } from './support/languages.mjs';
import { VIEWS, visit } from './support/views.mjs';

const FOLDER = fileURLToPath(new URL('../../target/screenshots', import.meta.url));
const ACCEPTED = join(FOLDER, 'accepted');
const CURRENT = join(FOLDER, 'current');
const SHEET = join(FOLDER, 'changes.html');

const STYLE = `body { font: 16px system-ui; margin: 1rem } table { width: 100%; table-layout: fixed; border-spacing: 0.5rem }
  th { text-align: left } td { vertical-align: top } img { display: block; max-width: 100%; max-height: 90vh; outline: 1px solid #888 }
  .difference { display: grid; justify-items: start; isolation: isolate; filter: invert(1) contrast(4) }
  .difference img { grid-area: 1 / 1; outline: none } .difference img + img { mix-blend-mode: difference }`;

/** Captures every view at every size: in English in both themes, and in the other languages in the light one. */
async function capture() {
  // An interrupted capture must not be accepted, so the folder gets its name last.
  const part = `${CURRENT}.part`;
  for (const stale of [part, CURRENT, SHEET]) rmSync(stale, { recursive: true, force: true });
  mkdirSync(part, { recursive: true });
  // A tile that is repainted in part has other pixels at its edges.
  const here = { browser: await launch(/** @type {object} */ ({ args: ['--disable-partial-raster'] })), dist: await serveDist() };
  // The address is part of some views, and its port changes.
  const address = 'dialog input, dialog textarea';
  try {
    await Promise.all(LOCALES.map((locale) => visit(here, Object.values(VIEWS).flat(), locale, async (page, view, size) => {
      /** @type {('light' | 'dark')[]} */
      const themes = locale.startsWith('en') ? ['dark', 'light'] : ['light'];
      for (const colorScheme of themes) {
        await page.emulateMedia({ colorScheme });
        const path = join(part, `${view}, ${size}, ${locale}, ${colorScheme}.png`);
        await page.screenshot({ path, fullPage: true, animations: 'disabled', mask: [page.locator(address)], maskColor: '#888' });
      }
    })));
  } finally {
    await Promise.all([here.browser.close(), here.dist.close()]);
  }
  renameSync(part, CURRENT);
}

function accept() {
  rmSync(ACCEPTED, { recursive: true, force: true });
  rmSync(SHEET, { force: true });
  cpSync(CURRENT, ACCEPTED, { recursive: true });
  console.log(`${readdirSync(ACCEPTED).length} screenshots are the baseline, in ${ACCEPTED}`);
}

/** @param {string} name */
function hasChanged(name) {
  const before = join(ACCEPTED, name);
  const after = join(CURRENT, name);
  return !existsSync(before) || !existsSync(after) || !looksTheSame(readFileSync(before), readFileSync(after));
}

/** @param {string} name */
function rowsOf(name) {
  const [before, after] = ['accepted', 'current'].map((folder) => {
    const exists = existsSync(join(FOLDER, folder, name));
    return exists ? `<img src="${folder}/${encodeURIComponent(name)}" alt="${folder}">` : 'none';
  });
  return `<tr><th colspan="3">${name}<tr><td>${before}<td>${after}<td><div class="difference">${before}${after}</div>\n`;
}

function compare() {
  const names = [...new Set([...readdirSync(ACCEPTED), ...readdirSync(CURRENT)])].sort();
  const changed = names.filter(hasChanged);
  for (const name of changed) console.log(name);
  console.log(`${changed.length} of ${names.length} screenshots changed`);
  if (changed.length === 0) return;
  const table = `<table><tr><th>Before<th>After<th>Difference\n${changed.map(rowsOf).join('')}</table>`;
  writeFileSync(SHEET, `<!doctype html><meta charset="utf-8"><title>Changed screenshots</title><style>${STYLE}</style>${table}`);
  console.log(`Review them in ${SHEET}, then run \`cargo xtask screenshots --accept\`.`);
}

if (!process.argv.includes('--accept')) {
  console.log('Capturing every view, which takes a minute or two.');
  await capture();
  if (existsSync(ACCEPTED)) compare();
  else accept();
} else if (existsSync(CURRENT)) {
  accept();
} else {
  console.error('There is nothing to accept: run `cargo xtask screenshots --diff` first.');
  process.exitCode = 1;
}
