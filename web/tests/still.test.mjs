// Nothing moves unless the user resizes the window.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openTool, stands, together } from './support/browser.mjs';
import { chooseInPanel, click, openLab } from './support/lab.mjs';
import { LOCALES } from './support/languages.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();
const RUN = 'servers=5&seed=7&at=1s';
/** A share link, whose header offers Watch what happened. */
const SHARED = 'AQ7cNw7V_1QVfbP1Za4xEDi9lGWVpWqjbq86VR8meNpoLDg-dqoynkNTcKQX';
const SIZES = [[1440, 900], [1366, 650], [1280, 585], [1920, 1080]];

/** The panels and the controls that every state has. */
const PERMANENT = [
  '.panel.cluster', '.cluster .stage', '.dock', '.panel.logs', '.log-scroll', '.panel.roles', '.roles .diagram',
  '.panel.timeline', '.tracks', '.composer > button', '.logs > .panel-head > :is(.write, .overflow-menu)',
  '.drive > *', '.run-controls > *', '.bar :is(.site-links > *, .tool, .share-run, .more)',
];
/** The parts that a drawer, manual mode, a note or a violation may replace, but not move. */
const REPLACEABLE = ['.client form', '.health'];

/** The place and the size of each visible match, by its selector. */
function places(page, selectors) {
  return page.evaluate((all) => Object.fromEntries(all.map((selector) => {
    const boxes = [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true })).map((it) => it.getBoundingClientRect()).filter((it) => it.width > 0);
    return [selector, boxes.map(({ x, y, width, height }) => [x, y, width, height].map(Math.round).join()).join(' ')];
  })), selectors);
}

const press = (...keys) => async (page) => {
  for (const key of keys) {
    await page.keyboard.press(key);
    await stands(page);
  }
};
const openDrawer = (name) => async (page) => {
  if (['Settings', 'Scenario', 'Analyze'].includes(name)) await click(page, name);
  else await openTool(page, name);
  await page.locator('.drawer :is(.drawer-body, .text)').first().waitFor();
};

const CHANGES = [
  ['a step', async (page) => {
    await click(page, 'One step forward');
    await page.locator('.algorithm').first().waitFor();
  }],
  ['a struck line', async (page) => {
    await page.getByLabel('Other handlers').selectOption('append-entries');
    await page.locator('[data-line$=".conflict"] > button').click();
    await click(page, 'Strike out');
    await page.locator('.badge.is-modified').waitFor();
  }],
  ['Play', async (page) => {
    await click(page, 'Play');
    await click(page, 'Pause');
  }],
  ['a write', (page) => page.locator('.logs .write').click()],
  ['a selection', press('2')],
  ['a fault', press('c')],
  ['a lost quorum', press('3', 'c', '4', 'c', 'Escape')],
  ['a branch', press('Home', '5', 'c', 'Escape')],
  ['manual mode', (page) => click(page, 'Manual')],
  ['a selection in manual mode', press('1')],
  ['automatic mode', (page) => click(page, 'Auto')],
  ['Settings', openDrawer('Settings')],
  ['Network', openDrawer('Network')],
  ['Rules', openDrawer('Rules')],
  ['a disabled rule', async (page) => {
    await page.locator('.drawer .seek input').fill('up-to-date-log');
    await page.locator('.drawer').getByRole('switch').first().click();
  }],
  ['Scenario', openDrawer('Scenario')],
  ['Analyze', openDrawer('Analyze')],
  ['Compare', openDrawer('Compare')],
  ['Status', openDrawer('Status')],
  ['Import logs', (page) => page.locator('.bar').getByRole('link', { name: 'Import logs' }).click()],
];

/** A leader lacks a committed entry, because a rule is struck out. */
const VIOLATION = 'AQ7cRYLUbhjrmxGHD3NJhPSoapR3an3QFsOAN8b4yZ6ymgfZxEa-tu4RLOQOrVzIB9lc6u0Qbo8';

async function moved(page, before) {
  await stands(page);
  const after = await places(page, [...PERMANENT, ...REPLACEABLE]);
  const isReplaced = (selector) => REPLACEABLE.includes(selector) && after[selector] === '';
  return Object.keys(before).filter((it) => after[it] !== before[it] && !isReplaced(it)).map((it) => `${it}: ${before[it]} → ${after[it]}`);
}

