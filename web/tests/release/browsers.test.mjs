// The page in the other browsers: what everybody does with it, once.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes, serveDist, servePages } from '../support/browser.mjs';
import { OTHERS } from '../support/others.mjs';

/** What a person sees, as the page says it. */
const seen = (page) => page.run(() => ({
  engine: document.querySelector('.bar .badge')?.dataset.engine,
  clock: document.querySelector('.clock')?.textContent,
  leaders: document.querySelectorAll('.stage .is-leader').length,
  down: document.querySelectorAll('.stage .is-down').length,
  place: document.querySelector('.lesson .place')?.textContent,
}));

/** Presses the first of these whose name is `name`, or any if there is none. */
const press = (page, selector, name) => page.run((selector, name) => {
  const all = [...document.querySelectorAll(selector)];
  const found = all.find((it) => !name || it.textContent.trim() === name || it.getAttribute('aria-label') === name);
  found.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, detail: 1 }));
}, selector, name ?? '');

/** The first exercise with a comment in its gap, at its two leaders. A run that differs would say so. */
const OWN_LINK = '#own/1/Aw-LMdwA_t2_MSARtXCwVOQ00_4SIvCS0CSQEChfyiEPRdnroYD4NCPpdxHvj8zbnwiRHlvOC5i97CU';

/** How long a browser may take that nothing was built for on this machine. */
const LONG = 60_000;

for (const [name, { skip, launch }] of Object.entries(OTHERS)) {
  test(`${name} plays, crashes a server, reads a lesson and opens what was shared`, { skip }, async (t) => {
    const dist = await serveDist();
    const page = await launch();
    t.after(async () => {
      await page.close();
      await dist.close();
    });
    await page.goto(dist.lab);
    await becomes(() => seen(page), ({ leaders }) => leaders === 1, LONG);
    await press(page, '.deck button', 'Pause');
    await press(page, '[data-name=server-S1]');
    await becomes(() => page.run(() => Boolean(document.querySelector('.lab-card.is-selected'))), Boolean, LONG);
    await press(page, '.lab-card.is-selected button', 'Crash');
    const crashed = await becomes(() => seen(page), ({ down }) => down === 1, LONG);
    // What Share gives opens the same moment.
    await press(page, '.bar button', 'Share');
    const link = await becomes(() => page.run(() => document.querySelector('.share input')?.value), Boolean, LONG);
    await page.goto('about:blank');
    await page.goto(link);
    const opened = await becomes(() => seen(page), ({ engine }) => engine, LONG);
    assert.equal(opened.engine, crashed.engine);
    await page.goto('about:blank');
    await page.goto(`${dist.url}#lesson/clean-election;lab`);
    await becomes(() => seen(page), ({ place }) => place === '1 of 7', LONG);
    await press(page, '.turn .primary');
    await becomes(() => seen(page), ({ place }) => place === '2 of 7', LONG);
  });

  test(`${name} runs somebody's code from a link that Chromium made`, { skip }, async (t) => {
    const [dist, page] = [await serveDist(), await launch()];
    t.after(() => page.close().then(dist.close));
    await page.goto(dist.url + OWN_LINK);
    const said = () => page.run(() => document.querySelector('.own main')?.textContent ?? '');
    assert.match(await becomes(said, (text) => text.includes('Two leaders!'), LONG), /runs shared code/);
  });

  test(`in ${name} a page of another origin shows a run and acts on it`, { skip }, async (t) => {
    const dist = await serveDist();
    const book = await servePages({
      '/': `<!doctype html><meta charset="utf-8"><title>A book</title>
        <script src="${dist.url}embed.js"></script><raft-playground src="lesson/cut-off-leader" start="900ms" panels="cluster,client"></raft-playground>`,
    });
    const page = await launch();
    t.after(async () => {
      await page.close();
      await book.close();
      await dist.close();
    });
    await page.goto(book.url);
    const state = () => page.run(() => document.querySelector('raft-playground').state());
    assert.equal((await state()).time, 900);
    await page.run(() => document.querySelector('raft-playground').act('crash S5').then(() => 'done'));
    assert.equal((await state()).servers[4].standing, 'down');
  });
}
