// Each form that Share gives is pasted into a page on another origin, and shows what the preview showed.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { becomes, openPage, servePages, together } from './support/browser.mjs';
import { SLOW } from './support/sample.mjs';

const here = together();
const LAB = fileURLToPath(new URL('../../target/debug/raft-lab', import.meta.url));
const HEAD = '<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,"><body style="margin: 0">';
const TITLE = 'S1 & "its" <successor>';

async function open(t, url, options) {
  const watched = await openPage(here.browser, url, options);
  t.after(() => watched.close());
  return watched.page;
}

/** Opens a page on another origin with this body, and these further files. */
async function paste(t, body, files = {}) {
  const host = await servePages({ '/': HEAD + body, ...files });
  t.after(() => host.close());
  return open(t, host.url, { width: 720, height: 1000 });
}

/** Crashes the leader, watches the election, and opens Share with a title, Roles and Logs. */
async function author(t) {
  const page = await open(t, `${here.dist.url}#servers=5&seed=7&at=600ms`, { ready: '.stage .server' });
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await page.keyboard.press('e');
  await page.getByText(/S\d leads term 2/).first().waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();

  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox', { name: 'Title' }).fill(TITLE);
  for (const name of ['Roles', 'Cluster']) await dialog.getByRole('button', { name, exact: true }).click();
  const clock = await dialog.getByRole('slider', { name: 'To' }).getAttribute('aria-valuetext');
  return {
    page,
    clock,
    digest: (await page.locator('.bar .badge').getAttribute('data-engine')).split(' ').at(-1),
    choose: (name) => dialog.getByRole('radio', { name }).check(),
    field: (name) => dialog.getByRole('textbox', { name, exact: true }).inputValue(),
    preview: async () => decodeURIComponent((await dialog.locator('.preview img').getAttribute('src')).replace(/^.*?,/, '')),
    async download(name) {
      const [file] = await Promise.all([page.waitForEvent('download', { timeout: 120_000 }), dialog.getByRole('button', { name }).click()]);
      return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
    },
  };
}

/** The title, the panels, the range and the moment of the player in a frame, and the digest of its link. */
async function shownIn(t, frame) {
  const slider = frame.getByRole('slider');
  await slider.waitFor();
  const lab = await open(t, await frame.locator('.way-out').first().evaluate((it) => it.href), { ready: '.bar .badge' });
  return {
    title: await frame.locator('h1').textContent(),
    panels: await frame.locator('.embed > .panel:not(.why-line)').evaluateAll((all) => all.map((it) => it.classList[1])),
    range: [await slider.getAttribute('aria-valuemin'), await slider.getAttribute('aria-valuemax')].map(Number),
    clock: await frame.locator('.scrub .clock').textContent(),
    digest: (await lab.locator('.bar .badge').getAttribute('data-engine')).split(' ').at(-1),
  };
}

test('the element, the address, the iframe and the code block are the same figure', SLOW, async (t) => {
  const { clock, digest, choose, field } = await author(t);
  const expected = { title: TITLE, panels: ['roles', 'logs'], range: [550, Math.round(1000 * clock.slice(2))], clock, digest };

  await choose('Web page');
  const html = await field('Code');
  await choose('Notion');
  const address = await field('Address');
  const iframe = await field('iframe');
  await choose('Documentation');
  const block = (await field('Code')).replace(/^```raft\n|```$/g, '').replaceAll('&', '&amp;').replaceAll('<', '&lt;');

  const script = `<script defer src="${here.dist.url}embed.js"></script>`;
  const bodies = [html, `<iframe src="${address}" width="708" height="400"></iframe>`, iframe, `${script}<pre><code class="language-raft">${block}</code></pre>`];
  for (const body of bodies) {
    const page = await paste(t, body);
    const frame = page.frameLocator('iframe');
    assert.deepEqual(await shownIn(t, frame), expected, body);
    if (body === iframe) assert.equal(await frame.locator('html').evaluate((it) => it.scrollHeight - it.clientHeight), 0);

    await frame.getByRole('button', { name: 'Play' }).click();
    await frame.getByText('S1 leads term 1').first().waitFor();
  }

  // A host that removes scripts keeps a link to the run.
  const bare = await paste(t, html.replace(/<script.*<\/script>/, ''));
  assert.ok((await bare.getByRole('link', { name: TITLE }).getAttribute('href')).startsWith(`${here.dist.url}#`));
});