for (const [width, height] of sample(SIZES)) {
  test(`the panels and their controls keep their places at ${width}×${height}`, SLOW, async (t) => {
    const page = await openLab(t, here, RUN, { width, height, ready: '.lab-card', reducedMotion: 'reduce' });
    await stands(page);
    const before = await places(page, [...PERMANENT, ...REPLACEABLE]);
    assert.deepEqual(PERMANENT.filter((it) => before[it] === ''), []);

    const found = [];
    for (const [name, change] of CHANGES) {
      await change(page);
      found.push(...(await moved(page, before)).map((it) => `after ${name}, ${it}`));
    }

    const violated = await openLab(t, here, VIOLATION, { width, height, ready: '.panel.broken', reducedMotion: 'reduce' });
    found.push(...(await moved(violated, before)).map((it) => `after a violation, ${it}`));
    assert.deepEqual(found, []);
  });

  test(`four clicks in one place add four servers at ${width}×${height}`, async (t) => {
    const page = await openLab(t, here, `${RUN};settings`, { width, height, ready: '.setting' });
    const servers = page.locator('.setting').first();
    const more = servers.getByRole('button').last();
    await more.scrollIntoViewIfNeeded();
    const box = await more.boundingBox();
    for (let count = 0; count < 4; count += 1) {
      await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
      await stands(page);
    }
    assert.equal(await servers.locator('input').inputValue(), '9');
  });
}

/** The changes that need no control which only a desktop has. */
const ANYWHERE = [
  ['a step', press('ArrowRight')],
  ['a write', (page) => page.locator('.write:visible').click()],
  ['a pause', press(' ')],
  ['a fault', press('2', 'c', 'Escape')],
  ['a lost quorum', press('3', 'c', '4', 'c', 'Escape')],
  ['a branch', press('Home', '5', 'c', 'Escape')],
  ['the cluster menu', (page) => page.locator('[data-name=cluster-menu]').click()],
  ['a selection', press('1')],
  ['an edit', async (page) => {
    if (await page.locator('.card-values').isVisible()) await click(page, 'Values');
    await page.locator('.lab-card .editable').first().click();
    await page.locator('.card-edit input').fill('9');
    await press('Enter')(page);
  }],
  ['an Undo', press('u')],
  ['manual mode', async (page) => {
    await press('Escape', 'k')(page);
    // Where panels share one place, manual mode turns to the pending messages.
    if (await page.locator('.panel.logs').isHidden()) await page.locator('.tab.of-logs').click();
  }],
];

for (const [width, height] of sample([[390, 664], [390, 844], [820, 1180], [1024, 768], [1152, 631], [900, 600]])) {
  test(`a small screen of ${width}×${height} keeps its panels in place`, SLOW, async (t) => {
    const page = await openLab(t, here, RUN, { width, height, hasTouch: true, ready: '.stage .server', reducedMotion: 'reduce' });
    await stands(page);
    const selectors = ['.cluster .stage', '.composer > button', '.tabs', '.health', '.panel.logs', '.panel.timeline', '.drive > *', '.bar :is(.share-run, .more)'];
    const before = await places(page, selectors);

    for (const [name, change] of ANYWHERE) {
      await change(page);
      await stands(page);
      assert.deepEqual(await places(page, selectors), before, `after ${name}`);
    }
  });
}

test('a phone keeps its ring and its tabs when Why shows the algorithm', async (t) => {
  const page = await openLab(t, here, `${RUN};why`, { width: 390, height: 664, hasTouch: true, ready: '.panel.why' });
  await stands(page);
  const selectors = ['.cluster .stage', '.composer > button', '.tabs', '.health', '.panel.why'];
  const before = await places(page, selectors);

  await click(page, 'One step forward');
  await page.locator('.algorithm').first().waitFor();
  assert.deepEqual(await places(page, selectors), before);
});

test('the header of a narrow phone fits with Watch, Undo and Redo, in every language', SLOW, async (t) => {
  for (const locale of LOCALES) {
    const page = await openLab(t, here, SHARED, { width: 320, height: 568, hasTouch: true, locale, ready: '.bar .watch' });
    await press('2', 'c', 'u')(page);
    await stands(page);

    const outside = await page.locator('.bar button:visible').evaluateAll((buttons) => buttons.filter((it) => {
      const { left, right } = it.getBoundingClientRect();
      return left < 0 || right > window.innerWidth || it.scrollWidth > it.clientWidth || it.scrollHeight > it.clientHeight;
    }).map((it) => it.textContent));
    assert.deepEqual(outside, [], locale);
  }
});

