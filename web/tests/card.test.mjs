// Faults are injected from one card, while Roles and Logs stay in view.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, drawn, openPage, passes, resize, together } from './support/browser.mjs';
import { click, openLab } from './support/lab.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

const run = (lines) => `scenario/${encodeURIComponent(`raft-scenario 1\nservers 5\nseed 7\n${lines}`)}`;
const START = 'servers=5&seed=7&at=385ms';
const PHONE = { width: 390, height: 844, hasTouch: true, isMobile: true };

const title = (page) => page.locator('.lab-card.is-selected h3').textContent();
const clock = (page) => page.locator('.clock').textContent();

async function centre(locator) {
  const { x, y, width, height } = await locator.evaluate((it) => it.getBoundingClientRect().toJSON());
  return [x + width / 2, y + height / 2];
}

async function clickAt(page, selector) {
  await page.mouse.click(...await centre(page.locator(selector).first()));
  await drawn(page);
}

/** The parts of these panels that are missing, scrolled away or covered. */
function hidden(page, panels = ['roles', 'logs']) {
  return page.evaluate((names) => names.flatMap((name) => {
    const parts = [...document.querySelectorAll(name === 'roles' ? '.roles .stand' : '.logs tr[data-server]')];
    if (parts.length < 4) return [`${name} is incomplete`];
    return parts.filter((part) => {
      const { left, right, top, bottom, height } = part.getBoundingClientRect();
      const corners = [left + 2, right - 2].flatMap((x) => [[x, top + 1], [x, bottom - 1]]);
      return height < 15 || corners.some(([x, y]) => !document.elementFromPoint(x, y)?.closest('.diagram, .log-scroll')?.contains(part));
    }).map((part) => `${name}: ${part.textContent.slice(0, 20)}`);
  }), panels);
}

function buttons(page) {
  const all = page.locator('.composer button, .bar button, .deck button, .client form button, .logs .panel-head button, .server .track');
  return all.evaluateAll((found) => found.map((it) => [it.textContent, it.getBoundingClientRect().x, it.getBoundingClientRect().y].join()));
}

const CARDS = [
  ['S3', '[data-name=server-S3] .track', 4],
  ['S1 → S2', '[data-message^="1-2-"] .hit', 4],
  ['S3 – S4', '[data-link="3-4"]', 4],
  ['Cluster', '[data-name=cluster-menu]', 0],
];

for (const mode of ['Auto', 'Manual']) {
  test(`no card covers Roles or Logs, or moves a button, in ${mode} mode`, SLOW, async (t) => {
    const page = await openLab(t, here, START);
    await click(page, mode);
    await click(page, 'Send');
    for (const size of sample([[1280, 585], [1366, 768], [1440, 900], [1920, 1080]], mode)) {
      await resize(page, ...size);
      const before = await buttons(page);
      for (const [name, target, actions] of CARDS) {
        const place = `${name} at ${size}`;
        await clickAt(page, target);
        assert.equal(await title(page), name, place);
        assert.equal(await page.locator('.doings button').count(), actions, place);
        assert.deepEqual(await hidden(page), [], place);
        assert.deepEqual(await buttons(page), before, place);

        for (const section of await page.locator('.card-sections [aria-expanded]:visible').all()) {
          await section.click();
          await page.locator('.card-rows').waitFor();
          assert.deepEqual(await hidden(page), [], place);
        }
        await click(page, 'Close');
      }

      await click(page, /^Partition/);
      await clickAt(page, '[data-name=server-S2] .track');
      assert.deepEqual(await hidden(page), [], `a partition at ${size}`);
      await click(page, 'Cancel');
    }
  });
}

test('a panel under another element counts as hidden', async (t) => {
  const page = await openLab(t, here, START);
  await page.locator('.lab-card').evaluate((it) => Object.assign(it.style, { position: 'fixed', inset: 0, zIndex: 9 }));
  assert.equal((await hidden(page)).length, 4 + 5);
});

