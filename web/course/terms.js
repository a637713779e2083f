// The words of a text, and the terms under which the search knows them.

import { stemmer } from 'stemmer';

export const CJK = /([\p{sc=Han}\p{sc=Hangul}]+)/u;
/** The words of a question that say nothing about its subject. Of the numbers of servers, only two is a subject of its own. */
const STOP_WORDS = new Set(`
  a about actually after again all also although an and another any are as at be because been before being but by can cannot could
  did do does doing during each even for from get gets got had happen happens has have having he her here his how i if in into is it
  its just may me might must my no not of on only or other our out really should so some still such than that the their them then
  there these they this those though to under until up us use used uses very via vs was we were what when where whether which while
  who whose why will with would yet you your one three four five
`.trim().split(/\s+/));
/** The same in Chinese. They are cut out of the text, because no spaces mark them. */
const CHINESE_STOP_WORDS = /为什么|为何|什么|怎么样|怎么办|怎么|怎样|如何|是不是|是否|哪些|哪个|需要|可以|应该|[是的吗呢]/gu;
/** The end of a contraction or a possessive. Those with `n't` are stop words as a whole. */
const CONTRACTION = /\b\p{L}+n['’]t\b|['’](s|re|ve|ll|d|m)\b/giu;

/** Readers' words, each with ours. */
export const SYNONYMS = {
  node: 'server', master: 'leader', datacenter: 'data centre', datacentre: 'data centre', center: 'centre', color: 'colour',
  behavior: 'behaviour', neighbor: 'neighbour', license: 'licence', gray: 'grey', acknowledgment: 'acknowledgement',
  analyse: 'analyze', linearisable: 'linearizable', linearisability: 'linearizability', randomised: 'randomized', downtime: 'outage',
  quiz: 'question', die: 'crash', dies: 'crash', dead: 'crash', killed: 'crash', replica: 'server', peer: 'server',
  reelection: 'election', reelect: 'elect', rtt: 'round trip', resend: 'retry', retransmit: 'retry', reboot: 'restart', added: 'add',
};
const OUR_WORDS = new Map(Object.entries(SYNONYMS));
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
export function tokenize(text) {
  // Node.js is no node of a cluster, and any machine but a state machine is one.
  const named = text.normalize('NFKC').replace(/\bnode\.js\b/giu, 'nodejs').replace(/(?<!state[ -])\bmachine/giu, 'server');
  const plain = named.replace(CONTRACTION, '').replace(CHINESE_STOP_WORDS, ' ');
  return plain.split(CJK).flatMap((run, position) => (position % 2 ? pairs(run) : words(run)));
}

/** A word in lower case, or ours for it. @param {string} word */
export function ourWord(word) {
  return OUR_WORDS.get(word.toLowerCase()) ?? word.toLowerCase();
}

/** The terms under which a word is indexed. @param {string} word */
export function stems(word) {
  if (STOP_WORDS.has(word.toLowerCase())) return [];
  const stem = stemmer(word);
  return OUR_STEMS.get(stem) ?? [stem];
}
