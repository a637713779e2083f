// The example sites in web/sites, each built from the packed player outside the checkout.
// `SITES` selects them; `cargo xtask sites` runs them all.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { becomes, openPage, serveDist, together } from '../support/browser.mjs';
import { packedLab, path, project, shell } from '../support/player.mjs';

const SCENARIO = path('web/sites/quorum.raft');
const { SITES = 'mkdocs,vitepress,revealjs', SITE_TOOLS, SCREENSHOTS } = process.env;

const ALL = {
  mkdocs: { copy: 'docs/raft', pages: 'docs', build: 'python3 -m mkdocs build --strict', output: 'site', isPython: true },
  sphinx: { copy: '_static/raft', pages: '.', build: 'python3 -m sphinx -W -D exclude_patterns=node_modules . site', output: 'site', isPython: true, reloads: true },
  vitepress: { copy: 'public/raft', pages: '.', build: 'npx vitepress build', output: '.vitepress/dist', validates: true },
  docusaurus: { copy: 'static/raft', pages: 'docs', build: 'npx docusaurus build', output: 'build', validates: true },
  starlight: { copy: 'public/raft', pages: 'src/content/docs', build: 'ASTRO_TELEMETRY_DISABLED=1 npx astro build', output: 'dist', validates: true, reloads: true },
  hugo: { copy: 'static/raft', pages: 'static', build: 'hugo', output: 'public', reloads: true },
  revealjs: { copy: 'slides/raft', pages: 'slides', build: 'npm run build', output: 'slides', isDeck: true },
};

/** The embed of a page, or of the current slide. */
const SHOWN = 'raft-playground:not(.reveal section:not(.present) *)';

const here = together();

/** Checks the embed of the current page, and returns its digest at the end of the scenario. */
async function digestOf(page, name, panel) {
  const element = page.locator(SHOWN);
  await element.locator('> .raft-figure').waitFor({ state: 'attached' });
  if (SCREENSHOTS) await page.pdf({ path: join(SCREENSHOTS, `${name}.pdf`) });
  await element.evaluate((embed) => embed.state());
  await element.frameLocator('iframe').locator(panel).waitFor();
  for (const width of SCREENSHOTS ? [390, 1280] : []) {
    await page.setViewportSize({ width, height: 844 });
    await page.waitForTimeout(1000);
    await page.screenshot({ path: join(SCREENSHOTS, `${width}-${name}.png`) });
  }
  return element.evaluate(async (embed) => {
    const { time } = await embed.state();
    await embed.seek(1200);
    return [time, (await embed.state()).digest];
  });
}

/** Checks that the last slide, which is in Markdown, plays only while it is shown, and leaves the keys to the deck. */
async function checkSlides(page) {
  const embed = page.locator('raft-playground').last();
  const state = () => embed.evaluate((it) => it.state());
  assert.deepEqual(await state().then((it) => [it.playing, it.time]), [false, 0]);
  await page.keyboard.press('PageDown');
  await becomes(state, (it) => it.playing);
  await embed.frameLocator('iframe').locator('h1').click();
  await becomes(() => page.evaluate(() => document.activeElement.tagName), (it) => it === 'BODY');
  await page.keyboard.press('PageUp');
  await becomes(state, (it) => !it.playing);
}

for (const name of SITES.split(',')) {
  const { copy, pages, build, output, isPython, isDeck, reloads, validates } = ALL[name];
  const skip = isPython && !SITE_TOOLS && 'MkDocs and Sphinx are not installed'
    || name === 'hugo' && Boolean(spawnSync('hugo', ['version']).error) && 'hugo is not on PATH';
  test(`${name} shows the run that raft-lab plays, from a code block and from a file`, { skip }, async (t) => {
    const folder = await project(t, name);
    await cp(SCENARIO, join(folder, pages, 'quorum.raft'));
    await shell(`npx raft-playground copy ${copy}`, folder);
    const host = await serveDist(join(folder, output));
    t.after(() => host.close());
    await shell(build, folder, { SITE_URL: host.url, PYTHONPATH: [SITE_TOOLS, process.env.PYTHONPATH].filter(Boolean).join(delimiter) });
    if (!validates) await shell(`npx raft-playground render ${output} --playground ${copy.replace(/^(docs|static|slides)\//, '')}`, folder);
    await writeFile(join(folder, output, 'favicon.ico'), '');
    const { digest } = JSON.parse((await shell(`"${packedLab()}" run --json "${SCENARIO}"`)).stdout);

    const watched = await openPage(here.browser, host.url, { width: 1280, height: 844, reducedMotion: 'no-preference' });
    t.after(() => watched.close());
    const { page } = watched;
    assert.deepEqual(await digestOf(page, `${name}-block`, '.scene'), [1000, digest]);
    await page.evaluate(() => { window.hasStayed = true; });
    await page.getByRole('link', { name: 'A scenario file', exact: true }).last().click();
    await page.getByRole('heading', { name: 'A scenario file' }).waitFor();
    assert.deepEqual(await digestOf(page, `${name}-file`, '.is-readonly .logs'), [1000, digest]);
    assert.equal(await page.evaluate(() => !window.hasStayed), Boolean(reloads), 'client-side navigation');
    if (isDeck) await checkSlides(page);
    assert.deepEqual([watched.consoleErrors, watched.pageErrors], [[], []]);

    const plain = await openPage(here.browser, host.url, { width: 390, height: 844, javaScriptEnabled: false });
    t.after(() => plain.close());
    // A deck shows no slide without JavaScript.
    const picture = plain.page.getByRole('link', { name: /Two of three are enough.*S1: /, includeHidden: isDeck }).first();
    assert.match(await picture.evaluate((it) => new URL(it.getAttribute('href'), document.baseURI).href), /\/raft\/#\w/);
    if (SCREENSHOTS) await plain.page.screenshot({ path: join(SCREENSHOTS, `plain-${name}.png`) });

    if (!validates) return;
    await writeFile(join(folder, pages, 'quorum.raft'), (await readFile(SCENARIO, 'utf8')).replace(/^title .*/m, 'title Changed'));
    await shell(build, folder);
    assert.match((await shell(`grep -rl --include='*.html' 'Changed, 0:01' ${output}`, folder)).stdout, /file/);
    await writeFile(join(folder, pages, 'quorum.raft'), 'raft-scenario 1\nservers seven\n');
    await assert.rejects(shell(build, folder), ({ stdout, stderr }) => /quorum\.raft:2:9: expected/.test(stdout + stderr) || assert.fail(stdout + stderr));
    await cp(SCENARIO, join(folder, pages, 'quorum.raft'));
    await writeFile(join(folder, pages, 'bad.md'), '---\ntitle: Bad\n---\n\n```raft\nraft-scenario 1\nservers seven\n```\n');
    await assert.rejects(shell(build, folder), ({ stdout, stderr }) => /bad\.md:7:9: expected a number/.test(stdout + stderr) || assert.fail(stdout + stderr));
  });
}
