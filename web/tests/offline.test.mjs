// The service worker: the page without a network, and never two builds in one.

import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { cp, mkdtemp, readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { readFolder, workerScript } from '../build/worker.mjs';
import { DIST, becomes, serveDist, together } from './support/browser.mjs';
import { choose } from './support/lab.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();

/** The tests run on a loopback address, where the page installs no worker by default. */
const optIn = (context) => context.addInitScript(() => { globalThis.offlineWorker = 'worker.js?offline'; });

/** A host of a copy of the build, which a test may change, and a browser that was never there. */
async function host(t, { optsIn = true } = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-offline-'));
  await cp(DIST, folder, { recursive: true });
  const dist = await serveDist(folder);
  // Two pages that play leave a third, and its worker, little of two processors.
  const context = await here.browser.newContext({ viewport: { width: 1366, height: 650 }, locale: 'en-US', reducedMotion: 'reduce' });
  if (optsIn) await optIn(context);
  t.after(async () => {
    await context.close();
    await dist.close();
    await rm(folder, { recursive: true });
  });
  return { folder, dist, context };
}

const kept = (page) => page.evaluate(async () => {
  await navigator.serviceWorker.ready;
  return caches.keys();
});

const there = (page) => page.locator('[data-name=server-S1]').waitFor();

/** The same build once more, of another version: its loader says so. */
async function publish(folder, word, { whole = true } = {}) {
  const name = (await readdir(folder)).find((it) => it.startsWith('loader-'));
  const loader = join(folder, name);
  const files = await readFolder(folder);
  const after = Buffer.concat([files.get(name), Buffer.from(`\ndocument.documentElement.dataset.build = '${word}';\n`)]);
  const worker = join(folder, 'worker.js');
  const text = await workerScript(files.set(name, after));
  if (whole) await writeFile(loader, after);
  // A page may check for an update at any time, and must not find a half-written worker.
  await writeFile(`${worker}.new`, text);
  await rename(`${worker}.new`, worker);
}

test('what was loaded once opens without a network, at any link, and asks nobody', async (t) => {
  const { dist, context } = await host(t);
  const page = await context.newPage();
  await page.goto(dist.lab);
  await there(page);
  assert.equal((await kept(page)).length, 1);
  await dist.close();
  const later = await context.newPage();
  const failed = [];
  // Leaving a page aborts its prefetch. The gallery has a Korean embed, whose texts this reader never loaded.
  later.on('requestfailed', (request) => /ABORTED/.test(request.failure().errorText) || /_ko\./.test(request.url()) || failed.push(request.url()));
  await later.goto(`${dist.url}?utm_source=x#lesson/cut-off-leader;lab`);
  await there(later);
  assert.equal(await later.locator('.lesson .name').textContent(), 'A cut-off leader');
  await choose(later, /Import logs|로그 열기/);
  await later.locator('.drawer').waitFor();
  await later.goto(`${dist.url}gallery.html`);
  await later.locator('raft-playground').first().waitFor();
  assert.deepEqual(failed, []);
});

test('a language is kept only for its readers, also across a new build', SLOW, async (t) => {
  const { dist, folder, context } = await host(t);
  const page = await context.newPage();
  const korean = () => page.evaluate(async () => Promise.all((await caches.keys()).map(async (name) =>
    (await (await caches.open(name)).keys()).filter(({ url }) => url.includes('_ko.')).length)));
  await page.goto(dist.lab);
  await kept(page);
  assert.deepEqual(await korean(), [0]);
  await choose(page, '한국어');
  await becomes(korean, (it) => it[0] === 3);
  await publish(folder, 'next');
  await page.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
  await becomes(korean, (it) => String(it) === '3,3');
  await dist.close();
  const later = await context.newPage();
  await later.goto(`${dist.url}#lesson/clean-election;lab`);
  await later.locator('.lesson .name').getByText('순조로운 선거').waitFor({ state: 'attached' });
});

test('a host that knows the page by its folder alone locks nobody out', async (t) => {
  const dist = await serveDist();
  const host = createServer(async (request, response) => {
    const path = request.url.split('?')[0];
    if (path === '/index.html') return response.writeHead(308, { location: '/' }).end();
    const answer = await fetch(new URL(path, dist.url));
    response.writeHead(answer.status, { 'content-type': answer.headers.get('content-type') });
    return response.end(Buffer.from(await answer.arrayBuffer()));
  });
  await new Promise((listening) => host.listen(0, '127.0.0.1', listening));
  const context = await here.browser.newContext({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  await optIn(context);
  t.after(async () => {
    await context.close();
    host.closeAllConnections();
    host.close();
    await dist.close();
  });
  const page = await context.newPage();
  await page.goto(`http://127.0.0.1:${host.address().port}/#lab`);
  await there(page);
  assert.equal((await kept(page)).length, 1);
  await page.reload();
  await there(page);
  host.closeAllConnections();
  host.close();
  await page.reload();
  await there(page);
});

test('a new build waits while a page of the old one is open, and then takes its place whole', SLOW, async (t) => {
  const { dist, folder, context } = await host(t);
  const page = await context.newPage();
  await page.goto(dist.lab);
  await there(page);
  const [first] = await kept(page);
  await page.reload();
  await there(page);
  await publish(folder, 'second');
  const other = await context.newPage();
  await other.goto(dist.lab);
  await there(other);
  // A browser looks for a new build in its own time; the test does not wait for that.
  await other.evaluate(() => void navigator.serviceWorker.ready.then((registration) => registration.update()));
  await becomes(() => other.evaluate(async () => Boolean((await navigator.serviceWorker.ready).waiting)), Boolean, 60_000);
  // Two pages are open: both go on with what they have.
  await other.reload();
  await there(other);
  assert.equal(await other.evaluate(() => document.documentElement.dataset.build), undefined);
  await page.close();
  // Beside a page of the old build a new tab shows the old build too.
  const third = await context.newPage();
  await third.goto(dist.lab);
  await there(third);
  for (const one of [third, other]) assert.equal(await one.evaluate(() => document.documentElement.dataset.build), undefined);
  assert.ok(await other.evaluate(async () => Boolean((await navigator.serviceWorker.ready).waiting)));
  await third.close();
  await other.reload();
  await becomes(() => other.evaluate(() => document.documentElement.dataset.build).catch(() => ''), (build) => build === 'second', 20_000);
  await there(other);
  await becomes(() => kept(other), (names) => names.length === 1 && names[0] !== first);
});

test('a build that has arrived in part is not kept', SLOW, async (t) => {
  const { dist, folder, context } = await host(t);
  const page = await context.newPage();
  await page.goto(dist.lab);
  await there(page);
  const before = await kept(page);
  await page.reload();
  await there(page);
  await publish(folder, 'half', { whole: false });
  const state = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing;
    if (!worker) return 'none';
    await new Promise((done) => worker.addEventListener('statechange', () => worker.state !== 'installing' && done()));
    return worker.state;
  });
  assert.equal(state, 'redundant');
  assert.deepEqual(await kept(page), before);
  await page.reload();
  await there(page);
});

test('the page that is worked on forgets what was kept', async (t) => {
  const { dist, folder, context } = await host(t);
  const page = await context.newPage();
  await page.goto(dist.lab);
  await there(page);
  assert.equal((await kept(page)).length, 1);
  const worker = join(folder, 'worker.js');
  await writeFile(worker, await workerScript());
  await page.reload();
  await there(page);
  await becomes(() => page.evaluate(() => caches.keys()), (names) => names.length === 0, 20_000);
  await becomes(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), (count) => count === 0, 20_000);
});

