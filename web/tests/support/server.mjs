// @ts-nocheck
// A static host for the tests: the files of a folder, or pages that a test makes up.
//
// Invariant: it listens on this machine only, and reads nothing outside its folder.

import { createServer } from 'node:http';
import { readFile, realpath, stat } from 'node:fs/promises';
import { extname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The page under test: `$PAGE`, which xtask sets, or the one of `cargo xtask build`. */
export const DIST = process.env.PAGE ?? fileURLToPath(new URL('../../../dist', import.meta.url));

const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.wasm': 'application/wasm',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.txt': 'text/plain; charset=utf-8',
};

/** Serves the built page, or another folder, at the top or under a `prefix` such as `/raft/`. */
export function serveDist(folder = DIST, { prefix = '/', headers = {} } = {}) {
  return serve(async (path) => {
    if (!path.startsWith(prefix)) return undefined;
    const file = await fileIn(folder, path.slice(prefix.length));
    return file && { type: typeOf(file), body: await readFile(file), headers };
  });
}

/** Serves pages made up by a test: `{ '/': '<p>home', '/a.js': { type, body, headers } }`. A page may
 * also be a function that gives one, at once or later. */
export function servePages(pages) {
  return serve(async (path) => {
    const made = pages[path];
    const page = typeof made === 'function' ? await made() : made;
    return typeof page === 'string' ? { type: TYPES['.html'], body: page } : page;
  });
}

/** Listens on a free port; `find` gives the page at a path, or nothing. */
async function serve(find) {
  const server = createServer(async (request, response) => {
    const path = pathOf(request.url);
    const page = path && (await find(path).catch(() => undefined));
    const { type, body, headers } = page ?? { type: TYPES['.txt'], body: 'not found\n' };
    response.writeHead(page ? 200 : 404, {
      'content-type': type,
      'content-length': Buffer.byteLength(body),
      ...headers,
    });
    response.end(request.method === 'HEAD' ? undefined : body);
  });
  // A busy client would reuse an idle connection just as the server closes it.
  server.keepAliveTimeout = 0;
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
  const { port } = server.address();
  return {
    port,
    url: `http://127.0.0.1:${port}/`,
    /** The laboratory, with the cluster that greets. */
    lab: `http://127.0.0.1:${port}/#lab`,
    close() {
      server.closeAllConnections();
      return new Promise((closed) => server.close(closed));
    },
  };
}

function pathOf(target) {
  try {
    return decodeURIComponent(target.split(/[?#]/)[0]);
  } catch {
    return undefined; // not percent encoding
  }
}

async function fileIn(folder, below) {
  const top = await realpath(folder);
  let file = await realpath(resolve(top, below));
  if ((await stat(file)).isDirectory()) file = await realpath(join(file, 'index.html'));
  return file.startsWith(top + sep) ? file : undefined;
}

export function typeOf(file) {
  return TYPES[extname(file)] ?? 'application/octet-stream';
}
