// `raft-playground render`: pictures for the embeds of a built site, as `raft-lab render` makes them.

import { readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { renderPage } from './figure.js';

/** The HTML files below a folder. Links, hidden folders and `node_modules` are skipped. @param {string} root @returns {string[]} */
function pages(root, folder = '') {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = folder + entry.name;
    if (entry.isDirectory()) return /^(\.|node_modules$)/.test(entry.name) ? [] : pages(root, `${path}/`);
    return entry.isFile() && /\.html?$/i.test(entry.name) ? [path] : [];
  });
}

/** Replaces a file at once, so that an interruption leaves no half of it. @param {string} file @param {Uint8Array} bytes */
function replace(file, bytes) {
  const temporary = `${file}.raft-tmp`;
  try {
    writeFileSync(temporary, bytes, { mode: statSync(file).mode });
    renameSync(temporary, file);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/**
 * Renders all pages, and writes them only if none has an error. Returns the exit code.
 * @param {string} site
 * @param {string} [playground]
 * @param {boolean} [isStrict] True if warnings are errors.
 */
export function render(site, playground, isStrict) {
  const [root, paths] = statSync(site).isFile() ? [dirname(site), [basename(site)]] : [site, pages(site).sort()];
  if (!paths.length) throw new Error(`${site}: expected HTML files, found none; build the site first`);
  /** @type {[string, Uint8Array][]} */
  const changed = [];
  const errors = [];
  const reported = new Set();
  let figures = 0;
  for (const path of paths) {
    const html = readFileSync(join(root, path));
    try {
      const [rendered, count, warnings, advisories] = renderPage(html, root, path, playground);
      for (const warning of warnings.filter((it) => !reported.has(it))) {
        reported.add(warning);
        if (isStrict && !advisories.includes(warning)) errors.push(warning);
        else console.error(warning);
      }
      figures += count;
      if (!html.equals(rendered)) changed.push([join(root, path), rendered]);
    } catch (error) {
      errors.push(/** @type {Error} */ (error).message);
    }
  }
  if (errors.length) {
    console.error(`${errors.join('\n')}\nNo file was changed.`);
    return 1;
  }
  for (const [file, bytes] of changed) replace(file, bytes);
  console.log(`figures: ${figures}; pages changed: ${changed.length} of ${paths.length}`);
  return 0;
}
