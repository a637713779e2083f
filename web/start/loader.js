// Starts the page, and downloads its other parts when the program asks (`web/src/downloads.rs`). The files' names
// change with their contents, so index.html lists them. A failure at the start is shown in the card that index.html
// holds ready; where not even this file runs, styles show the card after some seconds.

import { ENGLISH_TEXTS, LANGUAGE_CODES } from 'build:languages';
import { currentLocation, screenAt } from './route.js';

/**
 * A language's `loader.json`, with the titles of the lessons.
 * @typedef {object} Texts
 * @property {string} opening
 * @property {Record<string, string>} titles
 * @property {Record<string, string>} [first] the headings of the empty lab, by their English text
 * @property {Record<string, string>} [card]
 * @property {string[]} [front] the text nodes of the prerendered first screen
 */

/**
 * Carries the history's entry through a reload, which reads it before the page has saved its last change. If the address
 * changes while a reload waits for the network, Chromium even loads the old address without its saved visit.
 */
function keepVisitThroughReload() {
  const key = 'raft-playground.reload';
  let requested = '';
  const carry = () => {
    try {
      sessionStorage.removeItem(key);
      if (history.state) sessionStorage.setItem(key, JSON.stringify({ requested, address: location.href, state: history.state }));
    } catch {
      // The storage is full or disabled.
    }
  };
  addEventListener('pagehide', carry);
  addEventListener('beforeunload', () => {
    requested = location.href;
    // The program's own listener, which saves, must come first.
    removeEventListener('pagehide', carry);
    addEventListener('pagehide', carry);
  });

  try {
    const saved = JSON.parse(sessionStorage.getItem(key) ?? '{}');
    sessionStorage.removeItem(key);
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    if (navigation?.type === 'reload' && [saved.requested, saved.address].includes(location.href)) history.replaceState(saved.state, '', saved.address);
  } catch {
    // Without storage, the address alone opens the run.
  }
}

const isFramed = window.parent !== window;
if (!isFramed) keepVisitThroughReload();

const root = document.documentElement;
const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
// The export to a single file needs the page as it came.
const pageAsBuilt = `<!doctype html>\n${root.outerHTML.replace(/ data-(waits|theme|pressed)="\w*"/g, '')}`;
root.dataset.loader = 'runs';
// Such a file opens with the run that it was saved with.
const { run } = root.dataset;
if (run && location.hash.length < 2 && !history.state) location.replace(`#${run}`);
const query = new URLSearchParams(location.search);
if (query.has('embed')) root.dataset.embed = '';
// From another origin, `embed.js` cannot otherwise tell a slow player from a host's error page.
if (isFramed) window.parent.postMessage({ raftPlaygroundLoading: true }, '*');
// A presenter's keys must change slides again after a click in the player. Only a host of the same origin can be seen.
const element = /** @type {ShadowRoot | undefined} */ (window.frameElement?.getRootNode())?.host;
if (element?.closest('.reveal, [data-marpit-svg]')) {
  document.addEventListener('click', (event) => {
    const isTyping = /** @type {Element} */ (event.target).matches('input, select, textarea');
    if (event.detail > 0 && !isTyping) setTimeout(() => window.parent.focus());
  });
}
const screen = screenAt(currentLocation());
// A host's own policy may have blocked `early.js`, which sets this too. The prerendered first screen has no question.
if (screen !== 'front' || location.hash.startsWith('#start/')) root.dataset.waits ??= '';

const url = (/** @type {string} */ file) => new URL(file, document.baseURI).href;

/** The files of a download. A program in one piece has none. @param {string} name */
const filesOf = (name) => Array.from(document.querySelectorAll(`meta[data-download~="${name}"]`), (it) => url(it.getAttribute('content') ?? ''));

/** The running or finished request for each file. @type {Map<string, Promise<WebAssembly.Module | string>>} */
const requests = new Map();
/** The contents of each complete download. @type {Map<string, (WebAssembly.Module | string)[]>} */
const complete = new Map();

