// The two HTML pages, with the versioned names of their files.

import { load } from 'cheerio';
import { hash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PurgeCSS } from 'purgecss';
import { WEB } from './bundle.mjs';
import { inEachLanguage } from './texts.mjs';

/**
 * @typedef {object} Files
 * @property {string} script wasm-bindgen's
 * @property {string} wasm the first part of the program
 * @property {string} loader
 * @property {string} styles the text of `page.css`
 * @property {string} earlyScript the text of the script that runs before the first paint
 * @property {{ download: string, file: string }[]} downloads each further file, with the names of the downloads that need it
 */

/** The attributes and the classes that scripts give the page before the program starts. */
const SCRIPT_ATTRIBUTES = ['data-loader', 'data-waits', 'data-embed', 'data-since', 'data-theme'];
const SCRIPT_CLASSES = ['is-pressed'];

/** The rules that may apply to a page as it is written. @param {import('cheerio').CheerioAPI} $ @param {string} styles */
async function stylesOf($, styles) {
  const names = $('html, body, body *').toArray().flatMap(({ name, attribs }) => [name, ...Object.entries(attribs).flat()]);
  const [{ css }] = await new PurgeCSS().purge({
    content: [{ raw: [...names, ...SCRIPT_CLASSES].join(' '), extension: 'txt' }],
    css: [{ raw: styles }],
    keyframes: true,
    dynamicAttributes: SCRIPT_ATTRIBUTES,
  });
  return css;
}

/** The source expression with which a content security policy allows an inline script or style. @param {string} text */
const allowing = (text) => `'sha256-${hash('sha256', text, 'base64')}'`;

/**
 * Completes the page that Trunk has written. It holds the styles of its first paint, which then waits for no file.
 * @param {string} folder
 * @param {Files} files
 */
export async function writeIndex(folder, { script, wasm, loader, styles, earlyScript, downloads }) {
  const path = join(folder, 'index.html');
  const $ = load((await readFile(path, 'utf8')).replace(/\n\s+/g, '\n'));
  $('*').contents().filter((_, node) => node.type === 'comment').remove();

  const firstStyles = await stylesOf($, styles);
  const policy = $('meta[http-equiv=Content-Security-Policy]');
  policy.attr('content', (_, directives) => directives
    .replace("script-src 'self'", `$& ${allowing(earlyScript)}`)
    .replace("style-src 'self'", `$& ${allowing(firstStyles)}`));

  $('head').append(
    $('<script>').text(earlyScript),
    $('<style>').text(firstStyles),
    $('<link>').attr({ rel: 'modulepreload', href: `./${script}` }),
    $('<link>').attr({ rel: 'preload', href: `./${wasm}`, as: 'fetch', type: 'application/wasm', crossorigin: 'anonymous' }),
    ...downloads.map(({ download, file }) => $('<meta>').attr({ 'data-download': download, content: `./${file}` })),
  );
  $('body').append($('<script>').attr({ type: 'module', src: `./${loader}`, 'data-js': `./${script}`, 'data-wasm': `./${wasm}` }));
  await writeFile(path, $.html());
}

/** @param {string} folder @param {Record<string, string>} names those of its `script` and its `styles` */
export async function writeGallery(folder, { script, styles }) {
  const $ = load(await readFile(join(WEB, 'gallery/gallery.html'), 'utf8'));
  $('script[src="gallery.js"]').attr('src', script);
  $('link[href="gallery.css"]').attr('href', styles);

  const languages = Object.entries(await inEachLanguage('scene.language-name'));
  $('[name=lang]').append(...languages.map(([code, name]) => $('<option>').attr('value', code).text(name)));
  await writeFile(join(folder, 'gallery.html'), $.html());
}
