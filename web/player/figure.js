// The Rust renderer (`crates/render-embed`), with access to files.

import { readFileSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import * as engine from './engine/engine.js';

/**
 * @typedef {object} Block
 * @property {string} info the options after `raft`
 * @property {string} text the contents
 * @property {string} file the Markdown file
 * @property {number} line the line of the opening fence, from 1
 *
 * @typedef {object} Options
 * @property {string} [playground] the URL of the player, to which a picture links
 * @property {string} [lang] the language of the pictures, unless a folder such as `zh-cn` names one
 *
 * @typedef {object} Figure
 * @property {Record<string, string>} attributes those of the <raft-playground>
 * @property {string} picture its contents, as SVG
 * @property {string[]} files the scenario files that were read
 * @property {string[]} warnings the doubts about the scenario, each with its file and line
 */

let isLoaded = false;

function load() {
  if (!isLoaded) engine.initSync({ module: readFileSync(new URL('./engine/engine_bg.wasm', import.meta.url)) });
  isLoaded = true;
  return engine;
}

/** @param {string} path */
function read(path) {
  try {
    return readFileSync(path);
  } catch {
    return undefined;
  }
}

/** The folders above a file that could name its language, the nearest first. @param {string} file */
function localeFolders(file) {
  return relative('.', dirname(file)).split(sep).filter((it) => /^[a-z]{2}([-_][a-z]{2,4})?$/i.test(it)).reverse();
}

/** Throws an error with file and line if the block is invalid. @param {Block} block @param {Options} [options] @returns {Figure} */
export function renderBlock({ info, text, file, line }, { playground = '/raft/', lang = 'en' } = {}) {
  const languages = [...localeFolders(file), lang].join(',');
  /** @type {string[]} */
  const files = [];
  const [picture, attributes, warnings] = load().renderBlock(info, text, file, line, playground.replace(/\/?$/, '/'), languages, (src) => {
    files.push(resolve(dirname(file), src));
    return read(files[files.length - 1]);
  });
  // A flag gets a value, because JSX drops an empty one.
  const entries = attributes.filter(([name, value]) => value || name !== 'src').map(([name, value]) => [name, value || 'true']);
  return { attributes: Object.fromEntries(entries), picture, files, warnings };
}

/** Renders the page at `path` in a built site. @param {Uint8Array} html @param {string} site @param {string} path @param {string} [playground] */
export function renderPage(html, site, path, playground) {
  return load().renderPage(html, site, path, playground, (file) => read(resolve(site, file)));
}
