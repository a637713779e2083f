// Lessons on the stage, on a projector, and the stage within another page.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, openPage, settles, together } from './support/browser.mjs';
import { faults } from './support/faults.mjs';
import { LOCALES } from './support/languages.mjs';
import { illegibleText } from './support/legible.mjs';
import { SLOW, sample } from './support/sample.mjs';

const here = together();

async function open(t, address, options = {}) {
  const watched = await openPage(here.browser, here.dist.url + address, { ready: '.front:not(.is-painted)', ...options });
  t.after(() => watched.close());
  const { page } = watched;
  return { watched, page, button: (name) => page.getByRole('button', { name, exact: true }) };
}

/** Goes on by so many steps. A second press skips the way; no frame comes between a look and its press. */
const skip = (page, steps) => page.evaluate(async (count) => {
  const place = () => document.querySelectorAll('.steps .is-done').length;
  for (const last = place() + count; place() < last;) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'n', bubbles: true, cancelable: true }));
    await new Promise((then) => { setTimeout(then, 50); });
  }
}, steps);

/** The things that one must read or press, and that are covered or beyond an edge. */
const hidden = (page) => page.evaluate(() => [...document.querySelectorAll('.telling :is(h2, .telling-answers > *, .goal li, .telling-turn button), .front-bar .lab')]
  .filter((one) => {
    const { left, right, bottom } = one.getBoundingClientRect();
    return window.innerWidth < right || !one.contains(document.elementFromPoint((left + right) / 2, bottom - 3));
  }).map((one) => one.textContent));

test('a server answers by keyboard, and the lab has the same step, also after a reload', SLOW, async (t) => {
  const { watched, page, button } = await open(t, '#lesson/up-to-date-log');
  await skip(page, 1);
  assert.deepEqual(await faults(page), []);
  await page.getByRole('button', { name: /^S4, follower/ }).press('Enter');
  await page.locator('.front-server.is-right').first().waitFor();
  assert.deepEqual(await faults(page), []);
  await button('Open the lab here').click();
  assert.equal(await page.locator('.lesson .place').textContent(), '3 of 5');
  await button('Back to the lesson view').click();
  await settles(page);
  await watched.assertClean();
  await page.reload();
  await page.locator('.telling-turn').getByText('3 of 5').waitFor();
});

test('on a phone a goal is reached by three taps, with goal and success in sight', SLOW, async (t) => {
  const { watched, page, button } = await open(t, '#lesson/majorities', { width: 390, height: 844, hasTouch: true, colorScheme: 'dark' });
  await skip(page, 5);
  assert.deepEqual([await hidden(page), await faults(page)], [[], []]);
  for (const name of [/^S4,/, /^S5,/]) await page.getByRole('button', { name }).tap();
  await button('Send x = 2').tap();
  await page.getByRole('heading', { name: '✓ Done.' }).waitFor();
  assert.deepEqual(await hidden(page), []);
  await watched.assertClean();
});

test('a question follows its setup, and is in sight with its answers at every size, in every language', async (t) => {
  for (const locale of sample(LOCALES)) {
    const { page } = await open(t, '#lesson/conflicting-logs', { locale });
    await skip(page, 1);
    for (const [width, height] of [[320, 568], [390, 844], [820, 1180], [1280, 585], [3840, 2160]]) {
      await page.setViewportSize({ width, height });
      assert.deepEqual(await hidden(page), [], `${locale} ${width}`);
      const [setup, question] = await Promise.all(['.telling-rest', '.telling h2'].map((it) => page.locator(it).boundingBox()));
      assert.ok(setup.y + setup.height <= question.y, `${locale} ${width}: the setup comes first`);
    }
  }
});

test('on a short phone, the picture gives way to a question and its setup', async (t) => {
  const { page } = await open(t, '#lesson/newer-leader', { width: 390, height: 664, reducedMotion: 'reduce' });
  for (const step of [3, 5]) {
    await page.goto(`${here.dist.url}#lesson/newer-leader;step.${step}`);
    await page.locator('.telling-turn').getByText(`${step} of 6`).waitFor();
    const cut = await page.locator('.telling-text, .is-setup').evaluateAll((all) => all.map((it) => it.scrollHeight - it.clientHeight));
    assert.deepEqual([cut.map((pixels) => pixels <= 2), await hidden(page)], [[true, true], []], `step ${step}: ${cut}`);
  }
});

