// `node web/build/compress.mjs FOLDER` writes a `.br` file beside each file that Brotli makes smaller.

import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress } from 'node:zlib';

const COMPRESSIBLE = /\.(html?|css|js|wasm|txt|json|xml)$/;
const compress = promisify(brotliCompress);

/** @param {string} file */
async function writeBeside(file) {
  const bytes = await readFile(file);
  const compressed = await compress(bytes);
  if (compressed.length < bytes.length) await writeFile(`${file}.br`, compressed);
}

const [, , folder] = process.argv;
const names = await readdir(folder, { recursive: true });
await Promise.all(names.filter((name) => COMPRESSIBLE.test(name)).map((name) => writeBeside(join(folder, name))));
