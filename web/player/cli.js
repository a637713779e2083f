#!/usr/bin/env node
// The `raft-playground` command: serves the built page, copies it into a site, or adds pictures to a site.

import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import sirv from 'sirv';
import { render } from './render.js';

const PAGE = fileURLToPath(new URL('./page', import.meta.url));
const USAGE = `Usage:
  raft-playground serve [--port N]   serves the playground at 127.0.0.1:N (default: 8080)
  raft-playground copy FOLDER        copies it into a site's static files, such as docs/raft
  raft-playground render SITE [--playground URL] [--strict]
                                     adds a picture to each raft code block and embed of a built site;
                                     pages that lack the player at URL get its script; --strict fails on warnings`;
/** The list of the files that `copy` has installed in a folder, one on each line. */
const INSTALLED = '.raft-playground-files';

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(message);
  process.exit(2);
}

/** @param {string} port */
function serve(port) {
  if (!/^\d+$/.test(port) || 65_535 < Number(port)) fail(`--port: expected a number from 0 to 65535, found "${port}"`);
  const server = createServer(sirv(PAGE, { etag: true }));
  server.on('error', (error) => fail(`${error.message}; choose another port with --port`));
  server.listen(Number(port), '127.0.0.1', () => {
    console.log(`http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}/`);
  });
}

/** Copies the page into a folder that is new, empty, or holds an earlier copy. @param {string} folder */
function copy(folder) {
  const present = existsSync(folder) ? readdirSync(folder).filter((name) => !name.startsWith('.')) : [];
  const isEarlierCopy = present.includes('index.html') && /<html[^>]* data-run=/.test(readFileSync(join(folder, 'index.html'), 'utf8'));
  if (present.length && !isEarlierCopy) {
    fail(`${folder}: expected a new or empty folder, found other files; use a subfolder such as ${join(folder, 'raft')}`);
  }

  const files = readdirSync(PAGE);
  const list = join(folder, INSTALLED);
  // A copy without a list owns the names of this one.
  const installed = existsSync(list) ? readFileSync(list, 'utf8').split(/\r?\n/) : files;
  const foreign = present.find((name) => files.includes(name) && !installed.includes(name));
  if (foreign) fail(`${join(folder, foreign)}: the playground needs this name, but did not install this file; move it away`);

  const outdated = present.filter((name) => installed.includes(name) && !files.includes(name));
  for (const name of outdated) rmSync(join(folder, name));

  // With the list written first, an interrupted upgrade can be repeated.
  mkdirSync(folder, { recursive: true });
  writeFileSync(list, files.join('\n'));
  cpSync(PAGE, folder, { recursive: true });
  console.log(`Copied the playground to ${folder}. Next, run "raft-playground render" on the built site, or add its embed.js to the site's scripts.`);
}

try {
  const options = /** @type {const} */ ({ port: { type: 'string' }, playground: { type: 'string' }, strict: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } });
  const { values, positionals: [command, ...rest] } = parseArgs({ options, allowPositionals: true });
  if (values.help || command === 'help') console.log(USAGE);
  else if (command === 'serve' && rest.length === 0) serve(values.port ?? '8080');
  else if (command === 'copy' && rest.length === 1) copy(rest[0]);
  else if (command === 'render' && rest.length === 1) process.exitCode = render(rest[0], values.playground, values.strict);
  else fail(USAGE);
} catch (error) {
  fail(`${/** @type {Error} */ (error).message}\n\n${USAGE}`);
}
