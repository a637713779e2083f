// The share of the tests, and of their cases, that a tier runs. `crates/tools/test-scale` does the same for native tests.

import { createHash } from 'node:crypto';

/** The percentage of cases. xtask sets it; without xtask, all cases run. */
const SCALE = Number(process.env.RAFT_PLAYGROUND_SCALE ?? 100);

/** The options of a slow test, which the release tier leaves to the strict one. */
export const SLOW = { skip: process.env.RAFT_PLAYGROUND_SLOW === 'skip' && 'slow' };

/**
 * An evenly spread share of the cases, in their order, and at least one. `SEED` chooses another share.
 * @template T
 * @param {T[]} cases
 * @param {unknown} round The case of the enclosing loop, so that its rounds take different shares.
 * @returns {T[]}
 */
export function sample(cases, round = '', scale = SCALE) {
  if (scale >= 100 || cases.length === 0) return cases;

  const count = Math.max(1, Math.round((cases.length * scale) / 100));
  const hash = createHash('sha256').update(JSON.stringify([process.env.SEED, round, cases])).digest();
  const offset = hash.readUInt32BE() / 2 ** 32;
  return Array.from({ length: count }, (_, place) => cases[Math.floor(((place + offset) * cases.length) / count)]);
}
