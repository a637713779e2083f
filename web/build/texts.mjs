// The lessons and the languages of `crates/scenario`, in the form in which the page downloads them.

import { readFile, readdir } from 'node:fs/promises';
import { basename, join } from 'node:path';

const SCENARIO = join(import.meta.dirname, '../../crates/scenario');
const LANGUAGES = join(SCENARIO, 'src/languages');
const LESSONS = join(SCENARIO, 'lessons');

const CODES = (await readdir(LANGUAGES)).sort();

/** @param {string} code @param {string} file */
const read = (code, file) => readFile(join(LANGUAGES, code, file), 'utf8');

/** The name and the English text of each lesson. */
async function lessons() {
  const names = (await readdir(LESSONS)).filter((file) => file.endsWith('.raft')).map((file) => basename(file, '.raft'));
  return Promise.all(names.sort().map(async (name) => ({ name, text: await readFile(join(LESSONS, `${name}.raft`), 'utf8') })));
}

/** The key and the text of each line `key: text` in these files of a language. @param {string} code @param {string[]} files */
async function phrases(code, files) {
  const text = (await Promise.all(files.map((file) => read(code, file)))).join('');
  return Array.from(text.matchAll(/^(?!#)(.*?): (.*)$/gm), ([, key, phrase]) => ({ key, phrase }));
}

/** One text of a language's `scene.txt`. @param {string} code @param {string} wanted */
async function phrase(code, wanted) {
  const found = (await phrases(code, ['scene.txt'])).find(({ key }) => key === wanted);
  if (!found) throw new Error(`expected ${wanted} in ${code}/scene.txt`);
  return found.phrase;
}

/** One text of `scene.txt`, by the code of each language. @param {string} key */
export async function inEachLanguage(key) {
  return Object.fromEntries(await Promise.all(CODES.map(async (code) => [code, await phrase(code, key)])));
}

/** The title of a lesson in these translations, or else the English one. @param {string} lesson @param {string} translations @param {string} code */
export function titleOf(lesson, translations, code) {
  const titlesIn = (/** @type {string} */ text) => Array.from(text.matchAll(/^title (.*)$/gm), ([, title]) => title);
  const [english = ''] = titlesIn(lesson);
  const titles = titlesIn(translations);
  const next = titles.includes(english) ? titles[titles.indexOf(english) + 1] : undefined;
  return next?.match(`^${code}:? (.*)`)?.[1] ?? english;
}

/** A language's `loader.json`, with the titles of the lessons. @param {string} code */
async function loaderTexts(code) {
  const translations = code === 'en' ? '' : await read(code, 'scenarios.txt');
  const titles = (await lessons()).map(({ name, text }) => [name, titleOf(text, translations, code)]);
  return JSON.stringify({ ...JSON.parse(await read(code, 'loader.json')), titles: Object.fromEntries(titles) });
}

/** The source of the module `build:languages`. */
export async function languageModule() {
  return `export const PLAY_LABELS = ${JSON.stringify(await inEachLanguage('scene.play'))};
    export const LANGUAGE_CODES = ${JSON.stringify(CODES)};
    export const ENGLISH_TEXTS = ${await loaderTexts('en')};`;
}

/**
 * The files with texts, each with the name of its download. The files of one download are in the order in which
 * `web/src/downloads.rs` reads them, and the service worker finds a file's language at the end of its name.
 */
export async function textFiles() {
  const library = (await lessons()).map(({ name, text }) => `\n#lesson ${name}\n${text}`).join('');
  const files = [{ download: 'lessons', file: 'lessons.txt', text: library }];

  for (const code of CODES.filter((other) => other !== 'en')) {
    const lines = (await phrases(code, ['scene.txt', 'lab.txt', 'exercise.txt'])).map(({ phrase }) => `${phrase}\n`);
    files.push(
      { download: code, file: `${code}.txt`, text: lines.join('') },
      { download: code, file: `lessons_${code}.txt`, text: await read(code, 'scenarios.txt') },
      { download: `${code}-loader`, file: `${code}.json`, text: await loaderTexts(code) },
    );
  }
  return files;
}
