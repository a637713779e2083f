// Loads the player into an iframe, on hosts that treat the address of a folder in different ways.

import { TIMEOUT_MS } from './page.js';

/** The version of the message protocol. */
export const VERSION = 1;
/** The time within which a player says that it is loading, once its document is there. */
const ANNOUNCEMENT_MS = 1500;

/**
 * Gives a frame its address, and waits for the player's greeting. It may still come after a failure.
 * @param {HTMLIFrameElement} frame
 * @param {URL} url
 * @param {AbortSignal} signal ends the wait
 * @param {(origin: string) => void} onGreeting
 * @param {(message: string) => void} onFailure
 */
export function loadFrame(frame, url, signal, onGreeting, onFailure) {
  /** True once the document in the frame is known to be a player. */
  let isPlayer = false;
  /** @type {ReturnType<typeof setTimeout>} */
  let deadline;
  const stopWaiting = () => clearTimeout(deadline);
  const isFolder = () => url.pathname.endsWith('/');

  /** @param {string} pathname */
  function go(pathname) {
    url.pathname = pathname;
    frame.src = url.href;
    // A frame never loads if the host answers with a download, or not at all.
    waitFor(TIMEOUT_MS, giveUp);
  }

  /** @param {number} ms @param {() => void} onTimeout */
  function waitFor(ms, onTimeout) {
    stopWaiting();
    deadline = setTimeout(onTimeout, ms);
  }

  /** @param {string} message */
  function fail(message) {
    stopWaiting();
    onFailure(message);
  }

  function giveUp() {
    fail(`The player at ${url.origin}${url.pathname} did not load. Check the network, the player's files, and that frame-src and X-Frame-Options allow it.`);
  }

  /** S3 answers a folder's URL with an error, and Vite's development server with the site itself. */
  function tryIndex() {
    if (isFolder()) go(`${url.pathname}index.html`);
    else giveUp();
  }

  /** Looks at the document that the frame has loaded. Only one of the same origin can be inspected. */
  function inspect() {
    const page = frame.contentDocument;
    if (page?.URL === 'about:blank') return;

    // A host that drops the trailing slash breaks the player's relative URLs, and also redirects `index.html`.
    if (page && `${page.location.pathname}/` === url.pathname.replace(/index\.html$/, '')) go(`${page.location.pathname}/index.htm`);
    else if (isPlayer || page?.querySelector('html[data-run]')) return;
    // A frame that the browser refuses looks like a page of another origin, but never greets.
    else if (!page) waitFor(url.origin === self.origin ? 0 : ANNOUNCEMENT_MS, tryIndex);
    else if (isFolder()) tryIndex();
    else fail(`There is no player at ${url.pathname}. Copy the player's files there.`);
  }

  /** @param {MessageEvent} event */
  function onMessage({ source, origin, data }) {
    if (source !== frame.contentWindow) return;
    if (data?.raftPlaygroundLoading) {
      isPlayer = true;
      waitFor(TIMEOUT_MS, giveUp);
    }
    if (!data?.raftPlayground) return;

    isPlayer = true;
    stopWaiting();
    // In a page without an origin, a frame may have none either.
    const isExpected = origin === url.origin || (origin === 'null' && self.origin === 'null');
    if (!isExpected) fail(`The playground moved to ${origin}: write that address in src.`);
    else if (data.raftPlayground !== VERSION) fail(`This page's embed.js speaks version ${VERSION}, the player ${data.raftPlayground}.`);
    else if (data.failed) fail("The playground could not start. Check the network, the player's files, and that script-src allows 'wasm-unsafe-eval'.");
    else onGreeting(origin);
  }

  if (url.origin !== location.origin) {
    frame.sandbox = 'allow-scripts allow-same-origin allow-forms allow-downloads allow-popups allow-popups-to-escape-sandbox';
  }
  frame.addEventListener('load', inspect, { signal });
  addEventListener('message', onMessage, { signal });
  signal.onabort = stopWaiting;
  go(url.pathname);
}