test('a server is selected and highlighted in the ring, Roles and Logs alike', async (t) => {
  const page = await openLab(t, here, START);
  for (const [number, target] of [[2, '[data-name=server-S2] .track'], [3, '.chip-target:has-text("S3")'], [4, '.logs [data-server="4"] th']]) {
    await clickAt(page, target);
    assert.equal(await title(page), `S${number}`);
    assert.equal(await page.locator('.server.is-selected').getAttribute('data-name'), `server-S${number}`);
    assert.equal(await page.locator('.chip-target.is-selected').textContent(), `S${number}`);
    assert.equal(await page.locator('.logs tr.is-selected').getAttribute('data-server'), `${number}`);
  }
});

for (const height of sample([844, 664])) {
  test(`a phone of 390×${height} opens on the whole of Logs, and shows the whole of Roles`, SLOW, async (t) => {
    const stuck = run('raft pre-vote on\nat 400ms put balance 2500\nat 500ms crash leader\nat 1s isolate leader\nat 1.1s put x 5\nend 1.5s');
    for (const fragment of [START, stuck]) {
      const page = await openLab(t, here, fragment, { ...PHONE, height });
      await page.keyboard.press('End');
      await drawn(page);
      assert.deepEqual(await hidden(page, ['logs']), []);
      await page.locator('.tab.of-roles').tap();
      await drawn(page);
      assert.deepEqual(await hidden(page, ['roles']), []);
      assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), height);
    }
  });
}

test('a phone keeps its tabs in place, and its logs above a server\'s card', SLOW, async (t) => {
  const page = await openLab(t, here, START, { ...PHONE, height: 664 });
  await clickAt(page, '[data-name=server-S1] .track');
  assert.deepEqual(await hidden(page, ['logs']), []);

  // The values open upwards, and also replace an open section.
  const values = page.getByRole('button', { name: 'Values' });
  const button = await centre(values);
  for (const section of ['Values', 'Members']) {
    await click(page, section);
    await click(page, 'Values');
    assert.equal(await page.locator('.card-state').isVisible(), section === 'Members');
    assert.deepEqual(await centre(values), button);
  }
  await click(page, 'Close');

  await page.keyboard.press('k');
  await drawn(page);
  const place = await centre(page.locator('.tabs'));
  for (const tab of await page.locator('.tab').all()) {
    await tab.tap();
    await drawn(page);
    assert.deepEqual(await centre(page.locator('.tabs')), place);
  }
});

test('an embed of 600 pixels injects faults from the cards', async (t) => {
  const address = `${here.dist.url}?embed&panels=cluster,logs#${START}`;
  const watched = await openPage(here.browser, address, { width: 600, height: 700, ready: '.stage .server' });
  t.after(() => watched.close());
  const { page } = watched;
  for (const [target, action, mark] of [['[data-name=server-S3] .track', 'Freeze', '.bars'], ['[data-link="1-2"]', 'Cut → S2', '.one-way-cut']]) {
    await clickAt(page, target);
    await click(page, action);
    assert.equal(await page.locator(`.stage ${mark}`).count(), 1);
  }
});

test('of overlapping messages, a tap selects the one with the nearest centre', async (t) => {
  const page = await openLab(t, here, START, PHONE);
  await page.locator('.tab.of-client').tap();
  await click(page, 'Send');
  for (const to of [2, 3, 4, 5]) {
    await page.touchscreen.tap(...await centre(page.locator(`[data-message^="1-${to}-"] .hit`).last()));
    await drawn(page);
    assert.equal(await title(page), `S1 → S${to}`);
  }
});

test('a pointer that moves onto a message holds the run until it leaves or clicks', async (t) => {
  const page = await openLab(t, here, `${START}&network.latency=40ms`);
  await click(page, /Play/);
  const hold = () => becomes(async () => {
    const box = await page.evaluate(() => [...document.querySelectorAll('.message .hit')].pop()?.getBoundingClientRect().toJSON());
    if (!box) return false;
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
    await drawn(page);
    const before = await clock(page);
    await passes(page, 250);
    return before === await clock(page) && before;
  }, Boolean);

  const held = await hold();
  await page.mouse.move(700, 10);
  await becomes(() => clock(page), (now) => now !== held);

  await hold();
  await page.mouse.down();
  await page.mouse.up();
  await drawn(page);
  assert.match(await title(page), /^S\d → S\d$/);
});

