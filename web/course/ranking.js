// The ranking of the search. `crates/render-site/src/course/search.rs` writes the sections.

import MiniSearch from 'minisearch';
import { classify } from './classifier.js';
import { Vocabulary } from './spelling.js';
import { CJK, SYNONYMS, stems, tokenize } from './terms.js';

/**
 * @typedef {object} Section
 * @property {string} id its address, with its anchor
 * @property {string} area Learn or Docs
 * @property {boolean} [isForContributors]
 * @property {boolean} [standsAlone] true if it counts as a page
 * @property {string[]} [keywords] the everyday names of its mistake
 * @property {string[]} [descriptions] that mistake in the words of bug reports
 * @property {string} title the title of its page
 * @property {string | null} [alias] the title of that page's lesson
 * @property {string} heading
 * @property {string} text
 *
 * @typedef {import('minisearch').SearchResult} Hit
 * @typedef {{ section: Section, terms: string[] }} Result
 */

/** The weight of a whole page, against that of its best section. */
const PAGE_WEIGHT = 2.5;
/** The weight of the classifier for each word of a query. It is good at questions, and the index at keywords. */
const CLASSIFIER_WEIGHT = 4;
/** The score of a keyword in the place of the classifier's: below that of a lesson which surely answers the query. */
const KEYWORD_SCORE = 0.6;
/** The factor for the classifier's score of a mistake, which competes with the lesson about the same rule. */
const MISTAKE_FACTOR = 1.5;
/** The factor by which a section must score higher than its lesson's opening. */
const OPENING_FACTOR = 5;
/** The most words that only name a subject. The lesson about it then ranks above a section with that heading. */
const MAX_KEYWORDS = 2;
/** The order of the results, before their scores count. */
const GROUPS = { quoted: 0, others: 1, contributors: 2 };
/** The factor for the area that the reader is in. The manual has few questions, so it needs more. @type {Record<string, number>} */
const OWN_AREA = { course: 2, manual: 3 };

/** The address of a section's page. @param {Section | Hit} section */
function pageOf({ id, standsAlone }) {
  return standsAlone ? id : id.split('#')[0];
}

/** The name of a section's file, which is the same in every language. @param {string} id */
export function nameOf(id) {
  return /([\w-]+)\.html/.exec(id)?.[1] ?? id;
}

/** Each page as one document, with the headings and the text of all its sections. @param {Section[]} sections */
function wholePages(sections) {
  /** @type {Map<string, Section>} */
  const pages = new Map();
  for (const section of sections) {
    const id = pageOf(section);
    const page = pages.get(id) ?? { ...section, id, heading: '', text: '' };
    page.heading += ` ${section.heading}`;
    page.text += ` ${section.text}`;
    pages.set(id, page);
  }
  return [...pages.values()];
}

/**
 * The hits with scores of up to 1, the best first. MiniSearch multiplies a score by the number of words that matched,
 * which lets a long question's incidental words outweigh its subject. The square root of that number remains.
 * @param {Hit[]} hits
 * @returns {Hit[]}
 */
function ranked(hits) {
  const plain = hits.map((hit) => ({ ...hit, score: hit.score / Math.sqrt(hit.queryTerms.length) }));
  plain.sort((one, other) => other.score - one.score);
  return plain.map((hit) => ({ ...hit, score: hit.score / plain[0].score }));
}

/**
 * @param {Map<string, string[]>} meanings the words that each typed one can mean
 * @param {string} last the word that may be unfinished
 * @returns {import('minisearch').SearchOptions}
 */
function optionsFor(meanings, last) {
  const termsOf = (/** @type {string} */ word) => [...new Set(meanings.get(word)?.flatMap(stems))];
  return {
    boost: { title: 0.5, heading: 2 },
    processTerm: termsOf,
    prefix: (term) => CJK.test(term) || (term.length > 2 && termsOf(last).includes(term)),
  };
}

/** The hits of each page, in their order. @param {Hit[]} hits */
function byPage(hits) {
  /** @type {Map<string, Hit[]>} */
  const pages = new Map();
  for (const hit of hits) pages.set(pageOf(hit), [...pages.get(pageOf(hit)) ?? [], hit]);
  return pages;
}

