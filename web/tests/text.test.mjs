// No visible text is clipped or overlapped, in any of the views of `support/views.mjs`.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { together } from './support/browser.mjs';
import { LOCALES } from './support/languages.mjs';
import { illegibleText } from './support/legible.mjs';
import { VIEWS, visit } from './support/views.mjs';
import { sample } from './support/sample.mjs';

const here = together();

for (const [group, views] of Object.entries(VIEWS)) {
  for (const locale of sample(LOCALES, group)) {
    test(`all text of the ${group} can be read, in ${locale}`, async () => {
      const found = new Map();
      await visit(here, sample(views, locale), locale, async (page, view, size) => {
        for (const { kind, place, text } of await page.evaluate(illegibleText)) {
          found.set(`${view}: ${kind} ${place}`, `"${text}" at ${size}`);
        }
      });
      assert.deepEqual([...found].map((it) => it.join(', such as ')), []);
    });
  }
}

const NARROW = 'width: 40px; white-space: nowrap';
const DOTTED = `${NARROW}; overflow: hidden; text-overflow: ellipsis`;
const OVER = 'position: absolute; left: 8px; top: 8px';

/** Pieces of a page, each with the kinds of its faults. */
const SAMPLES = [
  ['<p style="width: 60px; line-height: 1">lines that wrap <b>and touch</b></p>', []],
  [`<div style="${NARROW}; overflow: auto">text that scrolls</div>`, []],
  ['<div style="width: 1px; height: 1px; overflow: hidden">for screen readers</div>', []],
  [`<div style="${NARROW}; overflow: hidden"><span style="${OVER}">text that escapes</span></div>`, []],
  [`<div title="a long sentence" style="${DOTTED}">a long sentence</div>`, []],
  [`text<div class="menu" style="${OVER}; background: white">a menu</div>`, []],
  [`<div style="${NARROW}; overflow: hidden">x=1234567890</div>`, ['clipped']],
  ['<div style="width: 40px; height: 20px; overflow: hidden">one line too many</div>', ['clipped']],
  ['<div style="margin-left: -20px">left of the page</div>', ['clipped']],
  ['<svg width="40" height="30"><text y="20">wider than its picture</text></svg>', ['clipped']],
  [`<div title="something else" style="${DOTTED}">a long sentence</div>`, ['ellipsis']],
  [`<div class="number" title="1234567890" style="${DOTTED}">1234567890</div>`, ['ellipsis']],
  [`<div class="entry" title="balance=2500, term 1"><div class="command" style="${DOTTED}">balance=2500</div></div>`, []],
  [`<div class="entry"><div class="command" style="${DOTTED}">balance=2500</div></div>`, ['ellipsis']],
  [`<div class="entry is-snapshot" title="1–1234567"><div class="command" style="${DOTTED}">1–1234567</div></div>`, ['ellipsis']],
  [`<div class="entry" title="1234567890"><div class="of-term" style="${DOTTED}">1234567890</div></div>`, ['ellipsis']],
  [`under<div style="${OVER}">over</div>`, ['overlapped']],
  [`under<div style="${OVER}; width: 20px; height: 20px; background: red; pointer-events: none"></div>`, ['covered']],
];

test('the check finds each kind of fault, and none in text that can be read', async (t) => {
  const page = await here.browser.newPage();
  t.after(() => page.close());
  for (const [html, kinds] of SAMPLES) {
    await page.setContent(`<!doctype html>${html}`);
    assert.deepEqual((await page.evaluate(illegibleText)).map((it) => it.kind), kinds, html);
  }
});