test('a key selects each message in turn, and dropping one keeps the focus on the ring', async (t) => {
  const page = await openLab(t, here, START);
  await click(page, 'Send');
  const count = await page.locator('.message').count();
  const seen = new Set();
  for (let press = 0; press < count; press += 1) {
    await page.keyboard.press(';');
    await drawn(page);
    seen.add(await page.locator('.message.is-selected').getAttribute('data-message'));
  }
  assert.ok(count >= 4);
  assert.equal(seen.size, count);

  await page.locator('.message.is-selected').focus();
  await page.keyboard.press('x');
  await drawn(page);
  assert.equal(await page.locator('.message').count(), count - 1);
  assert.equal(await page.locator('.message:focus').count(), 1);
});

test('keys alone select a link and cut one of its directions', async (t) => {
  const page = await openLab(t, here, START);
  for (const key of ['3', ':', ':']) await page.keyboard.press(key);
  await drawn(page);
  assert.equal(await title(page), 'S1 – S4');
  await page.keyboard.press('Shift+Digit9');
  await drawn(page);
  assert.equal(await page.locator('.stage .one-way-cut').count(), 1);
});

test('manual mode shows the newest message with its entries, and drops those of one server together', async (t) => {
  const page = await openLab(t, here, START);
  await click(page, 'Manual');
  for (let round = 0; round < 6; round += 1) await click(page, 'S1 heartbeat');
  await page.locator('.client input').fill('put balance 2500');
  await click(page, 'Send');
  await click(page, 'S1 heartbeat');

  const rows = page.locator('.pending li');
  const list = await page.locator('.pending-messages').boundingBox();
  const [, y] = await centre(rows.last());
  assert.ok(y > list.y && y < list.y + list.height);
  assert.match(await page.locator('.pending .carried').last().textContent(), /2: balance=2500/);

  const names = () => rows.locator('.which b').allTextContents();
  const all = await names();
  await page.locator('.pending select').selectOption('S3');
  await drawn(page);
  assert.deepEqual(await names(), all.filter((it) => it.includes('S3')));
  await click(page, 'Drop all');
  await page.locator('.pending select').selectOption('All');
  await drawn(page);
  assert.deepEqual(await names(), all.filter((it) => !it.includes('S3')));
  await click(page, 'Undo');
  assert.deepEqual(await names(), all);
});

test('a pointer that arrives 200 ms late still catches its message', SLOW, async (t) => {
  const page = await openLab(t, here, START);
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.keyboard.press(' ');

  // `walkthrough.rs` tries every moment of a flight.
  const message = page.locator('[data-message^="1-2-"], [data-message^="2-1-"]');
  await becomes(async () => {
    await page.clock.runFor(170);
    return message.count();
  }, (count) => count === 1);
  const place = await centre(message.locator('.hit'));
  await page.clock.runFor(200);
  await page.mouse.click(...place);
  await page.clock.runFor(50);
  assert.match(await title(page), /^S[12] → S[12]$/);
});

test('keys alone partition the network from its button', async (t) => {
  const page = await openLab(t, here, START);
  await page.locator('.composer .danger').focus();
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await page.locator('.composer:focus').waitFor();
  for (const key of ['1', '2', 'Enter']) await page.keyboard.press(key);
  await page.locator('.heal').waitFor();
  assert.equal(await page.getByRole('button', { name: /^Heal/ }).count(), 1);
});

test('the arrow keys reach every transition and definition from one tab stop per panel', async (t) => {
  const page = await openLab(t, here, START, { ready: '.lab-card' });
  for (const [panel, stop] of [['.roles', '.edge[tabindex="0"]'], ['.logs', 'thead .word:not([tabindex])'], ['.lab-card', '.card-state']]) {
    const left = new Set(await page.locator(`${panel} :is(.edge, .word):visible`).allTextContents());
    assert.ok(left.size > 1);
    await page.locator(`${panel} ${stop}`).focus();
    for (let press = 0; press < 20; press += 1) {
      left.delete(await page.locator(':focus').textContent());
      await page.keyboard.press('ArrowDown');
    }
    assert.deepEqual([...left], [], panel);
  }
});
