// The build of the website's scripts, styles and file names. `cargo xtask` runs it; ARCHITECTURE.md has the steps around it.
//
//   node web/build/main.mjs page FOLDER [--release]   completes the page that Trunk has put into FOLDER
//   node web/build/main.mjs search FOLDER             writes the search of the course into FOLDER

import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { WEB, bundle, bundleText, licencesOf } from './bundle.mjs';
import { writeFont } from './font.mjs';
import { writeGallery, writeIndex } from './html.mjs';
import { writeProgram } from './program.mjs';
import { textFiles } from './texts.mjs';
import { readFolder, workerScript } from './worker.mjs';

/** The stylesheets that arrive with a part of the program, by the name of their download (`web/src/split.rs`). */
const STYLES = {
  'page-styles': 'page.css',
  'figure-styles': 'figure.css',
  'card-styles': 'card/index.css',
  'dialog-styles': 'dialogs/index.css',
  'tool-styles': 'tools/index.css',
  'algorithm-styles': 'algorithm/index.css',
  'puzzle-styles': 'puzzles/index.css',
};

/** Writes the scripts that other sites load. They keep their names. @param {string} outdir @param {boolean} minify */
async function writeElement(outdir, minify) {
  // A classic script is read in the encoding of its page, which may be another site's.
  const options = /** @type {const} */ ({ outdir, minify, format: 'iife', charset: 'ascii', entryNames: '[name]' });
  await bundle({ embed: 'element/index.js' }, options);
  await bundle({ 'embed-blocks': 'element/blocks.js', 'embed-file': 'element/file.js', 'embed-task': 'element/task.js' }, {
    ...options,
    globalName: 'exports',
    banner: { js: '(()=>{' },
    footer: { js: 'Object.assign(document.currentScript,exports)})();' },
  });
  await copyFile(join(WEB, 'embed.d.ts'), join(outdir, 'embed.d.ts'));
}

/** Writes the loader, and the modules that it imports on demand with their licences. @param {string} outdir @param {boolean} minify */
async function writeLoader(outdir, minify) {
  const quickjs = '@jitl/quickjs-ng-wasmfile-release-sync';
  const { names, outputs } = await bundle({
    loader: 'start/loader.js',
    own: 'own/own.js',
    'own-engine': 'own/own-engine.js',
    'own-editor': 'editor/index.js',
    quickjs: `${quickjs}/emscripten-module`,
  }, { outdir, minify, splitting: true, loader: { '.wasm': 'file' }, assetNames: 'quickjs-[hash]' });

  await writeFile(join(outdir, 'own-editor.txt'), await licencesOf(outputs['own-editor']));
  await copyFile(join(WEB, 'node_modules', quickjs, 'LICENSE'), join(outdir, 'quickjs.txt'));
  return names.loader;
}

/** Writes the stylesheets and the texts that the program downloads when it needs them. @param {string} outdir */
async function writeDownloads(outdir) {
  const styles = Object.entries(STYLES).map(([download, file]) => ({ download, name: file.split(/[./]/)[0], entry: `styles/${file}` }));
  const texts = (await textFiles()).map(({ download, file }) => ({ download, name: file.split('.')[0], entry: `build:${file}` }));

  const downloads = [];
  for (const { download, name, entry } of [...styles, ...texts]) {
    const { names } = await bundle({ [name]: entry }, { outdir, minify: true, entryNames: 'raft-playground-[hash]_[name]' });
    downloads.push({ download, file: names[name] });
  }
  return downloads;
}

/** @param {string} outdir @param {boolean} isRelease */
async function buildPage(outdir, isRelease) {
  const [program, loader, downloads, styles, gallery, earlyScript] = await Promise.all([
    writeProgram(outdir, isRelease),
    writeLoader(outdir, isRelease),
    writeDownloads(outdir),
    bundleText('styles/page.css', { minify: true }),
    bundle({ script: 'gallery/gallery.js', styles: 'gallery/gallery.css' }, { outdir, minify: isRelease, format: 'iife', entryNames: 'gallery-[hash]' }),
    bundleText('start/early.js'),
    writeElement(outdir, isRelease),
    writeFont(outdir),
  ]);

  await writeGallery(outdir, gallery.names);
  await writeIndex(outdir, { ...program, downloads: [...program.parts, ...downloads], loader, styles, earlyScript });
  // `embed.js` loads this copy from hosts that redirect both `raft/` and `raft/index.html` to `raft`.
  await writeFile(join(outdir, 'index.htm'), await readFile(join(outdir, 'index.html')));
  await writeFile(join(outdir, 'worker.js'), await workerScript(isRelease ? await readFolder(outdir) : undefined));
}

/** @param {string} outdir */
async function buildSearch(outdir) {
  const { outputs } = await bundle({ search: 'course/search.js' }, { outdir, minify: true, entryNames: '[name]' });
  await writeFile(join(outdir, 'search.txt'), await licencesOf(outputs.search));
}

const { positionals: [task, folder], values } = parseArgs({ allowPositionals: true, options: { release: { type: 'boolean', default: false } } });
if (task === 'page' && folder) await buildPage(resolve(folder), values.release);
else if (task === 'search' && folder) await buildSearch(resolve(folder));
else throw new Error('expected `page FOLDER [--release]` or `search FOLDER`');