/** @param {Hit} hit */
function termsInHeading({ match }) {
  return Object.values(match).filter((fields) => fields.includes('heading')).length;
}

/** The words of a heading or a query, for an exact comparison. @param {string} text */
function wording(text) {
  return text.normalize('NFKC').toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
}

/**
 * The hit at which a page opens. A lesson's opening answers its title, so it gives way only to a section that has more
 * of the query in its heading, or that scores far higher.
 * @param {Hit[]} hits those of one page, the best first
 */
function bestSection(hits) {
  const [best] = hits;
  const opening = hits.find((hit) => hit.id === pageOf(hit));
  if (!opening || !opening.id.startsWith('course/')) return best;

  return termsInHeading(best) > termsInHeading(opening) || best.score > OPENING_FACTOR * opening.score ? best : opening;
}

/**
 * A search that returns the best section of each page. It prefers the pages in the reader's folder, `course` or `manual`.
 * @param {Section[]} sections
 * @param {import('./classifier.js').Model} model
 * @returns {(query: string, folder?: string) => Result[]}
 */
export function searchIn(sections, model) {
  /** The number of uses of each word. */
  const counts = new Map(Object.keys(SYNONYMS).map((word) => [word, 0]));
  const processTerm = (/** @type {string} */ word) => {
    counts.set(word.toLowerCase(), (counts.get(word.toLowerCase()) ?? 0) + 1);
    return stems(word);
  };
  const [sectionIndex, pageIndex] = [sections, wholePages(sections.filter((it) => !it.standsAlone))].map((documents) => {
    const index = new MiniSearch({ fields: ['title', 'alias', 'heading', 'text', 'descriptions'], storeFields: ['standsAlone'], tokenize, processTerm });
    index.addAll(documents);
    return index;
  });
  const vocabulary = new Vocabulary(counts);
  const byId = new Map(sections.map((section) => [section.id, section]));

  return (query, folder = 'course') => {
    const words = tokenize(query);
    const meanings = new Map(words.map((word) => [word, vocabulary.meanings(word, word === words.at(-1))]));
    const options = optionsFor(meanings, words.at(-1) ?? '');

    const pageScores = new Map(ranked(pageIndex.search(query, options)).map(({ id, score }) => [id, score]));
    const classScores = classify(model, words.map((word) => meanings.get(word)?.[0] ?? word));
    const classWeight = CLASSIFIER_WEIGHT * words.length;
    const isPhrase = words.length > MAX_KEYWORDS || /[?？]/.test(query);

    const found = ranked(sectionIndex.search(query, options));
    if (found.length === 0) {
      // The index lacks a heading that has only stop words.
      return sections.filter(({ heading }) => wording(heading) === wording(query)).map((section) => ({ section, terms: [] }));
    }
    const bestMistake = found.find((hit) => hit.standsAlone)?.score ?? 1;

    const results = [];
    for (const [page, hits] of byPage(found)) {
      const quoted = hits.find((hit) => wording(byId.get(hit.id)?.heading ?? '') === wording(query));
      const { id, terms } = quoted ?? bestSection(hits);
      const section = byId.get(id);
      if (!section) continue;

      const isKeyword = section.keywords?.some((keyword) => wording(keyword) === wording(query));
      let classScore = classScores.get(nameOf(page)) ?? 0;
      // The classifier tells that a query describes a bug, and the index tells which.
      if (section.standsAlone) classScore *= MISTAKE_FACTOR * (hits[0].score / bestMistake) ** 2;
      if (isKeyword) classScore = KEYWORD_SCORE;
      const pageScore = section.standsAlone ? hits[0].score : pageScores.get(page) ?? 0;
      const sum = hits[0].score + PAGE_WEIGHT * pageScore + classWeight * classScore;
      const score = page.startsWith(folder) ? OWN_AREA[folder] * sum : sum;

      let group = section.isForContributors ? GROUPS.contributors : GROUPS.others;
      if (quoted && isPhrase) group = GROUPS.quoted;
      results.push({ section, terms, score, group });
    }
    return results.sort((one, other) => one.group - other.group || other.score - one.score);
  };
}
