// The scripts that only some pages need. They are classic scripts, because a module from another host needs CORS, so the
// build puts the exports of each on its own tag.

import { HOME, TIMEOUT_MS, create } from './page.js';

/**
 * @typedef {object} Scripts
 * @property {typeof import('./blocks.js')} blocks
 * @property {typeof import('./file.js')} file
 * @property {typeof import('./task.js')} task
 */

/** @type {Map<string, Promise<any>>} */
const requests = new Map();

/**
 * Loads `embed-NAME.js` once. After a failure, the next call tries again.
 * @template {keyof Scripts} Name
 * @param {Name} name
 * @returns {Promise<Scripts[Name]>}
 */
export function loadScript(name) {
  const file = `embed-${name}.js`;
  const request = requests.get(name) ?? new Promise((resolve, reject) => {
    if (!HOME) throw new Error(`${file} loads only if embed.js has a <script> tag of its own.`);
    const fail = () => reject(new Error(`${file} did not load. Check the network.`));
    const tag = create('script', { src: HOME + file, onload: () => resolve(tag), onerror: fail });
    document.head.append(tag);
    setTimeout(fail, TIMEOUT_MS);
  });

  requests.set(name, request);
  request.catch(() => requests.delete(name));
  return request;
}
