// The scripts that run before the program choose the same screen as the program.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { screenAt } from '../start/route.js';

test('each address has its screen', () => {
  const table = readFileSync(new URL('../../crates/view/tests/routes.txt', import.meta.url), 'utf8');
  const rows = table.split('\n').filter((line) => /^\w/.test(line));
  assert.ok(rows.length > 20);

  for (const row of rows) {
    const [screen, hash, condition] = row.split(' ');
    assert.equal(screenAt({ fragment: hash.slice(1), isAlone: condition !== 'framed', hasRun: condition === 'has-run' }), screen, row);
  }
});