/** Runs in a page. Returns the share of the pixels at which a file's last frame and an SVG differ visibly, below their heading. */
async function difference([file, svg]) {
  const type = `image/${file.split('.')[1]}`;
  const decoder = new window.ImageDecoder({ data: await (await fetch(file)).arrayBuffer(), type });
  await Promise.all([decoder.tracks.ready, decoder.completed]);
  const { image: frame } = await decoder.decode({ frameIndex: decoder.tracks.selectedTrack.frameCount - 1 });
  if (type === 'image/gif' && frame.duration !== 3_000_000) throw new Error(`the last frame lasts ${frame.duration} µs`);

  const image = Object.assign(new window.Image(), { src: svg });
  await image.decode();
  const scale = frame.displayWidth / image.width;
  const pixels = (source, height) => {
    const context = new window.OffscreenCanvas(frame.displayWidth, frame.displayHeight).getContext('2d');
    context.drawImage(source, 0, 0, frame.displayWidth, height);
    return context.getImageData(10 * scale, 40 * scale, 620 * scale, 440 * scale).data;
  };
  const expected = pixels(image, scale * image.height);
  return pixels(frame, frame.displayHeight).filter((value, at) => Math.abs(value - expected[at]) > 100).length / expected.length;
}

test('the animated SVG, the GIF, the PNG and the still SVG end with the preview', SLOW, async (t) => {
  const { page, choose, field, preview, download } = await author(t);
  const expected = await preview();
  const files = { gif: await download('Download GIF'), png: await download('Download PNG'), svg: await download('Download SVG') };
  assert.equal(String(files.svg.bytes), expected);
  assert.deepEqual([files.gif.name, files.gif.bytes.toString('latin1', 0, 6)], ['s1-its-successor.gif', 'GIF89a']);
  assert.ok(files.gif.bytes.length < 1_000_000);

  await choose('README');
  const animation = await download('Download SVG');
  assert.equal(await field('Markdown'), `![S1 \\& "its" \\<successor\\>](${animation.name})`);
  await page.getByRole('slider', { name: 'To' }).press('Home');
  const earlier = await becomes(preview, (it) => it.includes('0:00.550'));

  const svg = (body) => ({ type: 'image/svg+xml', body });
  const host = await paste(t, `<div style="display: flex">${animation.bytes}${expected}</div>`, {
    '/preview.svg': svg(expected),
    '/earlier.svg': svg(earlier),
    '/run.gif': { type: 'image/gif', body: files.gif.bytes },
    '/run.png': { type: 'image/png', body: files.png.bytes },
  });
  for (const file of ['run.gif', 'run.png']) {
    const [same, other] = await Promise.all(['preview.svg', 'earlier.svg'].map((it) => host.evaluate(difference, [file, it])));
    assert.ok(same < 0.001 && other > 0.005, `${file}: ${same}, ${other}`);
  }

  const textsOf = (position, share) => host.locator('div > svg').nth(position).evaluate((root, share) => {
    root.pauseAnimations();
    root.setCurrentTime(share * parseFloat(root.querySelector('animate')?.getAttribute('dur') ?? 0));
    const isShown = (text) => text.getClientRects().length && window.getComputedStyle(text).visibility === 'visible';
    return [...root.querySelectorAll('text')].slice(2).filter(isShown).map((it) => it.textContent).sort();
  }, share);
  const texts = await textsOf(1, 0);
  assert.notDeepEqual(await textsOf(0, 0), texts);
  assert.deepEqual(await textsOf(0, 0.99), texts);
  for (const media of [{ reducedMotion: 'reduce' }, { reducedMotion: null, media: 'print' }]) {
    await host.emulateMedia(media);
    assert.deepEqual(await textsOf(0, 0), texts);
  }
});

