// Starts the page. Its own element names the files, whose names change with their contents. What
// fails is said in the card that index.html holds ready; where not even this file runs, styles show
// the card after some seconds.
const root = document.documentElement;
// As one file it is saved as it came.
globalThis.pageAsBuilt = `<!doctype html>\n${root.outerHTML.replace(/ data-(waits|theme|pressed)="\w*"/g, '')}`;
root.dataset.loader = 'runs';
// Saved so, it opens with the run that it was saved with.
const { run } = root.dataset;
if (run && location.hash.length < 2 && !history.state) location.replace(`#${run}`);
// Within another page it is not the page that shows first.
if (new URLSearchParams(location.search).has('embed')) root.dataset.embed = '';

/** The `loader.json` of each language, by its code; the build writes them here. */
const TEXTS = {};
/** The language that the program will choose, of those that it speaks. */
function language() {
  let chosen;
  try {
    chosen = 'embed' in root.dataset ? new URLSearchParams(location.search).get('lang') : localStorage.getItem('raft-playground.language');
  } catch { /* What is forbidden was not chosen here. */ }
  const short = [chosen, ...navigator.languages].map((code) => (code || '').slice(0, 2).toLowerCase());
  return short.find((code) => Object.hasOwn(TEXTS, code)) ?? 'en';
}
// A host whose own policy forbids the page's first script has not been asked what the address names.
if (!/^#?(start\b(?!\/)|$)/.test(location.hash) || window.parent !== window) root.dataset.waits = '';
const spoken = language();
const words = TEXTS[spoken];
if (words.front) {
  for (const one of document.querySelectorAll('.panel-head h2, .wait')) {
    const text = one.lastChild;
    text.data = words.first[text.data] ?? text.data;
  }
  const texts = document.createTreeWalker(document.querySelector('.is-painted'), NodeFilter.SHOW_TEXT);
  for (const said of words.front) texts.nextNode().data = said;
}

/** The title of each lesson by language; the build writes them here. */
const TITLES = {};
// Whoever comes for a lesson reads its title meanwhile.
if ('waits' in root.dataset) {
  const [, name] = /^#lesson\/([\w-]+)/.exec(location.hash) ?? [];
  const title = TITLES[name]?.[spoken] ?? TITLES[name]?.en;
  document.querySelector('.wait').lastChild.data = title ? `${title}…` : words.opening;
}

const files = document.querySelector('script[data-wasm]').dataset;
const { js, wasm, rest } = files;
const address = (file) => new URL(file, document.baseURI).href;

// The program is in two parts, and the first seconds need the first one alone. What needs the other
// before it has arrived waits for it here.
let arrived;
const load = async () => { arrived = globalThis.rest ?? await compiled(rest); };
/** A part of the program, also from a host that names another type for it, which no stream takes. */
async function compiled(file) {
  const answer = await fetch(address(file));
  if (answer.headers.get('content-type') === 'application/wasm') return WebAssembly.compileStreaming(answer);
  return WebAssembly.compile(await answer.arrayBuffer());
}
globalThis.loadTheRest = () => {
  if (!rest || globalThis.rest) return;
  globalThis.rest = arrived ?? new WebAssembly.Module(bytesOf(address(rest)));
  new WebAssembly.Instance(globalThis.rest, { '': globalThis.program });
};
/** A connection that broke is tried again, less and less often. */
function complete(loading, pause = 2_000) {
  loading.then(globalThis.loadTheRest, () => setTimeout(() => complete(load(), 2 * pause), pause));
}
// The texts of each language but English are a file of their own. Who reads them gets them with the
// program, and others when it runs. The program asks for them before it speaks; false if they cannot be had.
const texts = {};
async function fetchTexts(code) {
  texts[code] = await compiled(files[code]);
}
globalThis.loadTexts = (code) => {
  if (!files[code] || texts[code] === 'there') return true;
  try {
    texts[code] ??= new WebAssembly.Module(bytesOf(address(files[code])));
    new WebAssembly.Instance(texts[code], { '': globalThis.program });
  } catch {
    return false;
  }
  texts[code] = 'there';
  return true;
};
// The exercises have files of their own, which a page in one file lacks.
globalThis.loadOwn = async () => {
  if (js.startsWith('data:')) throw new Error('one file');
  return (await import(address('own.js'))).start();
};
function bytesOf(url) {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  return Uint8Array.from(request.response, (letter) => letter.charCodeAt(0));
}

function fail(error) {
  const card = document.querySelector('.card');
  // The page had started: what stands there is its own.
  if (!card) throw error;
  const put = (what, text) => {
    card.querySelector(`[data-text=${what}]`).textContent = text;
  };
  if (words.card) {
    for (const [what, text] of Object.entries(words.card)) put(what, text);
    card.lang = spoken;
  }
  put('error', String(error));
  card.querySelector('details').hidden = false;
  const [again, tab] = card.querySelectorAll('a');
  again.href = tab.href = location.href;
  again.onclick = () => location.reload();
  tab.hidden = window.parent === window;
  root.dataset.loader = 'failed';
  // The page around it may have a picture to show instead.
  if (window.parent !== window) window.parent.postMessage({ raftPlayground: 1, failed: true }, '*');
}

try {
  const { default: start } = await import(address(js));
  const [painted] = document.querySelector('.is-painted').getAnimations({ subtree: true });
  // The program goes on from the moment that is shown.
  painted?.ready.then(() => { root.dataset.since = painted.startTime; }, () => {});
  // Who comes for another run needs more than the first seconds of this one.
  const whole = rest && 'waits' in root.dataset && load();
  const program = fetch(address(wasm));
  // Without them the page speaks English.
  if (files[spoken]) await fetchTexts(spoken).catch(() => {});
  if (whole) await whole.catch(() => {});
  await start({ module_or_path: program });
  const { pressed } = root.dataset;
  if (pressed) document.querySelectorAll('.front button')[pressed]?.click();
  if (rest) complete(whole || load());
  // An embed has no language menu, and loads other texts on demand.
  for (const code of 'embed' in root.dataset ? [] : Object.keys(TEXTS)) {
    if (files[code] && code !== spoken) fetchTexts(code).then(() => globalThis.loadTexts(code), () => {});
  }
  // Without a network next time. Where it is forbidden, or the host is no safe one, there is none.
  // Without HTTPS only a loopback address allows a worker. Its ports serve other applications too, so it needs an opt-in.
  const worker = location.protocol === 'https:' ? 'worker.js' : globalThis.offlineWorker;
  if (worker && window.parent === window && !run) navigator.serviceWorker?.register(address(worker)).catch(() => {});
} catch (error) {
  fail(error);
}