/** Fetches a part of the program or a text. The error has `isOutdated` if the host has another build. @param {string} file */
async function fetchFile(file) {
  const response = await fetch(file);
  const type = response.headers.get('content-type') ?? '';
  // A single-page application answers every path with its page.
  const isOutdated = [403, 404, 410].includes(response.status) || response.ok && type.includes('html');
  if (isOutdated || !response.ok) throw Object.assign(new Error(`${file}: HTTP ${response.status}, ${type}`), { isOutdated, file });
  if (type === 'application/wasm') return WebAssembly.compileStreaming(response);
  return file.endsWith('.wasm') ? WebAssembly.compile(await response.arrayBuffer()) : response.text();
}

/** Downloads the files of this name. Each arrives once; after a failure, the next call tries it again. @param {string} name */
async function download(name) {
  const contents = await Promise.all(filesOf(name).map((file) => {
    const request = requests.get(file) ?? fetchFile(file);
    requests.set(file, request);
    request.catch(() => requests.delete(file));
    return request;
  }));
  if (name.endsWith('-styles') && !complete.has(name)) addStyles(name, String(contents[0]));
  complete.set(name, contents);
  if (LANGUAGE_CODES.includes(name)) keepOffline(name);
  return contents;
}

/**
 * Applies styles after all others, but those of a whole screen before those of its tools.
 * @param {string} name
 * @param {string} text
 */
function addStyles(name, text) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(text);
  // The page's styles include a figure's, and so replace them.
  if (name === 'page-styles' && complete.has('figure-styles')) document.adoptedStyleSheets[0] = sheet;
  else if (name === 'page-styles' || name === 'figure-styles' && !complete.has('page-styles')) document.adoptedStyleSheets.unshift(sheet);
  else if (name !== 'figure-styles') document.adoptedStyleSheets.push(sheet);
}

/** The milliseconds after the program's start in which nobody has aimed at a control yet. */
const SETTLING_MS = 300;
/** True once that time has passed. */
let hasSettled = false;

/** Applies the typeface, unless it arrives so late that it would move a control. The next visit then has it. */
async function loadFont() {
  const source = url(find('meta[data-font]').getAttribute('content') ?? '');
  const face = await new FontFace('Inter', `url("${source}")`, { weight: '400 700' }).load();
  if (!hasSettled) document.fonts.add(face);
}

/** Asks the service worker to keep a language, which it does not do for readers of the others. @param {string} code */
function keepOffline(code) {
  const keep = [...filesOf(code), ...filesOf(`${code}-loader`)];
  if (!run && !isFramed && keep.length) navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage({ keep }));
}

/** The exercises have files of their own, which a single file lacks. */
async function loadOwn() {
  if (js.startsWith('data:')) throw new Error('one file');
  return (await import('../own/own.js')).start();
}

/** Loads the scenario editor, and returns a function that creates one. */
async function loadEditor() {
  if (js.startsWith('data:')) throw new Error('one file');
  const { ScenarioEditor } = await import('../editor/index.js');
  return (/** @type {ConstructorParameters<typeof ScenarioEditor>} */ ...parts) => new ScenarioEditor(...parts);
}

/** The language that the program will choose. */
function chooseLanguage() {
  let chosen;
  try {
    chosen = query.has('embed') ? query.get('lang') : localStorage.getItem('raft-playground.language');
  } catch { /* Without storage, nothing was chosen. */ }
  const codes = [chosen, ...navigator.languages].map((code) => (code || '').slice(0, 2).toLowerCase());
  return codes.find((code) => LANGUAGE_CODES.includes(code)) ?? 'en';
}

/** Translates what is shown until the program starts. @param {Texts} texts */
function translate({ first = {}, front = [], titles, opening }) {
  if (front.length) root.lang = language;
  for (const heading of document.querySelectorAll('.panel-head h2, .wait')) {
    const text = /** @type {Text} */ (heading.lastChild);
    text.data = first[text.data] ?? text.data;
  }
  for (const link of document.querySelectorAll('[data-course] .is-painted [data-page]')) {
    link.setAttribute('href', `${root.dataset.course}${language}/${link.getAttribute('data-page')}`);
  }
  const nodes = document.createTreeWalker(find('.is-painted'), NodeFilter.SHOW_TEXT);
  for (const text of front) /** @type {Text} */ (nodes.nextNode()).data = text;
  if (!('waits' in root.dataset)) return;
  const [, lesson = ''] = /^#lesson\/([\w-]+)/.exec(location.hash) ?? [];
  /** @type {Text} */ (find('.wait').lastChild).data = Object.hasOwn(titles, lesson) ? `${titles[lesson]}…` : opening;
}

