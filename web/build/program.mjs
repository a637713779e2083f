// The program: wasm-bindgen's script and the wasm files, which Trunk and the splitter have written under plain names.

import { createHash } from 'node:crypto';
import { readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { WEB, bundleText } from './bundle.mjs';

/** @import { Plugin } from 'esbuild' */

const NAME = 'raft-playground';

/**
 * Bundles the script, and gives all files one version, because they only work together. A part is named after the
 * downloads that need it, as in `raft-playground_card-tools.wasm`.
 * @param {string} folder
 * @param {boolean} minify
 */
export async function writeProgram(folder, minify) {
  const glue = join(folder, `${NAME}.js`);
  /** The script of a split program and `parts.js` import each other. @type {Plugin} */
  const neighbours = {
    name: 'neighbours',
    setup(bundler) {
      bundler.onResolve({ filter: /^\.\/parts\.js$/ }, () => ({ path: join(WEB, 'start/parts.js') }));
      bundler.onResolve({ filter: /^\.\/raft-playground\.js$/ }, () => ({ path: glue }));
    },
  };
  // wasm-bindgen names `parts.js` once for each import from it.
  const logOverride = /** @type {const} */ ({ 'duplicate-object-key': 'silent' });
  const script = await bundleText(glue, { format: 'esm', minify, logOverride, plugins: [neighbours] });
  await rm(glue);

  const modules = (await readdir(folder)).filter((file) => file.startsWith(NAME) && file.endsWith('.wasm')).sort();
  const hash = createHash('sha256').update(script);
  for (const file of modules) hash.update(await readFile(join(folder, file)));
  const stem = `${NAME}-${hash.digest('hex').slice(0, 8)}`;

  await writeFile(join(folder, `${stem}.js`), script);
  const parts = [];
  for (const file of modules) {
    const ending = file.slice(NAME.length);
    await rename(join(folder, file), join(folder, stem + ending));
    const downloads = ending.slice('_'.length, -'.wasm'.length).split('-');
    if (ending !== '_bg.wasm') parts.push({ download: downloads.join(' '), file: stem + ending });
  }
  return { script: `${stem}.js`, wasm: `${stem}_bg.wasm`, parts };
}
