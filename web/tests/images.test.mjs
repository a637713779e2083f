// The comparison behind `cargo xtask screenshots --diff`.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { looksTheSame } from './support/images.mjs';

/** A grey picture, of which the first `count` pixels are redder by `by`. */
function picture({ count = 0, by = 0, height = 100 } = {}) {
  const png = new PNG({ width: 100, height });
  png.data.fill(128);
  for (let pixel = 0; pixel < count; pixel += 1) png.data[4 * pixel] += by;
  return PNG.sync.write(png);
}

test('a few pixels that are smoothed differently are no change', () => {
  assert.ok(looksTheSame(picture(), picture({ count: 100, by: 7 })));
});

test('one wrong pixel, a slightly different background and another size are changes', () => {
  for (const change of [{ count: 1, by: 40 }, { count: 5000, by: 1 }, { height: 101 }]) {
    assert.ok(!looksTheSame(picture(), picture(change)), JSON.stringify(change));
  }
});
