// The amount of work in a frame. It is counted, never timed.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, together } from './support/browser.mjs';
import { quantileOf, traceFrames } from './support/frames.mjs';

const here = together();

const playFrames = (count) => new Promise((done) => {
  const next = (left) => (left ? requestAnimationFrame(() => next(left - 1)) : done());
  next(count);
});

for (const [servers, width, most] of [[5, 1366, 60], [25, 1366, 250], [5, 390, 60]]) {
  test(`a frame restyles only what moves, with ${servers} servers at ${width} pixels`, async (t) => {
    const watched = await openPage(here.browser, `${here.dist.url}#servers=${servers}&seed=7&at=600ms`, { width, ready: '.stage .server' });
    t.after(() => watched.close());
    const { page } = watched;
    await page.keyboard.press(' ');
    const frames = await traceFrames(page, () => page.evaluate(playFrames, 90));
    // On a busy machine more frames have an event, which redraws panels. The quietest quarter has none.
    const restyled = quantileOf(frames.filter((it) => it.restyled > 0), 'restyled', 0.25);
    t.diagnostic(`${restyled} elements`);
    assert.ok(restyled <= most, `${restyled} elements`);
  });
}
