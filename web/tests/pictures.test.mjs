// A share link and its exported picture paint the same, for runs that together have every mark.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { drawn, openPage, stands, together } from './support/browser.mjs';
import { paintedCells, paintedShapes } from './support/painted.mjs';
import { sample } from './support/sample.mjs';

const path = (name) => fileURLToPath(new URL(`../../${name}`, import.meta.url));
const lab = (...words) => execFileSync(path('target/debug/raft-lab'), words, { encoding: 'utf8' }).trim();
const CORPUS = path('crates/scenario/corpus/marks/');
/** Each panel's area on the page, its drawing in that area, and the pixels by which two places may differ. */
const PANELS = {
  cluster: { area: '.stage', drawing: '> svg', read: paintedShapes, slack: 0.5 },
  roles: { area: '.diagram', drawing: '> svg', read: paintedShapes, slack: 0.5 },
  timeline: { area: '.tracks', drawing: '> svg', read: paintedShapes, slack: 0.5 },
  logs: { area: '.log-scroll', drawing: '', read: paintedCells, slack: 4 },
};
const NAMES = Object.keys(PANELS).join(',');

const here = together();

/** The link to the end of a run, and its picture. */
function exported(file, theme = 'light') {
  const [, end] = /^end (.*)$/m.exec(readFileSync(CORPUS + file, 'utf8'));
  const link = lab('link', CORPUS + file, '--at', end);
  return { link, svg: lab('picture', link, '--panels', NAMES, '--theme', theme) };
}

/** Opens a run as a picture and as a page, whose panels get the sizes that they have in the picture. */
async function open(t, file, theme = 'light') {
  const { link, svg } = exported(file, theme);
  const options = { ready: '.tracks', reducedMotion: 'reduce', colorScheme: theme, silence: 0 };
  const watched = await openPage(here.browser, `${here.dist.url}?embed&panels=${NAMES}${link}`, options);
  t.after(() => watched.close());
  const { page } = watched;

  let rules = '';
  for (const [, name, width, height] of svg.matchAll(/data-panel="(\w+)" data-size="(\S+) (\S+)"/g)) {
    rules += `${PANELS[name].area} { flex: none !important; width: ${width}px !important; height: ${Number(height) ? `${height}px` : 'auto'} !important }`;
  }
  await page.evaluate((text) => {
    const sheet = new window.CSSStyleSheet();
    sheet.replaceSync(text);
    document.adoptedStyleSheets.push(sheet);
  }, rules);
  // A picture's timeline shows the whole run.
  await page.keyboard.press('0');
  await drawn(page);
  await stands(page);

  const picture = await watched.context.newPage();
  await picture.setContent(`<!doctype html>${svg}`);
  return { page, picture };
}

/** The shapes in the lanes of the log table, each in the pixels of its lane. */
async function paintedLanes(page) {
  const shapes = [];
  for (const [position, lane] of (await page.locator('.log-lane:visible, [data-mark=log-lane]').all()).entries()) {
    for (const { look, box } of await lane.evaluate(paintedShapes)) shapes.push({ look: `lane ${position} ${look}`, box });
  }
  return shapes;
}

/** The things that only one of the two paints. */
async function differences({ page, picture }) {
  const found = [];
  for (const [name, { area, drawing, read, slack }] of Object.entries(PANELS)) {
    const onPage = await page.locator(`${area} ${drawing}`).evaluate(read);
    const inPicture = await picture.locator(`[data-panel=${name}]`).evaluate(read);
    assert.ok(onPage.length > 5, `the ${name} is empty`);
    if (name === 'logs') {
      onPage.push(...await paintedLanes(page));
      inPicture.push(...await paintedLanes(picture));
    }
    for (const { look, box } of onPage) {
      const twin = inPicture.findIndex((it) => it.look === look && it.box.every((side, at) => Math.abs(side - box[at]) <= slack));
      if (twin < 0) found.push(`${name}, page: ${look.slice(0, 200)} at ${box.map(Math.round)}`);
      else inPicture.splice(twin, 1);
    }
    found.push(...inPicture.map(({ look, box }) => `${name}, picture: ${look.slice(0, 200)} at ${box.map(Math.round)}`));
  }
  return found;
}

for (const [position, file] of sample([...readdirSync(CORPUS).entries()])) {
  test(`the page and the picture of ${file} agree`, async (t) => {
    assert.deepEqual(await differences(await open(t, file, position % 2 ? 'dark' : 'light')), []);
  });
}

test('the runs together have every mark', () => {
  const table = readFileSync(path('crates/view-player/src/drawing/mark.rs'), 'utf8');
  const marks = [...table.matchAll(/^ {4}\w+ = "(.*)",$/gm)].map(([, name]) => name);
  const pictures = readdirSync(CORPUS).map((file) => exported(file).svg).join('');
  assert.ok(marks.includes('is-snapshot'));
  assert.deepEqual(marks.filter((name) => !pictures.includes(`data-mark="${name}"`)), []);
});

test('a picture without tooltips still has the whole of each shortened value', () => {
  const link = `#scenario/${encodeURIComponent('raft-scenario 1\nat 400ms put user:42 alice@example.org\n')}`;
  for (const panels of ['stage', 'logs']) {
    const svg = lab('picture', link, '--at', '1s', '--panels', panels, '--width', '320');
    const printed = svg.replace(/<(title|desc)>.*?<\/\1>/g, '');
    assert.match(printed, /…<.*user:42=alice@example.org/s, panels);
  }
});

for (const [side, other, selectors] of [
  ['page', 'picture', ['.is-snapshot', '.crown']],
  ['picture', 'page', ['g:has(> [data-mark=is-snapshot])', '[data-mark=crown]']],
]) {
  test(`a snapshot cell or a crown that the ${side} lacks is a difference`, async (t) => {
    const both = await open(t, 'snapshot.raft');
    for (const selector of selectors) await both[side].locator(selector).first().evaluate((it) => it.remove());
    const found = (await differences(both)).join('\n');
    assert.match(found, new RegExp(`^logs, ${other}: cell 0 is-snapshot`, 'm'));
    assert.match(found, new RegExp(`^cluster, ${other}: path`, 'm'));
  });
}
