// The sample of a repetitive test.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sample } from './support/sample.mjs';

test('a sample is repeatable, never empty, whole at full scale, and can have any case', () => {
  const cases = [...Array(31).keys()];
  assert.deepEqual(sample(cases, 'ko', 100), cases);
  assert.deepEqual(sample(cases, 'ko', 20), sample(cases, 'ko', 20));
  assert.equal(new Set(sample(cases, 'ko', 20)).size, 6);
  assert.equal(sample(cases, 'ko', 1).length, 1);

  const rounds = [...Array(200).keys()];
  assert.deepEqual(new Set(rounds.flatMap((round) => sample(cases, round, 20))), new Set(cases));
});
