// The pages that a question asks for, by a linear classifier. `web/build/train.mjs` trains it during the build.

import { ourWord, stems } from './terms.js';

/**
 * @typedef {[rarity: number, weights: Record<string, number>]} Feature its inverse document frequency, and its weight by page number
 *
 * @typedef {object} Model
 * @property {string[]} pages the names of the pages' files
 * @property {number[]} biases by page number, in hundredths like the weights
 * @property {Record<string, Feature>} features
 */

/** Each word with the next. @param {string[]} words */
function bigrams(words) {
  return words.slice(1).map((word, position) => `${words[position]} ${word}`);
}

/**
 * The features of a text, each with its importance. Stop words count a little, because "how long" and "how many"
 * ask for different pages.
 * @param {string[]} text its words
 * @returns {Map<string, number>}
 */
export function featuresOf(text) {
  const words = text.map(ourWord);
  const terms = text.flatMap(stems);

  const features = new Map();
  for (const term of terms) features.set(`~${term}`, 1);
  for (const pair of bigrams(terms)) features.set(`~${pair}`, 0.7);
  for (const phrase of [...words, ...bigrams(words)]) features.set(`=${phrase}`, 0.5);
  return features;
}

/**
 * The TF-IDF vector of these features, with length 1. It omits those without a rarity.
 * @param {Map<string, number>} features
 * @param {(name: string) => number | undefined} rarityOf
 * @returns {Record<string, number>}
 */
export function vectorOf(features, rarityOf) {
  const known = [...features].map(([name, importance]) => ({ name, value: importance * (rarityOf(name) ?? 0) })).filter((it) => it.value > 0);
  // `Math.hypot` may round differently on another machine, which would change the build.
  const length = Math.sqrt(known.reduce((sum, { value }) => sum + value * value, 0));
  return Object.fromEntries(known.map(({ name, value }) => [name, value / length]));
}

/**
 * The confidence in a classification: 1 if the model knows all terms, and 0 if it knows at most half. It would otherwise
 * judge a question about an unknown subject, or in another language, by its "Raft" or "leader".
 * @param {Model} model
 * @param {string[]} question its words
 */
function confidence({ features }, question) {
  const terms = question.flatMap(stems);
  const known = terms.filter((term) => `~${term}` in features).length;
  return known > terms.length / 2 ? (2 * known) / terms.length - 1 : 0;
}

/**
 * A score for each page's name: about 1 if it surely answers the question, and 0 if nothing suggests that.
 * @param {Model} model
 * @param {string[]} question its words
 * @returns {Map<string, number>}
 */
export function classify(model, question) {
  const { pages, biases, features } = model;
  const vector = Object.entries(vectorOf(featuresOf(question), (name) => features[name]?.[0]));
  const factor = confidence(model, question) / 100;

  return new Map(pages.map((page, number) => {
    let sum = biases[number];
    for (const [name, value] of vector) sum += value * (features[name][1][number] ?? 0);
    return [page, factor * Math.max(0, sum)];
  }));
}