test('the offline page and the scenario replay to the digest', async (t) => {
  const { digest, choose, field, download } = await author(t);
  await choose('Documentation');
  const [, end] = / end=(\S+)/.exec(await field('Code'));
  await choose('A file');
  const scenario = await download('Scenario (.raft)');
  const html = await download('Offline HTML');

  const host = await servePages({ '/': String(html.bytes) });
  t.after(() => host.close());
  const page = await open(t, host.url, { ready: '.stage .server' });
  assert.ok((await page.locator('.bar .badge').getAttribute('data-engine')).endsWith(digest));

  const body = `<script defer src="${here.dist.url}embed.js"></script><raft-playground src="run.raft" start="${end}"></raft-playground>`;
  const embed = (await paste(t, body, { '/run.raft': { type: 'text/plain', body: scenario.bytes } })).locator('raft-playground');
  assert.equal(await embed.evaluate(async (it) => (await it.state()).digest), digest);
});

test('render adds a picture of the end to the element and to the code block', SLOW, async (t) => {
  const { clock, choose, field } = await author(t);
  await choose('Web page');
  const html = await field('Code');
  await choose('Documentation');
  const block = (await field('Code')).replace(/^```raft\n|```$/g, '').replaceAll('&', '&amp;').replaceAll('<', '&lt;');

  const folder = await mkdtemp(join(tmpdir(), 'raft-destinations-'));
  t.after(() => rm(folder, { recursive: true }));
  const file = join(folder, 'index.html');
  await writeFile(file, `${HEAD}${html}<pre class="raft">${block}</pre>`);
  execFileSync(LAB, ['render', folder, '--strict']);
  assert.equal((await readFile(file, 'utf8')).split(`&gt;, ${clock}</title>`).length, 3);
});

test('a share link in a small frame is a player with its controls in view, and other screens stay', SLOW, async (t) => {
  const { field, digest } = await author(t);
  const [link] = (await field('Link')).split(';');
  const framed = async (src, width, height) => {
    const page = await paste(t, `<iframe src="${src}" width="${width}" height="${height}" frameborder="0"></iframe>`);
    return page.frameLocator('iframe');
  };

  for (const [width, height] of [[708, 400], [360, 480]]) {
    const frame = await framed(link, width, height);
    const shown = await shownIn(t, frame);
    assert.deepEqual([shown.panels, shown.digest], [['cluster'], digest]);

    const controls = await frame.locator('.scrub').boundingBox();
    const sentence = await frame.locator('.why-line').boundingBox();
    assert.ok(controls.y + controls.height <= height && sentence.y + sentence.height <= controls.y, JSON.stringify([controls, sentence]));
  }

  for (const [src, selector] of [[`${link};rules`, '.drawer'], [`${here.dist.url}#lab`, '.bar'], [`${here.dist.url}#puzzle/figure-8`, '.puzzle']]) {
    await (await framed(src, 708, 400)).locator(selector).first().waitFor();
  }
});

test('every figure of an article has a link that opens Share with that figure', SLOW, async (t) => {
  const page = await open(t, `${here.dist.url}course/en/cut-off-leader.html`);
  const links = page.getByRole('link', { name: 'Embed this figure' });
  assert.equal(await links.count(), await page.locator('figure').count());

  const element = page.locator('#step-3 raft-playground');
  const range = [await element.getAttribute('start'), await element.getAttribute('end')];
  await page.locator('#step-3').getByRole('link', { name: 'Embed this figure' }).click();
  await page.getByRole('radio', { name: 'Web page' }).check();
  const html = await page.getByRole('textbox', { name: 'Code' }).inputValue();
  assert.ok(html.includes(`panels="stage" from="${range[0]}" end="${range[1]}"`), html);

  const pasted = await paste(t, html);
  await pasted.frameLocator('iframe').getByText(/S1 .*x = 7/).first().waitFor();
});
