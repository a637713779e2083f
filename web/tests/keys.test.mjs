// The page's keys, where a pointer was used before, and where the focus goes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ELECTED, becomes, drawn, openPage, together } from './support/browser.mjs';
import { SLOW, sample } from './support/sample.mjs';
import { pretendOffline } from './support/lab.mjs';

/** Twenty-five servers, at 600 ms. */
const CROWD = '#AQfXtpeGUkEkmI0kZsicJLg';

const here = together();

async function open(t, fragment = '#lab', options = {}) {
  const watched = await openPage(here.browser, here.dist.url + fragment, {
    width: 1366, height: 650, ready: '.stage .server', ...options,
  });
  t.after(() => watched.close());
  const { page } = watched;
  const button = (name) => page.getByRole('button', { name, exact: true });
  return { watched, page, button, focused: () => page.evaluate(() => document.activeElement?.dataset.name || document.activeElement?.tagName) };
}

/** The time that the page shows, once it has drawn what the last key did. */
const clock = async (page) => {
  await drawn(page);
  return page.locator('.clock').textContent();
};
const isPlaying = (page) => page.getByRole('button', { name: 'Pause', exact: true }).isVisible();

test('after a pointer paused the run, keys compose a partition and cut it', async (t) => {
  const { watched, page, button } = await open(t, ELECTED);
  await page.keyboard.press(' ');
  await button('Pause').click();
  for (const key of ['p', '1', '2', 'Enter']) await page.keyboard.press(key);
  await drawn(page);
  assert.match(await page.locator('.composer .groups').textContent(), /S1 S2 \| S3 S4 S5|S3 S4 S5 \| S1 S2/);
  assert.equal(await isPlaying(page), false, 'Enter cuts, and presses no button');
  await page.keyboard.press(' ');
  await becomes(() => isPlaying(page), (plays) => plays);
  await watched.assertClean();
});

test('after a pointer chose the speed, arrows step and do not change it', async (t) => {
  const { watched, page, button } = await open(t, ELECTED);
  await page.keyboard.press(' ');
  await button('Pause').click();
  const menu = page.getByRole('combobox', { name: 'speed' });
  await menu.click();
  await menu.selectOption('27');
  const speed = await menu.inputValue();
  await page.keyboard.press('ArrowRight');
  const before = await clock(page);
  for (let step = 0; step < 9; step += 1) await page.keyboard.press('ArrowRight');
  await drawn(page);
  assert.equal(await menu.inputValue(), speed);
  assert.notEqual(await clock(page), before);
  for (let step = 0; step < 9; step += 1) await page.keyboard.press('ArrowLeft');
  assert.equal(await clock(page), before);
  await watched.assertClean();
});

test('two digits choose one of more than nine servers', async (t) => {
  const { watched, page } = await open(t, CROWD);
  const selected = () => page.locator('.lab-card.is-selected h3').textContent();
  // The test sets the time of each key, because a busy machine would press two of them seconds apart.
  const keysAt = (value) => page.evaluate((value) => {
    Object.defineProperty(KeyboardEvent.prototype, 'timeStamp', { value, configurable: true });
  }, value);
  await keysAt(0);
  await page.keyboard.press('1');
  await drawn(page);
  assert.equal(await selected(), 'S1');
  await keysAt(800);
  await page.keyboard.press('7');
  await drawn(page);
  assert.equal(await selected(), 'S17');
  await page.keyboard.press('1');
  await keysAt(1800);
  await page.keyboard.press('2');
  await page.keyboard.press('0');
  await drawn(page);
  assert.equal(await selected(), 'S20');
  await page.keyboard.press('p');
  await page.keyboard.press('1');
  await page.keyboard.press('2');
  await page.keyboard.press('Enter');
  await drawn(page);
  assert.match(await page.locator('.composer .groups').textContent(), /\| S12$|^S12 \|/);
  await watched.assertClean();
});

test('what can be done to a server is one step from it, and Escape goes back', async (t) => {
  // A moment at which no disk writes.
  const { watched, page, focused } = await open(t, '#servers=5&seed=7&at=400ms');
  await page.locator('.stage .is-leader').first().waitFor();
  await page.locator('[data-name=server-S3]').focus();
  await page.keyboard.press('Enter');
  await page.locator('.lab-card.is-selected').waitFor();
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.activeElement?.dataset.name === 'menu');
  await page.keyboard.press('ArrowDown');
  const focusedText = () => page.evaluate(() => document.activeElement?.textContent);
  assert.equal(await focusedText(), 'Crash');
  for (let action = 0; action < 4; action += 1) await page.keyboard.press('ArrowDown');
  await drawn(page);
  assert.equal(await focusedText(), 'Crash during a write');
  assert.equal(await page.evaluate(() => document.activeElement.ariaDisabled), 'true');
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => document.activeElement?.dataset.name === 'server-S3');
  assert.equal(await page.locator('.card-rows').count(), 0);
  await page.keyboard.press('Escape');
  await page.locator('.lab-card.is-selected').waitFor({ state: 'detached' });
  assert.equal(await focused(), 'server-S3');
  await watched.assertClean();
});

