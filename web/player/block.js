// A `raft` code block as the attributes of a <raft-playground>, checked with the engine at build time.

import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Playground, initSync } from './engine/engine.js';

const OPTIONS = ['src', 'height', 'title', 'panels', 'controls', 'readonly', 'autoplay', 'loop', 'start', 'end', 'speed', 'theme', 'lang'];
const OPTIONS_LINE = /^[ \t]*#[ \t]*embed:(.*)$/im;

/**
 * @typedef {object} Block
 * @property {string} info the options after `raft`
 * @property {string} text the contents
 * @property {string} file the Markdown file
 * @property {number} line the line of the opening fence, from 1
 */

let isLoaded = false;

/** The engine's objection to a run, or an empty string. @param {ConstructorParameters<typeof Playground>[0]} run */
function objection(run) {
  if (!isLoaded) initSync({ module: readFileSync(new URL('./engine/engine_bg.wasm', import.meta.url)) });
  isLoaded = true;
  try {
    new Playground(run).free();
    return '';
  } catch (error) {
    return /** @type {Error} */ (error).message;
  }
}

/** The `src` of a scenario. @param {string} text @param {string} file @param {number} offset the lines before it in the file */
function inline(text, file, offset) {
  const errors = objection({ scenario: text });
  if (!errors) return `scenario/${encodeURIComponent(text)}`;
  const located = errors.split('\n').map((error) => {
    const [, line = '1', column = '1', message] = /^(?:line (\d+), column (\d+): )?(.*)/i.exec(error) ?? [];
    return `${file}:${offset + Number(line)}:${column}: ${message}`;
  });
  throw new Error(located.join('\n'));
}

/** @param {string} file */
function read(file) {
  const bytes = readFileSync(file);
  return new TextDecoder({ 255: 'utf-16le', 254: 'utf-16be' }[bytes[0]]).decode(bytes);
}

/** Throws an error with file and line if the block is invalid. @param {Block} block @returns {Record<string, string>} */
export function attributesOf({ info, text, file, line }) {
  /** @type {(message: string) => never} */
  const fail = (message) => {
    throw new Error(`${file}:${line}:1: ${message}`);
  };
  /** @type {Record<string, string>} */
  const attributes = {};
  const [comment = '', more = ''] = OPTIONS_LINE.exec(text) ?? [];
  // A flag gets a value, because JSX drops an empty one.
  for (const [, name, value = 'true'] of `${info} ${more}`.matchAll(/([^\s=]+)(?:=("[^"]*"|\S*))?/g)) {
    if (OPTIONS.includes(name)) attributes[name] = value.replaceAll('"', '');
    else if (name !== 'moving') fail(`expected one of ${OPTIONS.join(', ')}, found ${name}`);
  }
  const { src } = attributes;
  if (text.replace(comment, '').trim()) {
    if (src) fail('expected src or a scenario, found both');
    attributes.src = inline(`${text.trimEnd()}\n`, file, line);
  } else if (/^(?![a-z]+:\/\/|\/)[^#]*\.raft$/i.test(src)) {
    const path = resolve(dirname(file), src);
    let scenario;
    try {
      scenario = read(path);
    } catch {
      fail(`cannot read ${path}; src is relative to the Markdown file`);
    }
    attributes.src = inline(scenario, path, 0);
  } else if (src && !/\.raft$/i.test(src)) {
    const error = objection({ link: src });
    if (error) fail(error);
  }
  return attributes;
}
