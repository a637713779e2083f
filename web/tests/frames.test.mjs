// The amount of work in a frame. It is counted, never timed.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openPage, together } from './support/browser.mjs';
import { quantileOf, traceFrames } from './support/frames.mjs';
import { sample } from './support/sample.mjs';

const here = together();

const playFrames = (count) => new Promise((done) => {
  const next = (left) => (left ? requestAnimationFrame(() => next(left - 1)) : done());
  next(count);
});

for (const [servers, width, most] of sample([[5, 1366, 60], [25, 1366, 250], [5, 390, 60]])) {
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

test('a frame without an event moves the playhead, and seldom redraws the bands', async (t) => {
  const watched = await openPage(here.browser, `${here.dist.url}#servers=5&seed=7&at=600ms`, { ready: '.stage .server' });
  t.after(() => watched.close());
  const { page } = watched;
  // The test supplies the frames, so that a busy machine does not make them longer.
  await page.evaluate(() => {
    window.frameRequests = [];
    window.requestAnimationFrame = (callback) => window.frameRequests.push(callback);
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', code: 'Space', bubbles: true }));
  });
  const [bands, playheads] = await page.evaluate(async () => {
    const seen = [new Set(), new Set()];
    for (let frame = 0; frame < 60; frame += 1) {
      while (window.frameRequests.length === 0) await new Promise((done) => { setTimeout(done); });
      seen[0].add(document.querySelector('.bands').innerHTML);
      seen[1].add(document.querySelector('.playhead').getAttribute('transform'));
      for (const callback of window.frameRequests.splice(0)) callback(16 * frame);
      await new Promise((done) => { setTimeout(done); });
    }
    return seen.map((it) => it.size);
  });
  assert.ok(playheads >= 55 && bands >= 8 && bands <= 30, `${playheads} playheads, ${bands} bands`);
});
