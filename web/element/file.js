// `embed-file.js`: reads the scenario file that an element's `src` names.

import { HEADER } from './syntax.js';

const TIMEOUT_MS = 30_000;

/**
 * The text of a file. The browser honours a byte-order mark, and otherwise assumes UTF-8.
 * @param {Blob} file
 * @returns {Promise<string>}
 */
function textOf(file) {
  const reader = new FileReader();
  // The copy has no type, so a charset that the server has guessed does not count.
  reader.readAsText(new Blob([file]));
  return new Promise((resolve, reject) => {
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
  });
}

/**
 * The text of a scenario file. Rejects with a message for the page's author.
 * @param {string} src
 * @returns {Promise<string>}
 */
export async function read(src) {
  const response = await fetch(src, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() => {
    const fix = location.protocol === 'file:' ? 'Serve this site over HTTP.' : 'Check the network, and that this page may fetch it.';
    throw new Error(`${src} did not load. ${fix}`);
  });
  const checkSource = 'Check that src is relative to this page, and that the site publishes the file.';
  if (!response.ok) throw new Error(`${response.url} returned HTTP ${response.status}. ${checkSource}`);

  const text = await textOf(await response.blob());
  if (text.includes('\uFFFD') || text.includes('\0')) {
    throw new Error(`${response.url} is not valid text. Save it as UTF-8.`);
  }
  if (!HEADER.test(text) || /^\s*</.test(text)) {
    throw new Error(`${response.url} does not start with "raft-scenario 1". ${checkSource}`);
  }
  return text;
}
