// Figures on paper: the picture, or else the player, or else the title and the link.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, together } from './support/browser.mjs';
import { LESSON, PUZZLE, WRITES, block, element, hiddenHeight, sites } from './support/figures.mjs';

const here = together();
const site = sites(here);

test('figures of another origin that a script has loaded off screen have their whole height, for printing', async (t) => {
  const figures = [element(WRITES), element(PUZZLE), element(WRITES, 'panels="cluster,logs,why" style="width: 280px"')];
  const head = `<script defer src="${here.dist.url}embed.js"></script>`;
  const { page, embeds } = await site(t, `<p style="height: 9000px"></p>${figures.join('')}`, { renders: false, head });

  for (const position of figures.keys()) {
    await embeds.nth(position).evaluate((it) => it.state());
    await becomes(() => hiddenHeight(embeds.nth(position)), (hidden) => hidden === 0);
  }
  assert.equal(await page.evaluate(() => window.scrollY), 0);
});

test('a figure without a picture prints at the width of the screen, or smaller if the paper is narrower', async (t) => {
  for (const [width, printed] of [[358, 358], [1200, 720]]) {
    const body = `<style>@media screen { raft-playground { width: ${width}px } }</style>${element(WRITES)}`;
    const { page, embeds } = await site(t, body, { renders: false });
    const frame = embeds.locator('iframe[style]');
    await frame.waitFor();

    await page.evaluate(() => window.dispatchEvent(new window.Event('beforeprint')));
    await page.emulateMedia({ media: 'print' });
    const widths = await frame.evaluate((it) => [it.clientWidth, Math.round(it.getBoundingClientRect().width)]);
    assert.deepEqual(widths, [width, printed]);
    const gap = (await embeds.boundingBox()).height - (await frame.boundingBox()).height;
    assert.ok(Math.abs(gap) < 1, `${gap}`);
  }
});

test('a figure prints in a table cell, in a flex container, and if only the screen hides it', async (t) => {
  for (const renders of [true, false]) {
    const figure = renders ? block(LESSON) : element(WRITES);
    const body = `<table><tr><td>${figure}</table><div style="display: flex">${figure}</div>
      <style>@media screen { aside { display: none } }</style><aside>${figure}</aside>`;
    const { page, embeds } = await site(t, body, { renders });
    if (!renders) await becomes(() => embeds.locator('iframe[style]').count(), (count) => count === 2);

    await page.evaluate(() => window.dispatchEvent(new window.Event('beforeprint')));
    await page.emulateMedia({ media: 'print' });
    const widths = await embeds.locator(renders ? '> svg' : 'iframe, .link:visible').evaluateAll((all) => all.map((it) => it.getBoundingClientRect().width));
    assert.ok(widths.length === 3 && widths.every((width) => width >= 280), `${widths}`);
  }
});

test('a figure without a picture or a player prints its title and its link, and loads nothing', async (t) => {
  const figures = ['', 'load="visible"', 'load="click"'].map((load) => `<raft-playground src="lesson/snapshots" title="Snapshots" ${load}></raft-playground>`);
  const { page, embeds } = await site(t, `<p style="height: 9000px"></p>${figures.join('')}`, { renders: false });
  await page.pdf();
  assert.equal(await page.locator('iframe').count(), 0);

  await page.emulateMedia({ media: 'print' });
  const printed = await embeds.getByRole('link').evaluateAll((all) => all.map((it) => it.textContent + window.getComputedStyle(it, '::after').content));
  assert.deepEqual(printed, Array(3).fill(`Snapshots" <${page.url()}raft/#lesson/snapshots>"`));
  assert.equal(await embeds.getByRole('button').count(), 0);
});

test('a dark picture prints in light colours', async (t) => {
  const { page, embeds } = await site(t, block(`${LESSON} theme=dark`));
  const ground = () => embeds.locator('rect').first().evaluate((it) => window.getComputedStyle(it).fill);
  assert.equal(await ground(), 'rgb(26, 29, 33)');
  await page.emulateMedia({ media: 'print' });
  assert.equal(await ground(), 'rgb(255, 255, 255)');
});

/** The number of sheets that a page needs. */
const sheetCount = async (page) => String(await page.pdf({ format: 'A5' })).match(/\/Type \/Page\b/g).length;

for (const renders of [true, false]) {
  const kind = renders ? 'picture' : 'player';

  test(`a ${kind} that is taller than the paper shrinks to one sheet`, async (t) => {
    const body = `<style>body { margin: 0 !important } raft-playground { margin: 0 !important }</style>`;
    const { page, embeds } = await site(t, body + block(`${LESSON} panels=cluster,logs,why,roles,timeline`), { renders, width: 500 });
    if (!renders) await embeds.locator('iframe.ready').waitFor();
    await becomes(() => embeds.boundingBox(), ({ height }) => height > 900);
    assert.equal(await sheetCount(page), 1);

    // On paper, the viewport is the sheet.
    await page.setViewportSize({ width: 500, height: 600 });
    await page.emulateMedia({ media: 'print' });
    const { y, height } = await embeds.locator(renders ? '.raft-narrow' : 'iframe').boundingBox();
    assert.ok(height > 500 && y + height <= 600, `${height} from ${y}`);
  });

  test(`a ${kind} with a fixed height prints what the screen cuts off`, async (t) => {
    const figures = ['height=200', ''].map((height) => block(`${LESSON} panels=cluster,logs ${height}`));
    const { page, embeds } = await site(t, figures.join(''), { renders, height: 2000 });
    const shown = embeds.locator(renders ? '> svg' : 'iframe.ready');
    const heights = () => shown.evaluateAll((all) => all.map((it) => it.clientHeight));
    await becomes(heights, ([fixed, free]) => fixed === 200 && free > 500);

    await page.emulateMedia({ media: 'print' });
    await becomes(heights, ([fixed, free]) => fixed === free && free > 500);
  });
}

test("a player that has yet to report its height prints its link, not a strip of itself", async (t) => {
  const { page, embeds } = await site(t, element(WRITES, 'load="click"'), { renders: false });
  const body = `<html data-run><script>
    onmessage = ({ ports: [port] }) => port.postMessage({ event: 'ready' });
    parent.postMessage({ raftPlayground: 1 }, '*');
  </script>`;
  await page.route((url) => url.searchParams.has('embed'), (route) => route.fulfill({ contentType: 'text/html', body }));
  await embeds.getByRole('button').click();
  await embeds.locator('iframe.ready').waitFor();

  await page.emulateMedia({ media: 'print' });
  assert.deepEqual([await embeds.getByRole('link').isVisible(), await embeds.locator('iframe').isVisible()], [true, false]);
});

test('a long link prints every character, also from a phone', async (t) => {
  const text = `${WRITES}\nat 400ms put dns/shop.example.com 203.0.113.24\nat 500ms put checksum ${'9f86d081'.repeat(8)}`;
  const { page, embeds } = await site(t, element(text, 'load="click"'), { renders: false, width: 390 });
  await embeds.getByRole('button').waitFor();

  await page.evaluate(() => window.dispatchEvent(new window.Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  const [visible, whole] = await embeds.getByRole('link').evaluate((it) => [it.clientWidth, it.scrollWidth]);
  assert.ok(visible > 0 && visible === whole, `${visible} of ${whole} pixels`);
});
