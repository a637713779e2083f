// The lab at sizes that nobody has tuned it to.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resize, together } from './support/browser.mjs';
import { openLab } from './support/lab.mjs';
import { sample } from './support/sample.mjs';

const here = together();

const RUN = `scenario/${encodeURIComponent('raft-scenario 1\nseed 7\nat 400ms put balance 250\nat 500ms crash S3')}`;
/** Roles and Logs are both visible from each of these sizes up. */
const TABLETS = [[820, 1180], [768, 1024], [960, 940], [1152, 631], [1024, 640]];
const SIDEWAYS = [[844, 390], [932, 430], [667, 375]];

/** Seeded sizes from 320×480 to 2560×1440. Small ones are likelier, because the layouts change there. */
function randomSizes(count, seed) {
  let state = seed;
  const between = (min, max) => {
    state = (state * 48271) % 2147483647;
    return Math.round(min * (max / min) ** (state / 2147483647));
  };
  return Array.from({ length: count }, () => [between(320, 2560), between(480, 1440)]);
}

/** Runs in the page: the faults of its layout. */
function faults({ minServer, showsBoth }) {
  // There, a timeline that sticks to the window's edge is in its own place.
  window.scrollTo(0, document.documentElement.scrollHeight);
  const all = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true }));
  const name = (it) => (it.getAttribute('aria-label') ?? it.textContent).slice(0, 24);
  const common = (a, b) => ({
    left: Math.max(a.left, b.left), right: Math.min(a.right, b.right), top: Math.max(a.top, b.top), bottom: Math.min(a.bottom, b.bottom),
  });
  const visiblePart = (element) => {
    let box = element.getBoundingClientRect();
    for (let parent = element.parentElement; parent; parent = parent.parentElement) {
      const { overflow, display } = window.getComputedStyle(parent);
      if (overflow !== 'visible' && display !== 'contents') box = common(box, parent.getBoundingClientRect());
    }
    return box;
  };
  const isWhole = (element) => {
    const [part, box] = [visiblePart(element), element.getBoundingClientRect()];
    return part.right - part.left > box.width - 2 && part.bottom - part.top > box.height - 2;
  };

  const found = [];
  const controls = all('button, a, input, select, summary').map((it) => [it, visiblePart(it)]);
  controls.forEach(([one, box], place) => {
    for (const [other, otherBox] of controls.slice(place + 1)) {
      const { left, right, top, bottom } = common(box, otherBox);
      if (right - left > 1 && bottom - top > 1) found.push(`${name(one)} overlaps ${name(other)}`);
    }
  });
  found.push(...all('.composer button, .deck button').filter((it) => !isWhole(it)).map((it) => `${name(it)} is clipped`));

  const widths = all('.stage .server .track').map((it) => it.getBoundingClientRect().width);
  if (widths.length !== 5 || Math.min(...widths) < minServer) found.push(`servers of ${widths.map(Math.round)} px`);
  if (showsBoth && all('.roles .stand, .logs tbody th').filter(isWhole).length !== 4 + 5) found.push('Roles or Logs is hidden');
  if (document.documentElement.scrollWidth > window.innerWidth) found.push('the page is too wide');
  return found;
}

for (const hasTouch of sample([false, true])) {
  test(`the lab is usable at any size ${hasTouch ? 'with' : 'without'} touch`, async (t) => {
    const page = await openLab(t, here, RUN, { hasTouch, reducedMotion: 'reduce', ready: '.watch' });
    await page.keyboard.press('End');
    const seed = Number(process.env.SEED ?? 20_261_231) + (hasTouch ? 7_654_321 : 0);

    const found = [];
    for (const [width, height] of sample([...TABLETS, ...SIDEWAYS, [320, 480], [761, 585], [1093, 520], [2560, 1440], ...randomSizes(40, seed)], hasTouch)) {
      await resize(page, width, height);
      const showsBoth = TABLETS.some((size) => width >= size[0] && height >= size[1]);
      const minServer = width >= 844 && height < 480 ? 30 : 24;
      found.push(...(await page.evaluate(faults, { minServer, showsBoth })).map((it) => `${width}×${height}: ${it}`));
    }
    assert.deepEqual(found, []);
  });
}

test('a broken layout is found', async (t) => {
  const page = await openLab(t, here, RUN, { reducedMotion: 'reduce', ready: '.watch' });
  await page.locator('.bar .share-run').evaluate((it) => Object.assign(it.style, { marginRight: '-2rem' }));
  await page.locator('.roles').evaluate((it) => Object.assign(it.style, { visibility: 'hidden' }));
  const found = await page.evaluate(faults, { minServer: 500, showsBoth: true });
  for (const fault of [/overlaps/, /servers of/, /hidden/]) assert.match(found.join(), fault);
});
