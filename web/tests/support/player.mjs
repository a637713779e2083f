// Projects outside the checkout that have installed the packed player.

import { execFile } from 'node:child_process';
import { globSync } from 'node:fs';
import { cp, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

export const path = (relative) => fileURLToPath(new URL(`../../../${relative}`, import.meta.url));
export const shell = (command, cwd, env = {}) => promisify(execFile)('sh', ['-c', command], { cwd, env: { ...process.env, ...env }, maxBuffer: 1 << 26 });

const PACKAGES = path('target/package');

/** The `raft-lab` of the archive. */
export const packedLab = () => globSync(join(PACKAGES, 'raft-lab-*/bin/raft-lab'))[0];

/** A new folder with the player installed. */
export async function project(t, template) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-site-'));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'package.json'), '{ "private": true }');
  if (template) await cp(path(`web/sites/${template}`), folder, { recursive: true });
  const packed = (await readdir(PACKAGES)).find((name) => /^raft-playground-player-.*\.tgz$/.test(name));
  await shell(`npm install --prefer-offline --no-audit --no-fund "${join(PACKAGES, packed)}"`, folder);
  return folder;
}