test('no button of the card moves as a result of its own click', async (t) => {
  const page = await openLab(t, here, RUN, { width: 1366, height: 650, ready: '.lab-card' });
  await press('2')(page);
  const buttons = page.locator('.lab-card :is(.doings, .card-sections) > button:visible');
  const found = [];
  for (let place = 0; place < await buttons.count(); place += 1) {
    const name = await buttons.nth(place).textContent();
    const { x, y, width, height } = await buttons.nth(place).boundingBox();
    await page.mouse.click(x + width / 2, y + height / 2);
    await stands(page);
    const after = await buttons.nth(place).boundingBox();
    if (Math.abs(after.x + after.width / 2 - x - width / 2) > 1 || after.y !== y) found.push(name);
    if (place < 4) await press('u', 'Escape', '2')(page);
  }
  assert.deepEqual(found, []);
});

test('an open tool has the whole right column, and Client shows three requests at 1366×650', async (t) => {
  const page = await openLab(t, here, RUN, { width: 1366, height: 650, ready: '.lab-card', reducedMotion: 'reduce' });
  for (let count = 0; count < 3; count += 1) await page.locator('.logs .write').click();
  await page.locator('.requests li').nth(2).waitFor();
  assert.ok(await page.locator('.requests').evaluate((it) => it.scrollHeight <= it.clientHeight));

  await openDrawer('Settings')(page);
  const [column, drawer] = await Promise.all(['.talk', '.drawer'].map((it) => page.locator(it).boundingBox()));
  assert.deepEqual([drawer.y, drawer.height], [column.y, column.height]);
});

test('a long note moves nothing, also beside Scenario', async (t) => {
  const page = await openLab(t, here, RUN, { width: 1366, height: 650, ready: '.lab-card', reducedMotion: 'reduce' });
  await stands(page);
  const selectors = [...PERMANENT, '.client form', '.panel.why'];
  const before = await places(page, selectors);

  await chooseInPanel(page, 'Add note');
  await page.locator('.note-form textarea').fill('A long note. '.repeat(30));
  await press('Enter')(page);
  await page.locator('.panel.lesson').waitFor();
  assert.deepEqual(await places(page, selectors), before);

  await openDrawer('Scenario')(page);
  assert.equal((await places(page, ['.panel.roles']))['.panel.roles'], before['.panel.roles']);
});

test('a double click crashes a server once, and takes two steps', async (t) => {
  const page = await openLab(t, here, RUN, { ready: '.lab-card', reducedMotion: 'reduce' });
  await press('2')(page);
  await page.locator('.lab-card').getByRole('button', { name: 'Crash' }).dblclick({ delay: 60 });
  await stands(page);
  assert.equal(await page.locator('.stage .server.is-down').count(), 1);

  const clock = async () => (await stands(page), page.locator('.clock').first().textContent());
  await page.getByRole('button', { name: 'One step back' }).dblclick({ delay: 60 });
  const afterTwo = await clock();
  await press('ArrowRight', 'ArrowRight', 'ArrowLeft', 'ArrowLeft')(page);
  assert.equal(await clock(), afterTwo);
  assert.equal(await page.locator('.stage .server.is-down').count(), 0);
});

test("a drag that rests past the timeline's edge scrolls to the start, and the edges show where the run goes on", async (t) => {
  const page = await openLab(t, here, 'servers=5&seed=7&at=30s', { ready: '.more-run.is-earlier' });
  const { x, y, height } = await page.locator('.tracks').boundingBox();
  await page.mouse.move(x + 200, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x - 80, y + height / 2, { steps: 4 });
  await page.locator('.more-run.is-earlier').waitFor({ state: 'detached' });
  await page.mouse.up();

  await page.locator('.clock', { hasText: '0:00.000' }).waitFor();
  await page.locator('.more-run.is-later').waitFor();
});

test('below a lesson in a low window, the requests leave Why more room than they take', async (t) => {
  const page = await openLab(t, here, 'lesson/conflicting-logs;line.append-entries.truncate', { width: 1280, height: 585, ready: '.algorithm' });
  const [why, client] = await Promise.all(['.panel.why', '.panel.client'].map((it) => page.locator(it).boundingBox()));
  assert.ok(why.height > client.height, `${why.height} and ${client.height}`);
});
