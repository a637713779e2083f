// The service worker, with the list of the files that it keeps.

import { hash } from 'node:crypto';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { WEB, bundleText } from './bundle.mjs';

/** The files that it does not keep: itself, a copy of the page, types, and the large files of the exercises, which few readers need. */
const NOT_KEPT = /^(worker\.js$|index\.htm$|embed\.d\.ts$|quickjs|own-editor)/;

/** The first 32 bits of SHA-256, as the worker computes them. @param {Buffer | string} contents */
const sumOf = (contents) => hash('sha256', contents, 'buffer').readUInt32BE();

/** The contents of each file in a folder, by its name. @param {string} folder */
export async function readFolder(folder) {
  const entries = await readdir(folder, { withFileTypes: true });
  const names = entries.filter((entry) => entry.isFile()).map(({ name }) => name).sort();
  return new Map(await Promise.all(names.map(async (name) => /** @type {const} */ ([name, await readFile(join(folder, name))]))));
}

/**
 * The worker of a build. Without files it keeps nothing, and removes its predecessor.
 * @param {Map<string, Buffer>} [files]
 */
export async function workerScript(files) {
  const kept = [...files ?? []].filter(([name]) => !NOT_KEPT.test(name));
  const list = kept.map(([name, contents]) => {
    if (!name.endsWith('.html')) return [name, [contents.length, sumOf(contents)]];
    // The sum only makes the version change with the page.
    return [name, { names: kept.map(([other]) => other).filter((other) => contents.includes(other)), sum: sumOf(contents) }];
  });

  const json = JSON.stringify(Object.fromEntries(list));
  // Another worker is another version, though it keeps the same files.
  const version = sumOf(json + await readFile(join(WEB, 'worker.js'), 'utf8')).toString(16);
  const define = { VERSION: JSON.stringify(version), FILES: files ? json : 'undefined' };
  return bundleText('worker.js', { define, bundle: false, format: undefined });
}
