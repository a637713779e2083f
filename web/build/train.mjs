// `node train.mjs FOLDER` trains the search's classifier on `web/course/questions.tsv` and on the sentences of the
// lessons. FOLDER is `course` in a build, and gets `classifier.json`.

import { NeuralNetwork } from '@nlpjs/neural';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {{ text: string, pages: string[] }} Example a text with the pages that answer it, the best first
 * @typedef {import('../course/ranking.js').Section} Section
 */

const SETTINGS = { iterations: 15, learningRate: 1, momentum: 0, alpha: 0.07 };
/** The target for a page that answers a question, but is not the best. */
const SECOND_BEST = 0.6;
/** The smallest weight that is kept, in hundredths. */
const MIN_WEIGHT = 10;
/** The number of letters below which a sentence says too little. */
const MIN_SENTENCE = 25;

const folder = process.argv[2];
const read = (/** @type {string} */ file) => readFileSync(join(folder, file), 'utf8');
/** The built search, whose features the model must have. @type {typeof import('../course/search.js')} */
const { featuresOf, nameOf, tokenize, vectorOf } = await import(`data:text/javascript,${encodeURIComponent(read('search.js'))}`);

/** @param {Section[]} sections @returns {Example[]} */
function questions(sections) {
  const names = new Set(sections.map(({ id }) => nameOf(id)));
  const lines = readFileSync(join(import.meta.dirname, '../course/questions.tsv'), 'utf8').split(/\r?\n/);

  return lines.flatMap((line, position) => {
    if (line === '' || line.startsWith('#')) return [];
    const [text, list = ''] = line.split('\t');
    const pages = list.split(',');
    const unknown = pages.find((page) => !names.has(page));
    if (unknown !== undefined) {
      throw new Error(`web/course/questions.tsv:${position + 1}: expected a tab and the name of a lesson or guide, such as "majorities", found "${unknown}"`);
    }
    return [{ text, pages }];
  });
}

/** The heading of each section, in a lesson also its sentences, and the descriptions of mistakes. @param {Section[]} sections @returns {Example[]} */
function sentences(sections) {
  return sections.flatMap(({ id, heading, text, descriptions = [] }) => {
    const page = nameOf(id);
    // The page of mistakes mentions every subject, and would take the questions about each.
    if (page === 'mistakes') return descriptions.map((it) => ({ text: it, pages: [page] }));

    const texts = [heading];
    if (id.startsWith('course/')) texts.push(...text.split(/(?<=[.?])\s+/).filter((it) => it.length > MIN_SENTENCE));
    return texts.map((it) => ({ text: it, pages: [page] }));
  });
}

/** The examples in an order that mixes the pages, and is the same in every build. @param {Example[]} examples */
function shuffled(examples) {
  const keyed = examples.map((example) => ({ example, key: createHash('sha256').update(example.text).digest() }));
  return keyed.sort((one, other) => Buffer.compare(one.key, other.key)).map(({ example }) => example);
}

/** The inverse document frequency of each feature. @param {Map<string, number>[]} texts */
function raritiesIn(texts) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const features of texts) {
    for (const name of features.keys()) counts.set(name, (counts.get(name) ?? 0) + 1);
  }

  // Pairs of words that occur only once would nearly double the download.
  const kept = [...counts].filter(([name, count]) => count > 1 || !name.includes(' '));
  return new Map(kept.map(([name, count]) => [name, Math.round(1 + Math.log(texts.length / count))]));
}

/** @param {Example[]} examples @returns {import('../course/classifier.js').Model} */
function train(examples) {
  const texts = examples.map(({ text }) => featuresOf(tokenize(text)));
  const rarities = raritiesIn(texts);
  const network = new NeuralNetwork({ ...SETTINGS });
  network.train(examples.map(({ pages }, position) => ({
    input: vectorOf(texts[position], (name) => rarities.get(name)),
    output: Object.fromEntries(pages.map((page, rank) => [page, rank === 0 ? 1 : SECOND_BEST])),
  })));

  // The network multiplies each sum by `alpha`. A perceptron is the weights of all features, and then its bias.
  const { features: names, intents: pages, perceptrons } = network.toJSON();
  const scaled = perceptrons.map((weights) => weights.map((weight) => Math.round(100 * SETTINGS.alpha * weight)));

  /** @type {Record<string, import('../course/classifier.js').Feature>} */
  const features = {};
  for (const [position, name] of names.entries()) {
    const kept = scaled.map((weights, page) => [page, weights[position]]).filter(([, weight]) => Math.abs(weight) >= MIN_WEIGHT);
    if (kept.length > 0) features[name] = [rarities.get(name) ?? 0, Object.fromEntries(kept)];
  }
  return { pages, biases: scaled.map((weights) => weights[names.length]), features };
}

/** @type {Section[]} */
const sections = JSON.parse(read('en/search.json'));
const model = train(shuffled([...questions(sections), ...sentences(sections)]));
writeFileSync(join(folder, 'classifier.json'), JSON.stringify(model));
