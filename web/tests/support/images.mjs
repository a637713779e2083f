// The comparison of two screenshots.

import { PNG } from 'pngjs';

// Chromium smooths the same edge a little differently from run to run: by up to 7 of 255, in about 100 pixels.
const MAX_NOISE = 12;
const MAX_NOISY_PIXELS = 400;

/**
 * True if two PNG files differ by no more than the noise of anti-aliasing.
 * @param {Buffer} one
 * @param {Buffer} other
 */
export function looksTheSame(one, other) {
  if (one.equals(other)) return true;
  const before = PNG.sync.read(one);
  const after = PNG.sync.read(other);
  if (before.width !== after.width || before.height !== after.height) return false;
  let noisy = 0;
  for (let pixel = 0; pixel < before.data.length; pixel += 4) {
    let difference = 0;
    for (let at = pixel; at < pixel + 4; at += 1) difference = Math.max(difference, Math.abs(before.data[at] - after.data[at]));
    if (MAX_NOISE < difference) return false;
    if (0 < difference) noisy += 1;
  }
  return noisy <= MAX_NOISY_PIXELS;
}