test('a menu opens by the right button, by a second press and on a link, and its letters act', async (t) => {
  const { watched, page } = await open(t, ELECTED);
  const menu = page.locator('.card-rows');
  await page.locator('[data-name=server-S3]').click({ button: 'right' });
  await menu.waitFor();
  await page.keyboard.press('H');
  await page.getByRole('button', { name: 'Disk: slow' }).waitFor();
  await page.keyboard.press('Escape');
  await menu.waitFor({ state: 'detached' });
  await page.locator('[data-name=server-S2]').click();
  assert.equal(await menu.count(), 0, 'one press shows what it holds');
  await page.locator('[data-name=server-S2]').click();
  await menu.waitFor();
  await page.keyboard.press('c');
  await page.locator('[data-name=server-S2].is-down').waitFor();
  await page.keyboard.press('Escape');
  const link = page.locator('[data-link="3-4"]');
  const box = await link.boundingBox();
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await menu.waitFor();
  await page.keyboard.press('Shift+Digit9');
  await page.getByRole('button', { name: 'Restore → S4' }).waitFor();
  await watched.assertClean();
});

test('a server that is dragged onto another one makes a group with it', async (t) => {
  const { watched, page } = await open(t, ELECTED);
  const middle = async (id) => {
    const box = await page.locator(`[data-name=server-S${id}] .body`).boundingBox();
    return [box.x + box.width / 2, box.y + box.height / 2];
  };
  const stands = await middle(4);
  await page.mouse.move(...stands);
  await page.mouse.down();
  await page.mouse.move(...await middle(5), { steps: 5 });
  await page.mouse.up();
  await page.locator('[data-name=server-S4].is-other-side').waitFor();
  await page.locator('[data-name=server-S5].is-other-side').waitFor();
  assert.deepEqual(await middle(4), stands, 'its seat is kept');
  assert.equal(await page.locator('.lab-card.is-selected').count(), 0, 'it was no press');
  await page.locator('.composer .danger').click();
  await page.locator('.composer .heal').waitFor();
  assert.match(await page.locator('.composer .groups').textContent(), /S1 S2 S3 \| S4 S5/);
  await watched.assertClean();
});

test('Home, End, PageUp and PageDown travel, also on the playhead', async (t) => {
  const { watched, page } = await open(t, ELECTED);
  const end = await clock(page);
  await page.locator('.playhead').focus();
  await page.keyboard.press('Home');
  assert.equal(await clock(page), '0:00.000');
  await page.keyboard.press('End');
  assert.equal(await clock(page), end);
  await page.keyboard.press('PageUp');
  const back = await clock(page);
  assert.ok(back < end, `${back} before ${end}`);
  await page.keyboard.press('PageDown');
  assert.equal(await clock(page), end);
  await watched.assertClean();
});

test('keys work while Hangul is typed, and on a French keyboard', async (t) => {
  const { watched, page } = await open(t, ELECTED);
  const press = (key, code, keyCode = 0) => page.evaluate(([key, code, keyCode]) => {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, code, keyCode, bubbles: true, cancelable: true }));
  }, [key, code, keyCode]);
  await press('&', 'Digit1');
  await page.locator('.lab-card.is-selected').waitFor();
  await press('ㅊ', 'KeyC', 229);
  await page.waitForFunction(() => document.querySelector('[data-name=server-S1]').classList.contains('is-down'));
  await watched.assertClean();
});

test('a lesson that was chosen by keyboard has the focus, and its notes are announced', SLOW, async (t) => {
  const { watched, page } = await open(t, ELECTED);
  await pretendOffline(page);
  await page.keyboard.press('l');
  await page.getByRole('dialog').getByRole('button').nth(2).focus();
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.activeElement?.dataset.name === 'lesson-note');
  assert.equal(await page.locator('.telling-text').getAttribute('aria-live'), 'polite');
  await page.keyboard.press('n');
  await page.waitForFunction(() => document.querySelectorAll('.steps .is-done').length === 1, undefined, { timeout: 20_000 });
  await watched.assertClean();
});

test('the order of Tab is the order of what is seen', async (t) => {
  const { watched, page } = await open(t, ELECTED);
  const panels = [];
  for (let step = 0; step < 70; step += 1) {
    await page.keyboard.press('Tab');
    const panel = await page.evaluate(() => document.activeElement?.closest('header.bar, .panel')?.className.replace('panel ', '').split(' ')[0]);
    if (panel && panels.at(-1) !== panel) panels.push(panel);
    if (panel === 'timeline') break;
  }
  assert.deepEqual(panels, ['site', 'cluster', 'logs', 'roles', 'why', 'client', 'timeline']);
  await watched.assertClean();
});

