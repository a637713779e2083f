// The released `raft-lab` starts on older Linux distributions.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { packedLab } from '../support/player.mjs';

/** The minor version of Ubuntu 22.04's glibc, the oldest that `docs/lab.md` promises. */
const MAX_REQUIRED = 35;
/** The minor version in the release workflow's container. A newer glibc adds its own symbol versions. */
const MAX_HOST = 36;

const host = process.report.getReport().header.glibcVersionRuntime;
const isRelease = process.env.GITHUB_REF_TYPE === 'tag';
const skip = !isRelease && !(Number(host?.split('.')[1]) <= MAX_HOST) && 'releases are built with glibc 2.36';

test(`raft-lab requires at most glibc 2.${MAX_REQUIRED}`, { skip }, () => {
  const symbols = execFileSync('objdump', ['-T', packedLab()], { encoding: 'utf8' });
  const versions = [...symbols.matchAll(/GLIBC_2\.(\d+)\S*\s+(\S+)/g)];
  assert.ok(versions.length > 0, symbols);
  assert.deepEqual(versions.filter(([, minor]) => Number(minor) > MAX_REQUIRED).map(([line]) => line), []);
});
