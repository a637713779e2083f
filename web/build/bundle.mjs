// The one configuration of esbuild.

import { build } from 'esbuild';
import { readFile, readdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import postcss from 'postcss';
import customMedia from 'postcss-custom-media';
import { languageModule, textFiles } from './texts.mjs';

/** @import { BuildOptions, Metafile, Plugin } from 'esbuild' */
/** @typedef {Metafile['outputs'][string]} Output */

export const WEB = resolve(import.meta.dirname, '..');

/** Provides `build:languages`, and each file of `textFiles` as `build:NAME`. @type {Plugin} */
const texts = {
  name: 'texts',
  setup(bundler) {
    bundler.onResolve({ filter: /^build:/ }, ({ path }) => ({ path: path.slice('build:'.length), namespace: 'build' }));
    bundler.onLoad({ filter: /./, namespace: 'build' }, async ({ path }) => {
      if (path === 'languages') return { contents: await languageModule() };
      return { contents: (await textFiles()).find(({ file }) => file === path)?.text, loader: 'copy' };
    });
  },
};

/** Expands the names of `styles/media.css`, which browsers do not read yet, and gives a script a stylesheet's text. @type {Plugin} */
const styles = {
  name: 'styles',
  setup(bundler) {
    bundler.onResolve({ filter: /\.css$/ }, ({ path, kind, resolveDir }) => {
      if (kind !== 'import-statement') return undefined;
      return { path: join(resolveDir, path).slice(WEB.length + 1), namespace: 'text' };
    });
    bundler.onLoad({ filter: /./, namespace: 'text' }, async ({ path }) => ({ contents: await bundleText(path), loader: 'text' }));

    bundler.onLoad({ filter: /\.css$/, namespace: 'file' }, async ({ path }) => {
      const source = await readFile(path, 'utf8');
      if (!/@media .*\(--/.test(source)) return undefined;
      const names = await readFile(join(WEB, 'styles/media.css'), 'utf8');
      return { contents: (await postcss([customMedia()]).process(source + names, { from: path })).css, loader: 'css' };
    });
  },
};

/** @type {BuildOptions} */
const DEFAULTS = {
  absWorkingDir: WEB,
  bundle: true,
  format: 'esm',
  charset: 'utf8',
  entryNames: '[name]-[hash]',
  plugins: [texts, styles],
  logLevel: 'warning',
};

/**
 * Bundles scripts or stylesheets. Returns the name of each entry's file, and what went into it.
 * @param {Record<string, string>} entries the source of each, relative to `web`
 * @param {BuildOptions} options
 */
export async function bundle(entries, options) {
  /** @type {Record<string, string>} */
  const names = {};
  /** @type {Record<string, Output>} */
  const outputs = {};

  const { metafile } = await build({ ...DEFAULTS, entryPoints: entries, ...options, metafile: true });
  for (const [name, entry] of Object.entries(entries)) {
    const found = Object.entries(metafile.outputs).find(([, output]) => (output.entryPoint ?? Object.keys(output.inputs)[0]) === entry);
    if (!found) continue;
    names[name] = basename(found[0]);
    outputs[name] = found[1];
  }
  return { names, outputs };
}

/** The minified text of a classic script or a stylesheet. @param {string} entry @param {BuildOptions} [options] */
export async function bundleText(entry, options) {
  const { outputFiles } = await build({ ...DEFAULTS, entryPoints: [entry], format: 'iife', minify: true, ...options, write: false });
  return outputFiles[0].text.trimEnd();
}

/** The licences of the npm packages in a file. @param {Output} output */
export async function licencesOf({ inputs }) {
  const packages = new Set(Object.keys(inputs).flatMap((path) => /(?<=node_modules\/)(?:@[^/]+\/)?[^/]+/.exec(path) ?? []));
  const licences = [];
  for (const name of [...packages].sort()) {
    const folder = join(WEB, 'node_modules', name);
    const file = (await readdir(folder)).find((candidate) => /^license/i.test(candidate)) ?? 'LICENSE';
    licences.push(`${name}\n\n${await readFile(join(folder, file), 'utf8')}`);
  }
  return licences.join('\n');
}