test('a word explains itself, and Present has large text that a remote turns', async (t) => {
  const { watched, page, button } = await open(t, '#lesson/cut-off-leader', { width: 1280, height: 720 });
  await button('term').click();
  await page.locator('.telling-word').getByText(/Each election begins a new term/).waitFor();
  await button('Present').click();
  await page.locator('.is-presented').waitFor();
  await page.keyboard.press('PageDown');
  const large = page.getByRole('heading', { name: 'The network splits.' });
  assert.ok(36 < await large.evaluate((it) => parseFloat(window.getComputedStyle(it).fontSize)));
  await page.keyboard.press('Escape');
  await button('Present').waitFor();
  await watched.assertClean();
});

test('Next lesson stays in a presentation', async (t) => {
  const { page, button } = await open(t, '#lesson/why-consensus;step.7');
  await button('Present').click();
  await button('Next lesson').click();
  await page.waitForURL(/#lesson\/three-roles/);
  await page.locator('.is-presented').waitFor();
});

test('an embedded stage has its title, fits 600×540, and plays from its footer', async (t) => {
  const { watched, page } = await open(t, '?embed&panels=stage&start=700ms&speed=1/4#lesson/leader-crashes', { width: 600, height: 540 });
  const says = () => page.locator('.is-embedded h2').textContent();
  assert.equal(await page.locator('h1').textContent(), 'The leader crashes');
  assert.match(await says(), /^S1 crashed right after/);
  assert.ok((await page.locator('.embed').boundingBox()).height <= 540);
  await page.locator('.scrub').getByRole('button', { name: 'Play' }).click();
  await becomes(says, (text) => !text.startsWith('S1 crashed'), 30_000);
  await watched.assertClean();
});

test('with reduced motion, an embed that would play shows its outcome', async (t) => {
  const { page } = await open(t, '?embed&panels=stage&autoplay&controls=no#lesson/leader-crashes', { width: 360, height: 600, reducedMotion: 'reduce' });
  assert.equal(await page.locator('.scene .log', { hasText: /y\s=\s3/ }).count(), 5);
  // The host page provides the landmarks.
  assert.deepEqual((await faults(page)).filter((it) => !/^(landmark-one-main|region):/.test(it)), []);
});

test('the first screen leads to the tool for logs', async (t) => {
  const { page } = await open(t, '#start');
  await page.getByRole('link', { name: 'Import logs' }).click();
  await page.locator('.drawer .trace').waitFor();
});

test('on a phone, every fault of every server can be read', async (t) => {
  const actions = ['disk S1 stalled', 'pause S2', 'disk S2 full', 'clock S2 50%', 'corrupt S5 1', 'crash S5'];
  const text = `raft-scenario 1\nat 0us timeout S1\nat 200ms put x 1\n${actions.map((it) => `at 300ms ${it}\n`).join('')}`;
  const address = `?embed&panels=stage&start=310ms#scenario/${encodeURIComponent(text)}`;
  const { page } = await open(t, address, { width: 390, height: 664 });
  await page.getByText('S2: frozen, disk full, clock 50%').waitFor();
  await page.getByText('S5: index 1 is corrupt').waitFor();
  assert.deepEqual(await page.evaluate(illegibleText), []);
});

test('the label of a faulty link covers no server', SLOW, async (t) => {
  const candidates = (...ids) => ids.flatMap((id) => [`disk ${id} stalled`, `timeout ${id}`]);
  const cases = [
    [...candidates('S2'), 'cut S1->S4', 'cut S3->S5'],
    [...candidates('S3'), 'cut S1->S2', 'cut S2->S4'],
    [...candidates('S2', 'S4'), 'cut S1->S2', 'cut S5->S4'],
    [...candidates('S2', 'S3', 'S4'), 'cut S1->S5', 'cut S2->S3'],
  ];
  const covered = [];
  for (const actions of cases) {
    const text = `raft-scenario 1\nat 0us timeout S1\n${actions.map((it) => `at 300ms ${it}\n`).join('')}`;
    const { page } = await open(t, `?embed&panels=stage&start=301ms#scenario/${encodeURIComponent(text)}`, { width: 390, height: 664 });
    assert.equal(await page.locator('.link-label').count(), 2);
    covered.push(...await page.evaluate(() => [...document.querySelectorAll('.link-label:not(:empty)')].flatMap((label) => {
      const box = label.getBoundingClientRect();
      const below = [...document.querySelectorAll('.front-server svg')].filter((server) => {
        const { x, y, width, height } = server.getBoundingClientRect();
        const across = Math.max(box.left - x - width / 2, x + width / 2 - box.right, 0);
        const down = Math.max(box.top - y - height / 2, y + height / 2 - box.bottom, 0);
        return Math.hypot(across, down) < 0.4 * width;
      });
      return below.map((server) => `${label.textContent} covers ${server.textContent}`);
    })));
  }
  assert.deepEqual(covered, []);
});
