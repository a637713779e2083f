// <raft-playground> under random calls, attribute changes and moves, against a new element and `raft-lab`.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { becomes, together } from './support/browser.mjs';
import { WRITES, sites } from './support/figures.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();
const site = sites(here);
const LAB = fileURLToPath(new URL('../../target/debug/raft-lab', import.meta.url));
const STEPS = 30;

const RUNS = ['lesson/cut-off-leader', 'lesson/forced-recovery', 'servers=3&seed=7', `scenario/${encodeURIComponent(WRITES)}`];
/** The values of each attribute; null removes it. */
const ATTRIBUTES = {
  panels: ['cluster', 'cluster,logs', 'roles,why', null],
  start: ['200ms', '600ms', 'end', null],
  end: ['900ms', '2s', null],
  controls: ['no', null],
  readonly: ['', null, null],
  loop: ['', null],
  speed: ['1', 'fit', null],
  theme: ['dark', null],
  lang: ['ko', null],
  title: ['One', null],
  height: ['300', null],
  src: RUNS,
};
/** The attributes that do not apply to a run from `open()`, until they are set again. */
const MOMENTS = ['start', 'end'];
const CALLS = [
  ...[0, 150, 650, 1000, 1250, 2300, -1, 'soon'].map((ms) => ['seek', ms]),
  ...['crash S1', 'crash leader', 'restart S1', 'put y 2', 'isolate S2', 'crash S9', 'nonsense'].map((text) => ['act', text]),
  ...[...RUNS, 'lesson/none', 'puzzle/none'].map((run) => ['open', run]),
  ['reset'], ['reset'], ['press', 0],
];

/** A function that picks from lists, by a seed. */
function picker(seed) {
  let count = 0;
  return (list) => list[hash('sha256', `${seed} ${count += 1}`, 'buffer').readUInt32BE() % list.length];
}

/** The record and the property of each violation up to the moment of a link. */
function violationsOf({ link, record }) {
  const lines = execFileSync(LAB, ['trace', '--json', `#${link}`], { maxBuffer: 1 << 28 }).toString().trim().split('\n').slice(1);
  const records = lines.map((line) => JSON.parse(line)).filter(({ number }) => number <= record);
  return records.flatMap(({ number, broken }) => broken.map(({ property }) => ({ record: number, property })));
}

/** The parts of a player that its attributes decide. */
async function appearanceOf(element) {
  const inside = await element.frameLocator('iframe').locator('html').evaluate((root) => ({
    language: root.lang,
    theme: root.dataset.theme,
    embed: root.querySelector('.embed').className,
    panels: [...root.querySelectorAll('.embed > .panel')].map(({ classList }) => classList[1]),
    hasControls: Boolean(root.querySelector('.scrub')),
  }));
  return { ...inside, title: await element.locator('iframe').getAttribute('title') };
}

const stateOf = (element) => element.evaluate((it) => it.state());
const call = (element, name, argument) => element.evaluate((it, [method, value]) => it[method](value).then(() => true, () => false), [name, argument]);

/** Calls `check` with a new element that has these attributes. */
async function withNew(page, attributes, check) {
  await page.evaluate((all) => {
    const element = document.createElement('raft-playground');
    for (const [name, value] of Object.entries(all)) if (value !== null) element.setAttribute(name, value);
    document.querySelector('#new').append(element);
  }, attributes);
  const element = page.locator('#new raft-playground');
  await stateOf(element);
  await check(element);
  await element.evaluate((it) => it.remove());
}

test('the oracle finds the violations of a run, and a seek past them fires the same', async (t) => {
  const { embeds } = await site(t, '<raft-playground src="lesson/forced-recovery"></raft-playground>', { renders: false });
  const heard = await embeds.evaluate(async (it) => {
    const all = [];
    it.addEventListener('violation', ({ detail: { record, property } }) => all.push({ record, property }));
    await it.seek(2300);
    return all;
  });
  assert.equal(heard.length, 4);
  assert.deepEqual(violationsOf(await stateOf(embeds)), heard);
});

for (const seed of sample([1, 2, 3, 4, 5, 6, 7, 8])) {
  test(`an element follows its model through random steps, with seed ${seed}`, SLOW, async (t) => {
    const pick = picker(`${process.env.SEED} ${seed}`);
    /** The attributes of a new element that opens the same run. */
    const model = { src: pick(RUNS) };
    let written = model.src;
    const body = `<div id="a"><raft-playground id="it" src="${written}"></raft-playground></div><div id="b"></div><div id="new"></div>`;
    const { page, watched } = await site(t, body, { renders: false, height: 1600 });
    const element = page.locator('#it');
    await stateOf(element);
    await element.evaluate((it) => {
      window.heard = [];
      it.addEventListener('violation', ({ detail: { record, property } }) => window.heard.push({ record, property }));
    });
    const takeViolations = () => page.evaluate(() => window.heard.splice(0));

    const steps = [written];
    const check = (found, expected) => assert.deepEqual(found, expected, `${JSON.stringify([found, expected])} after ${steps.join('; ')}`);
    const checkAppearance = (expected) => becomes(() => appearanceOf(element), (found) => isDeepStrictEqual(found, expected), 10_000)
      .catch(async () => check(await appearanceOf(element), expected));
    const checkIsNew = () => withNew(page, model, async (other) => {
      check(await stateOf(element), await stateOf(other));
      await checkAppearance(await appearanceOf(other));
    });

    async function changeAttribute() {
      const name = pick(Object.keys(ATTRIBUTES));
      const value = pick(ATTRIBUTES[name]);
      steps.push(`${name}=${value}`);
      const before = await stateOf(element);
      await element.evaluate((it, [key, text]) => (text === null ? it.removeAttribute(key) : it.setAttribute(key, text)), [name, value]);

      if (name === 'src' && value !== written) {
        written = value;
        for (const key of ['src', ...MOMENTS]) model[key] = await element.getAttribute(key);
        return checkIsNew();
      }
      if (name !== 'src') model[name] = value;
      const after = await stateOf(element);
      check([after.time, after.digest], [before.time, before.digest]);
    }

    async function move() {
      steps.push('move');
      const before = await stateOf(element);
      await element.evaluate((it) => document.querySelector(it.parentElement.id === 'a' ? '#b' : '#a').append(it));
      check(await stateOf(element), before);
      check(await takeViolations(), []);
    }

    async function makeCall() {
      const [name, argument] = pick(CALLS);
      steps.push(`${name}(${argument ?? ''})`);
      const before = await stateOf(element);
      const hasSucceeded = await call(element, name, argument);
      const after = await stateOf(element);

      if (!hasSucceeded) return check([after, await takeViolations()], [before, []]);
      if (name === 'seek') {
        check(after.time, argument);
        return check(await takeViolations(), violationsOf(after).filter(({ record }) => record > before.record));
      }
      if (name === 'open') Object.assign(model, { src: argument, start: null, end: null });
      if (name !== 'act') await checkIsNew();
    }

    for (let step = 0; step < STEPS; step += 1) {
      await pick([changeAttribute, changeAttribute, move, makeCall, makeCall, makeCall])();
      await takeViolations();
    }
    await call(element, 'reset');
    await checkIsNew();
    assert.deepEqual([watched.consoleErrors, watched.pageErrors], [[], []]);
  });
}
