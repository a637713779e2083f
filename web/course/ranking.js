// The ranking of the search. `crates/course/src/course/search.rs` writes the sections.

import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';

/**
 * @typedef {object} Section
 * @property {string} id its address, with its anchor
 * @property {string} area Learn or Docs
 * @property {boolean} [isForContributors]
 * @property {string} title the title of its page
 * @property {string | null} [alias] the title of that page's lesson
 * @property {string} heading
 * @property {string} text
 *
 * @typedef {{ section: Section, terms: string[] }} Result
 */

const CJK = /([\p{sc=Han}\p{sc=Hangul}]+)/u;
/** The words of a question that say nothing about its subject. */
const STOP_WORDS = new Set('a an and are be can do does for how i if in is it my of on or the to what when why with'.split(' '));

/** Readers' words, each with ours. */
const SYNONYMS = {
  node: 'server', master: 'leader', datacenter: 'data centre', datacentre: 'data centre', center: 'centre', color: 'colour',
  behavior: 'behaviour', neighbor: 'neighbour', license: 'licence', gray: 'grey', acknowledgment: 'acknowledgement',
  analyse: 'analyze', linearisable: 'linearizable', linearisability: 'linearizability', randomised: 'randomized', downtime: 'outage',
  quiz: 'question',
};
const OUR_STEMS = new Map(Object.entries(SYNONYMS).map(([theirs, ours]) => [stemmer(theirs), ours.split(' ').map(stemmer)]));

/** The overlapping pairs of letters in Chinese or Korean text, where spaces do not separate the words. @param {string} run */
function pairs(run) {
  const letters = [...run];
  return letters.length < 2 ? letters : letters.slice(1).map((letter, position) => letters[position] + letter);
}

/** The words of other text. `pre-vote` and `nextIndex` count both whole and in parts. @param {string} run */
function words(run) {
  return (run.match(/[\p{L}\p{N}]+(-[\p{L}\p{N}]+)*/gu) ?? []).flatMap((word) => {
    const parts = word.split(/-|(?<=\p{Ll})(?=\p{Lu})/u);
    return parts.length > 1 ? [parts.join(''), ...parts] : parts;
  });
}

/** @param {string} text */
function tokenize(text) {
  // Otherwise the program would count as a node of a cluster.
  const plain = text.normalize('NFKC').replace(/\bnode\.js\b/giu, 'nodejs');
  return plain.split(CJK).flatMap((run, position) => (position % 2 ? pairs(run) : words(run)));
}

/** The terms under which a word is indexed. @param {string} word */
function stems(word) {
  if (STOP_WORDS.has(word.toLowerCase())) return [];
  const stem = stemmer(word);
  return OUR_STEMS.get(stem) ?? [stem];
}

/**
 * The terms of a typed word. Half a word can be longer than its stem, so an unknown one counts as its completions.
 * @param {string} word
 * @param {Set<string>} vocabulary
 */
function typedStems(word, vocabulary) {
  const typed = word.toLowerCase();
  if (typed.length < 3 || vocabulary.has(typed)) return stems(typed);

  const completions = [...vocabulary].filter((known) => known.startsWith(typed));
  return completions.length > 0 ? [...new Set(completions.flatMap(stems))] : stems(typed);
}

/** A search that returns the best section of each page. @param {Section[]} sections @returns {(query: string) => Result[]} */
export function searchIn(sections) {
  const vocabulary = new Set(Object.keys(SYNONYMS));
  const processTerm = (/** @type {string} */ word) => {
    vocabulary.add(word.toLowerCase());
    return stems(word);
  };
  const index = new MiniSearch({ fields: ['title', 'alias', 'heading', 'text'], tokenize, processTerm });
  index.addAll(sections);
  const byId = new Map(sections.map((section) => [section.id, section]));

  /** @type {import('minisearch').SearchOptions} */
  const options = {
    boost: { title: 1.5, heading: 2 },
    processTerm: (word) => typedStems(word, vocabulary),
    prefix: (term) => term.length > 2 || CJK.test(term),
    // Only a word that occurs nowhere is taken for a typing error.
    fuzzy: (term) => term.length > 4 && index.search(term, { processTerm: (it) => it }).length === 0 && 0.25,
  };

  return (query) => {
    /** @type {Map<string, Result>} */
    const best = new Map();
    for (const { id, terms } of index.search(query, options)) {
      const [page] = id.split('#');
      const section = byId.get(id);
      if (section && !best.has(page)) best.set(page, { section, terms });
    }

    // The sort is stable, so both groups stay in the order of their scores.
    const group = (/** @type {Result} */ { section }) => (section.isForContributors ? 1 : 0);
    return [...best.values()].sort((one, other) => group(one) - group(other));
  };
}
