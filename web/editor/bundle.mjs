// `node bundle.mjs FOLDER` writes the editors as one file, and the licences of the packages in it.

import { build } from 'esbuild';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const [here, folder] = [import.meta.dirname, resolve(process.argv[2])];
const { metafile } = await build({
  absWorkingDir: here,
  entryPoints: ['index.js'],
  outfile: join(folder, 'own-editor.js'),
  bundle: true,
  minify: true,
  format: 'esm',
  target: 'es2022',
  metafile: true,
});
const packages = new Set(Object.keys(metafile.inputs).flatMap((path) => /(?<=node_modules\/)(?:@[^/]+\/)?[^/]+/.exec(path) ?? []));
const licences = [...packages].sort().map((name) => `${name}\n\n${readFileSync(join(here, 'node_modules', name, 'LICENSE'), 'utf8')}`);
writeFileSync(join(folder, 'own-editor.txt'), licences.join('\n'));