test('Escape leaves the client’s line, and the space bar plays again', async (t) => {
  const { watched, page, button, focused } = await open(t);
  await button('Pause').click();
  await page.keyboard.press('/');
  await page.keyboard.type('put y 2');
  await page.keyboard.press('Enter');
  await drawn(page);
  assert.equal(await focused(), 'console');
  await page.keyboard.press('Escape');
  await becomes(focused, (name) => name !== 'console');
  const playing = await isPlaying(page);
  await page.keyboard.press(' ');
  await becomes(() => isPlaying(page), (plays) => plays !== playing);
  await watched.assertClean();
});

for (const [width, height, locale] of sample([[1366, 650, 'en-US'], [1280, 585, 'ko-KR'], [320, 700, 'en-US']])) {
  test(`the end of a lesson has room for where it leads, at ${width}×${height} in ${locale}`, SLOW, async (t) => {
    const { watched, page } = await open(t, '#lesson/leader-crashes;lab', { width, height, locale, pace: 6 });
    const onward = page.locator('.turn .primary');
    await onward.waitFor();
    const tops = new Set();
    const next = await onward.textContent();
    for (let step = 0; step < 30 && await onward.textContent() === next; step += 1) {
      tops.add(Math.round((await onward.boundingBox()).y));
      await onward.click();
      // The run plays to the next note, where Next is again.
      await page.locator('.note.is-passing').waitFor({ state: 'detached' });
      await drawn(page);
    }
    if (761 <= width) assert.equal(tops.size, 1, 'Next never moves');
    const panel = await page.locator('.panel.lesson').boundingBox();
    for (const button of await page.locator('.turn button').all()) {
      await button.scrollIntoViewIfNeeded();
      const box = await button.boundingBox();
      const said = await button.textContent();
      assert.ok(panel.x <= box.x && box.x + box.width <= panel.x + panel.width, `${said} sticks out`);
      await button.click({ trial: true });
    }
    await watched.assertClean();
  });
}

test('the same is done to several servers at once, by mouse, by keys and from the menu', async (t) => {
  const { watched, page, button } = await open(t, ELECTED);
  const downs = page.locator('.stage .server.is-down');
  const chosen = page.locator('.stage .server.is-chosen');
  await page.locator('[data-name=server-S2]').click({ modifiers: ['Shift'] });
  await page.locator('[data-name=server-S4]').click();
  await becomes(() => chosen.count(), (count) => count === 2);
  await page.locator('.composer').getByRole('button', { name: 'Crash', exact: true }).click();
  await becomes(() => downs.count(), (count) => count === 2);
  assert.equal(await chosen.count(), 0, 'it is done');
  for (const key of ['g', '2', '4', 'r']) await page.keyboard.press(key);
  await becomes(() => downs.count(), (count) => count === 0);
  await button('Undo').click();
  await becomes(() => downs.count(), (count) => count === 2);

  // From the menu of one, which is chosen then.
  await page.locator('[data-name=server-S1]').click({ button: 'right' });
  await page.locator('.card-rows').waitFor();
  await page.keyboard.press('g');
  await becomes(() => chosen.count(), (count) => count === 1);
  assert.deepEqual(await page.locator('.composer button').allTextContents(), ['Crash', 'Freeze', 'Cancel']);
  await page.locator('[data-name=server-S2]').click();
  await page.locator('.composer').getByRole('button', { name: 'Wipe the disk' }).waitFor();
  await page.keyboard.press('Escape');
  await page.locator('.composer', { hasText: 'Cancel' }).waitFor({ state: 'detached' });
  await watched.assertClean();
});

test('on a phone several servers are chosen from the cluster’s card, and no button lies on a server', async (t) => {
  const { watched, page } = await open(t, ELECTED, { width: 390, height: 844, hasTouch: true, isMobile: true });
  await page.locator('[data-name=cluster-menu]').tap();
  await page.locator('.card-rows').getByRole('button', { name: 'Several…' }).tap();
  for (const id of [1, 2, 3, 4, 5]) await page.locator(`[data-name=server-S${id}]`).tap();
  await becomes(() => page.locator('.stage .server.is-chosen').count(), (count) => count === 5);
  await page.locator('.composer').getByRole('button', { name: 'Freeze', exact: true }).tap();
  await becomes(() => page.locator('.stage .server.is-frozen').count(), (count) => count === 5);
  await watched.assertClean();
});

test('the focus stays in the cluster when its button is replaced or disabled', SLOW, async (t) => {
  const watched = await openPage(here.browser, `${here.dist.url}#servers=5&seed=7&at=200ms`, { ready: '.panel.cluster .server' });
  t.after(() => watched.close());
  const { page } = watched;
  for (const name of ['Crash the leader', 'Partition…']) {
    await page.keyboard.press('Tab');
    await page.getByRole('button', { name }).press('Enter');
    await becomes(() => page.evaluate(() => document.activeElement.matches('.cluster :is(button, [tabindex]):not(:disabled)')), Boolean);
  }
  await watched.assertClean();
});
