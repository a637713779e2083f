// The service worker: the page without a network, after it was loaded once.
//
// What it keeps is one build, whole: every file is compared with the sum that its build gave it, and
// none is put beside those of another. A new build waits until no page of the old one is open, or
// takes over when the only one is reloaded; a second tab shows the old build.
//
// VERSION and FILES (name: [length, sum]) are defined by `build/worker.mjs`. Without
// files it is the page being worked on, of which nothing may be kept. Hosts inject code into HTML, so
// an HTML file has { names } instead: the files that it refers to, whose hashes identify the build.

const { scope } = registration;
// A host may have several playgrounds, each in a folder of its own, and they share the caches.
const OURS = `raft-playground ${scope} `;
const CACHE = OURS + VERSION;
// A loopback port serves other applications too. There this worker only removes its predecessor and itself,
// unless it was registered as `worker.js?offline`.
const IS_LOOPBACK = /(^|\.)localhost$|^127[\d.]+$|^\[::1]/.test(location.hostname);
const IS_ENABLED = FILES && (!IS_LOOPBACK || location.search === '?offline');
/** The number of failed installations after which the old build is no longer served. */
const MAX_FAILURES = 3;

addEventListener('install', (event) => event.waitUntil(IS_ENABLED ? keep() : uninstallEarly()));
addEventListener('activate', (event) => event.waitUntil(IS_ENABLED ? deleteCaches(CACHE) : uninstall()));
addEventListener('message', (event) => {
  if (event.data === 'take over') skipWaiting();
  else if (IS_ENABLED) event.waitUntil(keepLanguage(event.data?.keep?.map(nameOf) ?? []));
});

/** The language of a file with translations. Those are kept only for their readers. */
const languageOf = (name) => /_([a-z]{2})\.(txt|json)$/.exec(name)?.[1];

async function keepLanguage(names) {
  const cache = await caches.open(CACHE);
  for (const name of names.filter((it) => it in FILES)) {
    if (!await cache.match(new URL(name, scope))) await keepFile(cache, name).catch(() => {});
  }
}

addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request;
  const name = method === 'GET' && IS_ENABLED && nameOf(url);
  if (!name || !(name in FILES)) return;
  event.respondWith(answer(name, mode === 'navigate', event.request));
  if (mode === 'navigate') event.waitUntil(uninstallIfRemoved());
});

/** The file that an address names; none that lies elsewhere. */
function nameOf(url) {
  const path = url.split(/[?#]/)[0];
  return path.startsWith(scope) ? path.slice(scope.length) || 'index.html' : undefined;
}

async function keepFile(cache, name) {
  const answer = await fetch(new URL(name, scope), { cache: 'no-cache' });
  const bytes = new Uint8Array(await answer.arrayBuffer());
  if (!answer.ok || !await matches(bytes, FILES[name])) {
    throw Object.assign(new Error(`${name} is of another build`), { isMismatch: answer.status < 500 });
  }
  // As it was received, it might say that it came by another address: a page may not be that.
  const headers = new Headers(answer.headers);
  for (const header of ['content-encoding', 'content-length']) headers.delete(header);
  await cache.put(name, new Response(bytes, { headers }));
}

async function keep() {
  const kept = await Promise.all((await ourCaches()).map(async (name) => (await caches.open(name)).keys()));
  const languages = [undefined, ...kept.flat().map(({ url }) => languageOf(url))];
  const cache = await caches.open(CACHE);
  try {
    await Promise.all(Object.keys(FILES).filter((name) => languages.includes(languageOf(name))).map((name) => keepFile(cache, name)));
  } catch (error) {
    // It is tried again with the next visit.
    await caches.delete(CACHE);
    if (error.isMismatch) await countFailure();
    throw error;
  }
}

/** True if a download is the file that the build describes. */
async function matches(bytes, expected) {
  if (!expected.names) return bytes.length === expected[0] && await sumOf(bytes) === expected[1];
  const text = new TextDecoder().decode(bytes);
  return expected.names.every((name) => text.includes(name));
}

const ourCaches = async () => (await caches.keys()).filter((name) => name.startsWith(OURS));

/** Counts a failed installation in each older cache. Without its cache, the old worker uses the network. */
async function countFailure() {
  for (const name of await ourCaches()) {
    const cache = await caches.open(name);
    const count = 1 + Number(await (await cache.match('failures'))?.text() ?? 0);
    await (count < MAX_FAILURES ? cache.put('failures', new Response(count)) : caches.delete(name));
  }
}

async function deleteCaches(except) {
  await Promise.all((await ourCaches()).map((name) => name === except || caches.delete(name)));
}

async function uninstall() {
  await deleteCaches();
  await registration.unregister();
}

/** Uninstalls during the installation, because Chromium can leave this worker waiting while its predecessor is busy. */
async function uninstallEarly() {
  await deleteCaches();
  // This ends only after the installation, so it cannot be awaited.
  registration.unregister();
  await skipWaiting();
}

/** Uninstalls if the host no longer has this script. A browser would keep the worker for ever. */
async function uninstallIfRemoved() {
  const response = await fetch(location.href, { cache: 'no-cache' }).catch(() => {});
  // A single-page application answers every path with its page. A captive portal redirects instead.
  const isPage = response?.ok && !response.redirected && response.headers.get('content-type')?.includes('html');
  if (isPage || [404, 410].includes(response?.status)) await uninstall();
}

async function answer(name, isPage, request) {
  if (isPage && registration.waiting) {
    // An article is not served from the cache, so it does not depend on this build.
    const pages = (await clients.matchAll({ type: 'window' })).filter(({ url }) => nameOf(url) in FILES);
    // A page that is reloaded still counts as one that is open. Not every browser names a reload, but
    // each asks the host again.
    const isReload = request.isReloadNavigation ?? request.cache === 'no-cache';
    if (pages.length <= (isReload ? 1 : 0)) {
      registration.waiting.postMessage('take over');
      // The next one takes over once this one has nothing to do; asked again at once, it never had.
      // A header that refreshes would only go to the same place in this page, where the address has a fragment.
      const says = '<!doctype html><meta name="color-scheme" content="light dark"><title>Raft Playground</title><p>A new version…</p><script>setTimeout(() => location.reload(), 1000)</script>';
      return new Response(says, { headers: { 'content-type': 'text/html; charset=utf-8' } });
    }
  }
  const kept = await caches.match(new URL(name, scope), { cacheName: CACHE });
  return kept ?? fetch(request);
}

/** The first 32 bits of SHA-256: they tell builds apart, and keep nobody out. */
async function sumOf(bytes) {
  return new DataView(await crypto.subtle.digest('SHA-256', bytes)).getUint32(0);
}