/** Shows why the page did not start. @param {unknown} error @param {Texts} [texts] */
function fail(error, texts) {
  const card = find('.card');
  // The page has started, and the card is gone.
  if (!card) throw error;
  for (const [name, text] of Object.entries({ ...texts?.card, error: String(error) })) find(`.card [data-text=${name}]`).textContent = text;
  if (texts?.card) card.lang = language;
  find('.card details').hidden = false;
  const [again, tab] = card.querySelectorAll('a');
  again.href = tab.href = location.href;
  again.onclick = () => location.reload();
  tab.hidden = !isFramed;
  root.dataset.loader = 'failed';
  // The page around it may have a picture to show instead.
  if (isFramed) window.parent.postMessage({ raftPlayground: 1, failed: true }, '*');
}

/** True if the reader has asked for nothing to be downloaded in advance. */
function savesData() {
  return Boolean(Reflect.get(navigator, 'connection')?.saveData);
}

/** Installs the service worker, or looks for a new one. Registering again would revive one that has just removed itself. @param {string} script */
async function installWorker(script) {
  const workers = navigator.serviceWorker;
  if (workers.controller?.scriptURL === script) await (await workers.getRegistration())?.update();
  else if (!savesData()) await workers.register(script);
}

/** Repeats a click on the prerendered first screen, once the program has replaced that. */
function repeatEarlyClick() {
  const painted = find('.is-painted');
  const observer = new MutationObserver(() => {
    if (painted.isConnected) return;
    observer.disconnect();
    const { pressed } = root.dataset;
    if (pressed) /** @type {HTMLElement | undefined} */ (document.querySelectorAll('.front button')[Number(pressed)])?.click();
  });
  observer.observe(document.body, { childList: true, subtree: true });
}

const { js = '', wasm = '' } = find('script[data-wasm]').dataset;
const language = chooseLanguage();
Object.assign(globalThis, { pageAsBuilt, loadOwn, loadEditor, savesData, download, downloaded: (/** @type {string} */ name) => complete.get(name) });
// Without its texts, the page is in English.
/** @type {Promise<Texts>} */
const texts = download(`${language}-loader`)
  .then(([json]) => (json ? JSON.parse(String(json)) : ENGLISH_TEXTS))
  .catch(() => ENGLISH_TEXTS);

// Without its typeface, the page has the system's.
loadFont().catch(() => {});

try {
  const [painted] = find('.is-painted').getAnimations({ subtree: true });
  // The program continues from the moment that is shown.
  painted?.ready.then(() => { root.dataset.since = String(painted.startTime); }, () => {});
  // `web/src/root.rs` decides; this only saves a round trip.
  const needsLessons = screen !== 'front' && (history.state || /^#(lesson|own|continue)\b/.test(location.hash));
  const [{ default: start }, program] = await Promise.all([
    import(url(js)), fetchFile(url(wasm)), download(screen), needsLessons && download('lessons'),
    download(screen === 'figure' ? 'figure-styles' : 'page-styles'),
    download(language).catch(() => {}), texts.then(translate),
  ]);
  repeatEarlyClick();
  await start({ module_or_path: program });
  setTimeout(() => { hasSettled = true; }, SETTLING_MS);
  // Without HTTPS only a loopback address allows a worker. Its ports serve other applications too, so a test opts in
  // by setting `offlineWorker` to `worker.js?offline`.
  const worker = location.protocol === 'https:' ? 'worker.js' : Reflect.get(globalThis, 'offlineWorker');
  if (worker && !isFramed && !run) installWorker(url(worker)).catch(() => {});
} catch (error) {
  // A failed import does not name its file.
  const { file = js } = Object(error);
  const isReloading = !file.startsWith('data:') && await Reflect.get(globalThis, 'reloadIfReplaced')?.(file);
  if (!isReloading) fail(error, await texts);
}