const registrations = (page) => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
const cacheNames = (page) => page.evaluate(() => caches.keys());

/** Waits until the page's origin has neither a worker nor a cache. */
async function removed(page) {
  await becomes(() => cacheNames(page), (names) => names.length === 0, 20_000);
  await becomes(() => registrations(page), (count) => count === 0, 20_000);
}

test('on a loopback address the page installs no worker, and removes that of an earlier release', async (t) => {
  const { dist, folder, context } = await host(t, { optsIn: false });
  const page = await context.newPage();
  await context.addInitScript(() => {
    const { serviceWorker } = navigator;
    const register = serviceWorker.register.bind(serviceWorker);
    serviceWorker.register = (url) => { globalThis.hasRegistered = true; return register(url); };
  });
  await page.goto(dist.lab, { waitUntil: 'networkidle' });
  await there(page);
  assert.equal(await page.evaluate(() => globalThis.hasRegistered), undefined);
  // Earlier releases cached on every host.
  const worker = join(folder, 'worker.js');
  const text = await readFile(worker, 'utf8');
  await writeFile(worker, text.replace(/IS_LOOPBACK ?=.*?hostname\)/, 'IS_LOOPBACK = false'));
  await page.evaluate(() => navigator.serviceWorker.register('worker.js').then(() => {}));
  assert.equal((await kept(page)).length, 1);
  await writeFile(worker, text);
  await page.reload();
  await there(page);
  await removed(page);
});

