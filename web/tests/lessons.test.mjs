// Lessons that ask, and the course, as a learner uses them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ELECTED, becomes, drawn, openPage, together, openTool } from './support/browser.mjs';
import { listLessons } from './support/lab.mjs';
import { marked } from './support/marked.mjs';
import { editorOf } from './support/editor.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

async function open(t, fragment = ELECTED, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + fragment, { ready: '.stage .server', pace: 6, ...options });
  t.after(() => watched.close());
  const { page } = watched;
  return {
    page,
    clean: () => watched.assertClean(),
    /** The same for a page that was loaded again, which asks for its files again. */
    noErrors: () => assert.deepEqual([watched.consoleErrors, watched.pageErrors, watched.violations], [[], [], []]),
    button: (name) => page.getByRole('button', { name, exact: true }),
    place: () => page.locator('.lesson .place, .telling-turn > span').textContent(),
  };
}

test('a question is answered by a server, by a button and by a key, and the run shows who was right', SLOW, async (t) => {
  const answer = async (press, yours) => {
    const { page, button, place, clean } = await open(t, '#lesson/up-to-date-log;lab');
    await button('Next').click();
    await becomes(place, (text) => text === '2 of 5');
    await page.getByText('Select a server to answer').waitFor();
    await page.locator('.branches').click();
    await page.locator('.overview .asks').waitFor();
    await page.locator('.branches').click();
    assert.deepEqual(await marked(page), { right: [], yours: [] });
    await press(page, button);
    await becomes(place, (text) => text === '3 of 5');
    await drawn(page);
    assert.deepEqual(await marked(page), { right: ['S2', 'S3'], yours: [yours] });
    assert.match(await page.locator('.lesson .note').textContent(), /^S2 or S3, whose logs/);
    await clean();
  };
  await answer((page) => page.locator('[data-name=server-S5]').click(), 'S5');
  await answer((_, button) => button('S3').click(), 'S3');
  await answer((page) => page.keyboard.press('2'), 'S2');
});

test('a task is done by acting on the cluster, and can be begun again', SLOW, async (t) => {
  const { page, button, place, clean } = await open(t, '#lesson/majorities;lab');
  for (let note = 2; note <= 6; note += 1) {
    await button('Next').click();
    await becomes(place, (text) => text === `${note} of 6`);
  }
  for (const server of ['3', '4']) {
    await page.keyboard.press(server);
    await page.keyboard.press('c');
  }
  await page.getByText('Faults so far: 2').waitFor();
  await page.getByRole('textbox').first().fill('put x 2');
  await page.keyboard.press('Enter');
  await button('Play').click();
  await page.getByText('Done. Faults: 2.').waitFor();
  await page.getByText('Three of five are a majority').waitFor();
  await button('Start again').click();
  await page.getByText('Faults so far: 0').waitFor();
  await clean();
});

test('the course remembers what was read, also after a reload', async (t) => {
  const { page, button, place, noErrors } = await open(t);
  await listLessons(page);
  await page.getByText('31 lessons').waitFor();
  await button('Start').click();
  await becomes(place, (text) => text === '1 of 7');
  await button('Next').click();
  await becomes(place, (text) => text === '2 of 7');
  await page.goto(here.dist.lab);
  await page.waitForSelector('.stage .server');
  await listLessons(page);
  await page.getByText('step 2 of 7').waitFor();
  await button('Continue').click();
  await becomes(place, (text) => text === '2 of 7');
  await noErrors();
});

test('a lesson that was written here stays in the list and can be saved', async (t) => {
  const { page, button, noErrors } = await open(t);
  await listLessons(page);
  await button('New lesson').click();
  await page.locator('.drawer .cm-content').waitFor();
  const text = await editorOf(page).text();
  await editorOf(page).fill(text.replace(/^title .*$/m, 'title My own'));
  const download = page.waitForEvent('download');
  await page.locator('.file-menu summary').click();
  await button('Save as a file').click();
  assert.equal((await download).suggestedFilename(), 'my-own.raft');
  await button('Run').click();
  await page.locator('header .title', { hasText: 'My own' }).waitFor();
  await page.goto(here.dist.lab);
  await page.waitForSelector('.stage .server');
  await listLessons(page);
  await page.getByRole('button', { name: 'My own', exact: true }).click();
  await page.locator('.telling h1', { hasText: 'My own' }).waitFor();
  await noErrors();
});

/** True if the middle of the element is what one sees there. */
const isInSight = (element) => {
  const { left, top, width, height } = element.getBoundingClientRect();
  const seen = document.elementFromPoint(left + width / 2, top + height / 2);
  return element.contains(seen);
};

for (const [width, height] of sample([[1280, 585], [1366, 650]])) {
  test(`beside an open tool every answer is in sight, and so is a mistake, at ${width}×${height}`, SLOW, async (t) => {
    const { page, button, noErrors } = await open(t, '#lesson/way-of-a-command;lab', { width, height });
    await openTool(page, 'Rules');
    await page.locator('.answers button').first().waitFor();
    for (const answer of await page.locator('.answers button').all()) {
      assert.ok(await answer.evaluate(isInSight), await answer.textContent());
    }
    await button('Scenario').click();
    await editorOf(page).field.press('ControlOrMeta+End');
    await page.keyboard.type('\nat noon crash S1');
    await becomes(() => page.locator('.mistake .link').first().evaluate(isInSight), Boolean);
    await noErrors();
  });
}
