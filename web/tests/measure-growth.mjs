// Prints how time and memory grow with ten times the input, in `raft-lab`, the npm engine and the page.
// Arguments select the inputs by a part of their name. The memory of a process is read from Linux's /proc.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { clearInterval, setInterval } from 'node:timers';
import { fileURLToPath } from 'node:url';
import { drawn, launch, openPage, serveDist } from './support/browser.mjs';
import { INPUTS } from './support/growing-inputs.mjs';

/** @typedef {import('./support/growing-inputs.mjs').Input} Input */
/** @typedef {{ ms: number, mb: number, stepMs?: number, nodes?: number }} Cost */
/** @typedef {(input: Input, text: string) => Promise<Cost | undefined>} Measure */

const LAB = process.env.LAB ?? fileURLToPath(new URL('../../target/release/raft-lab', import.meta.url));
const ENGINE = new URL('../../target/package/engine/node.js', import.meta.url);
const ROUNDS = Number(process.env.ROUNDS ?? 3);
const COMMANDS = { scenario: 'run', invalid: 'run', table: 'analyze', log: 'show' };

/** Plays the scenario on the standard input to its end, and prints the milliseconds that it took. */
const PLAY = `
  const { Playground } = await (await import('${ENGINE}')).load();
  const scenario = await new Response(process.stdin).text();
  const start = performance.now();
  const playground = new Playground({ scenario });
  playground.seek(Number(/^end (\\d+)ms/m.exec(scenario)?.[1] ?? 60_000));
  playground.state();
  console.log(performance.now() - start);`;

/**
 * Runs a program with this standard input. Returns its duration, its peak memory and its output.
 * @param {string} program @param {string[]} words @param {string} text
 */
async function run(program, words, text) {
  const start = performance.now();
  const child = spawn(program, words, { stdio: ['pipe', 'pipe', 'ignore'] });
  child.stdin.end(text);
  let output = '';
  child.stdout.on('data', (piece) => { output += piece; });

  let mb = 0;
  const watch = setInterval(() => {
    const peak = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'));
    mb = Math.max(mb, Number(peak?.[1] ?? 0) / 1024);
  }, 1);
  child.on('exit', () => clearInterval(watch));
  await once(child, 'close');
  return { ms: performance.now() - start, mb, output };
}

/** @type {Measure} */
const inLab = ({ kind }, text) => run(LAB, [COMMANDS[kind], '-'], text);

/** @type {Measure} */
async function inEngine({ kind, name }, text) {
  if (kind !== 'scenario') return undefined;
  const { mb, output } = await run(process.execPath, ['--input-type=module', '-e', PLAY], text);
  if (!output) throw new Error(`the engine did not play: ${name}`);
  return { ms: Number(output), mb };
}

/**
 * Opens a scenario and goes to its end, or opens a log. Then it steps back and forth. Runs in the page.
 * @param {{ text: string, isLog: boolean }} input
 */
async function openAndStep({ text, isLog }) {
  const frame = () => new Promise((resolve) => window.requestAnimationFrame(() => setTimeout(resolve)));
  const press = (/** @type {string} */ key) => document.body.dispatchEvent(new window.KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  const clock = () => document.querySelector('[data-name=clock]')?.textContent;

  const start = performance.now();
  if (isLog) {
    const dataTransfer = new window.DataTransfer();
    dataTransfer.items.add(new window.File([text], 'a.log'));
    document.body.dispatchEvent(new window.DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    while (!document.querySelector('.trace .counts')) await frame();
  } else {
    location.hash = `scenario/${encodeURIComponent(text)}`;
    await frame();
    await frame();
    press('End');
    // A long seek moves the clock in every frame.
    for (let shown; shown !== clock(); await frame(), await frame()) shown = clock();
  }
  const ms = performance.now() - start;

  const steps = [];
  for (const key of Array.from({ length: 10 }, (_, step) => (step < 5 ? 'ArrowLeft' : 'ArrowRight'))) {
    const before = performance.now();
    press(key);
    await frame();
    steps.push(performance.now() - before);
  }
  const mb = Reflect.get(window, 'wasmMemory').buffer.byteLength / 2 ** 20;
  return { ms, mb, stepMs: steps.toSorted((a, b) => a - b)[5], nodes: document.querySelectorAll('*').length };
}

/** Keeps the program's memory where `openAndStep` finds it. Runs in the page. */
function keepMemory() {
  const { instantiate } = window.WebAssembly;
  Reflect.set(window.WebAssembly, 'instantiate', async (/** @type {WebAssembly.Module} */ part, /** @type {WebAssembly.Imports} */ imports) => {
    const instance = await instantiate(part, imports);
    if (instance.exports.memory) Reflect.set(window, 'wasmMemory', instance.exports.memory);
    return instance;
  });
}

const host = await serveDist();
const browser = await launch();

/** @type {Measure} */
async function inPage({ kind }, text) {
  if (kind !== 'scenario' && kind !== 'log') return undefined;
  const { page, context } = await openPage(browser, 'about:blank');
  await context.addInitScript(keepMemory);
  await page.goto(`${host.url}#servers=3&seed=1&at=1ms`, { waitUntil: 'networkidle' });
  await drawn(page);
  const cost = await page.evaluate(openAndStep, { text, isLog: kind === 'log' });
  await context.close();
  return cost;
}

/** The round with the median time. @param {() => Promise<Cost | undefined>} measure */
async function median(measure) {
  const costs = [];
  for (let round = 0; round < ROUNDS; round += 1) costs.push(await measure());
  return costs.toSorted((a, b) => (a?.ms ?? 0) - (b?.ms ?? 0))[Math.floor(ROUNDS / 2)];
}

/** @type {(small?: number, large?: number) => string} */
const growth = (small, large) => (small && large ? `${Math.round(small)} → ${Math.round(large)}, × ${(large / small).toFixed(1)}` : '');

const wanted = process.argv.slice(2);
console.log('| Input | In | Time (ms) | Memory (MB) | One step (ms) | DOM nodes |\n| --- | --- | --- | --- | --- | --- |');
for (const input of INPUTS.filter(({ name }) => wanted.length === 0 || wanted.some((part) => name.includes(part)))) {
  for (const [place, measure] of Object.entries({ CLI: inLab, engine: inEngine, page: inPage })) {
    const [smallText, largeText] = [input.size, 10 * input.size].map(input.text);
    const small = await median(() => measure(input, smallText));
    const large = await median(() => measure(input, largeText));
    if (!small || !large) continue;
    const cells = [growth(small.ms, large.ms), growth(small.mb, large.mb), growth(small.stepMs, large.stepMs), growth(small.nodes, large.nodes)];
    console.log(`| ${input.size} ${input.name} | ${place} | ${cells.join(' | ')} |`);
  }
}
await browser.close();
await host.close();