test('a site that removes the playground gets its address back', async (t) => {
  const { dist, folder, context } = await host(t);
  const page = await context.newPage();
  await page.goto(dist.lab);
  await there(page);
  assert.equal((await kept(page)).length, 1);
  await rm(join(folder, 'worker.js'));
  await writeFile(join(folder, 'index.html'), '<!doctype html><title>Another site</title>');
  await page.reload();
  await removed(page);
  await page.reload();
  assert.equal(await page.title(), 'Another site');
});

test('a host may inject code into the HTML, but not serve that of another build', async (t) => {
  for (const [change, state] of [[(html) => `${html}<!-- injected -->`, 'installed'], [(html) => html.replaceAll('_bg.wasm', '0_bg.wasm'), 'redundant']]) {
    const { dist, folder, context } = await host(t);
    const index = join(folder, 'index.html');
    await writeFile(index, change(await readFile(index, 'utf8')));
    const page = await context.newPage();
    await page.goto(`${dist.url}licenses.txt`);
    assert.equal(await install(page), state);
  }
});

/** Installs or updates the worker, and returns its state after that. */
const install = (page) => page.evaluate(async () => {
  const registration = await navigator.serviceWorker.register('worker.js?offline');
  if (!registration.installing) await registration.update();
  const worker = registration.installing;
  await new Promise((done) => worker.addEventListener('statechange', done));
  return worker.state;
});

test('a new build that never installs does not leave visitors on the old one', SLOW, async (t) => {
  const { dist, folder, context } = await host(t);
  const page = await context.newPage();
  await page.goto(dist.lab);
  await there(page);
  assert.equal((await kept(page)).length, 1);
  await publish(folder, 'second');
  await writeFile(join(folder, 'embed.js'), '// Rewritten by the host.');
  for (let visit = 0; visit < 3; visit++) assert.equal(await install(page), 'redundant');
  await page.reload();
  await there(page);
  assert.equal(await page.evaluate(() => document.documentElement.dataset.build), 'second');
});

test('an open article does not keep the old build alive', async (t) => {
  const { dist, folder, context } = await host(t);
  const page = await context.newPage();
  await page.goto(dist.lab);
  await kept(page);
  await page.goto(`${dist.url}course/en/snapshots.html`);
  await publish(folder, 'second');
  await page.evaluate(() => void navigator.serviceWorker.ready.then((registration) => registration.update()));
  await becomes(() => page.evaluate(async () => Boolean((await navigator.serviceWorker.ready).waiting)), Boolean, 60_000);

  const lab = await context.newPage();
  await lab.goto(dist.lab);
  await becomes(() => lab.evaluate(() => document.documentElement.dataset.build).catch(() => ''), (build) => build === 'second', 20_000);
});

test('a reader who saves data gets no worker, and each part only on demand', async (t) => {
  const { dist, context } = await host(t);
  await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  const requested = [];
  context.on('request', (request) => requested.push(request.url()));
  const page = await context.newPage();
  await page.goto(dist.url, { waitUntil: 'networkidle' });
  assert.deepEqual(requested.filter((url) => /lab.*wasm/.test(url) && !url.includes('front')), []);

  await page.goto(dist.lab);
  // A short window shows the card only during a selection.
  await page.locator('[data-name=server-S1]').click();
  await page.locator('.lab-card').waitFor();
  assert.deepEqual(requested.filter((url) => /_(tools|import)\.wasm/.test(url)), []);
  assert.deepEqual(await page.evaluate(() => navigator.serviceWorker.getRegistrations()), []);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('button', { name: 'Copy link' }).waitFor();
});
