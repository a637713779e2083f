// Inputs of any size, for `measure-growth.mjs`.

/**
 * @typedef {object} Input
 * @property {string} name what is counted
 * @property {'scenario' | 'invalid' | 'table' | 'log'} kind
 * @property {number} size the smaller size; ten times as much is within the limits
 * @property {(count: number) => string} text
 */

/** @type {(count: number, line: (index: number) => string) => string} */
const lines = (count, line) => Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');

/** @type {(settings: string, actions: string, endMs: number) => string} */
const scenario = (settings, actions, endMs) => `raft-scenario 1\n${settings}\nat 0ms timeout S1\n${actions}end ${endMs}ms\n`;

/** Client requests, 5 ms apart. @type {(settings: string, request: (index: number) => string, fault?: string) => Input['text']} */
const requests = (settings, request, fault = '') => (count) =>
  scenario(settings, fault + lines(count, (index) => `at ${400 + 5 * index}ms ${request(index)}`), 1000 + 5 * count);

/** A run of so many seconds. @type {(settings: string, fault: string) => Input['text']} */
const seconds = (settings, fault) => (count) => scenario(settings, fault, 1000 * count);

/** Steps of a leader in manual mode. @type {(step: (index: number, count: number) => string) => Input['text']} */
const steps = (step) => (count) =>
  `raft-scenario 1\nservers 3\nmanual on\nstep timeout S1\nstep deliver-all all\nstep deliver-all all\n${lines(count, (index) => `step ${step(index, count)}`)}`;

const HEARTBEAT = 'timeout S1 heartbeat';

/** @type {Input[]} */
export const INPUTS = [
  { name: 'manual steps that send', kind: 'scenario', size: 990, text: steps(() => HEARTBEAT) },
  { name: 'manual steps that deliver', kind: 'scenario', size: 990, text: steps((index, count) => (index < count / 2 ? HEARTBEAT : 'deliver S1->S2')) },
  { name: 'manual steps, then deliver-all', kind: 'scenario', size: 990, text: steps((index, count) => (index < count - 1 ? HEARTBEAT : 'deliver-all all')) },
  { name: 'seconds of a pause', kind: 'scenario', size: 360, text: seconds('servers 3', 'at 200ms pause S2\n') },
  { name: 'seconds of a crash', kind: 'scenario', size: 360, text: seconds('servers 3', 'at 200ms crash S2\n') },
  { name: 'seconds of a bad network', kind: 'scenario', size: 120, text: seconds('network loss 20%\nnetwork twice 20%', '') },
  { name: 'seconds of a slow link', kind: 'scenario', size: 120, text: seconds('servers 3', 'at 200ms link S1->S2 network latency 3000s\n') },
  { name: 'writes to one key', kind: 'scenario', size: 990, text: requests('servers 5', (index) => `put x ${index}`) },
  { name: 'distinct keys', kind: 'scenario', size: 900, text: requests('servers 25', (index) => `put k${index} 1`) },
  { name: 'keys written and deleted', kind: 'scenario', size: 990, text: requests('servers 5', (index) => (index % 3 === 2 ? `delete k${index - 1}` : `put k${index} 1`)) },
  { name: 'writes and reads', kind: 'scenario', size: 990, text: requests('servers 5', (index) => (index % 2 ? 'read x read-index' : `put x ${index}`)) },
  { name: 'pending requests', kind: 'scenario', size: 990, text: requests('servers 3', (index) => `put x ${index} to S1`, 'at 150ms isolate S1\n') },
  { name: 'crashes and restarts', kind: 'scenario', size: 990, text: requests('servers 5', (index) => ['crash S3', `put x ${index}`, 'restart S3'][index % 3]) },
  { name: 'notes', kind: 'scenario', size: 100, text: (count) => scenario('', lines(count, (index) => `at ${400 + 50 * index}ms put x ${index}\nnote Write ${index}.`), 1000 + 50 * count) },
  { name: 'forced recoveries', kind: 'scenario', size: 100, text: (count) => scenario('servers 3', lines(count, (index) => `at ${index + 1}s put x ${index}\nat ${index + 1}.1s crash S1\nat ${index + 1}.2s force-recovery S1 etcd`), 1000 * count + 1000) },
  { name: 'commas in one line', kind: 'invalid', size: 100_000, text: (count) => `raft-scenario 1\nlog S1 ${','.repeat(count)}\n` },
  { name: 'rules in one line', kind: 'invalid', size: 9_000, text: (count) => `raft-scenario 1\nrules off ${'keeps-vote '.repeat(count)}\n` },
  { name: 'rows of a table', kind: 'table', size: 180, text: (count) => 'S1-S255: 1\n'.repeat(count) },
  { name: 'words in a label', kind: 'table', size: 600, text: (count) => 'a: '.repeat(count) },
  { name: 'lines of a log', kind: 'log', size: 50_000, text: (count) => lines(count, (index) => `{"t":${7 * index},"node":${index % 5 + 1},"role":"${index % 5 ? 'follower' : 'leader'}","term":${Math.floor(index / 5) + 1}}`) },
];
