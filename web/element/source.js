// The run that an element names: by `src`, or by the scenario inside it.

import { HOME, create } from './page.js';
import { loadScript } from './scripts.js';
import { HEADER, sourceOfText } from './syntax.js';

/** The start of a scenario line that is unlikely to begin a sentence. */
const SCENARIO_LINE = /^\s*(raft-scenario \d|(at|end) [\d.]+ ?[mu]?s\b|expect (at|finally|always) |(servers|seed) \d)/;
const FILE = /^(?!scenario\/)[^#?]*\.raft(\?[^#]*)?$/i;
/** The fragment of a built-in level, or of a scenario with a `moves` line. */
const PUZZLE = /(^|#)puzzle\/|%0A(%20)*moves%20/i;

/** @param {string} source */
export const isPuzzle = (source) => PUZZLE.test(source);

/** The part of a link after its `#`, or all of any other source. @param {string} source */
export const fragmentOf = (source) => source.slice(source.indexOf('#') + 1);

/** The element's `src`, or the same for the scenario inside it; empty for a new cluster. @param {Element} element */
export function sourceOf(element) {
  const src = element.getAttribute('src');
  if (src) return src;
  const text = element.querySelector('script')?.textContent ?? textInside(element);
  return text && sourceOfText(text);
}

/** The scenario in an element. Markdown makes paragraphs, headings and code of what no script protects. @param {Element} element */
function textInside(element) {
  const copy = create('div');
  for (const child of element.childNodes) {
    if (child.nodeName !== 'svg') copy.append(child.cloneNode(true));
  }
  for (const other of copy.querySelectorAll('svg, style, .raft-task')) other.remove();
  for (const heading of copy.querySelectorAll('h1, h2, h3')) heading.prepend('# ');
  return HEADER.test(copy.textContent) ? copy.textContent : '';
}

/** True if the element's text is only a part of a scenario, which would be a different run. @param {Element} element */
function isMangled(element) {
  if (element.getAttribute('src') || element.querySelector('script, pre')) return false;
  if (!textInside(element) && SCENARIO_LINE.test(element.textContent)) return true;

  // A blank line or a <pre> ends the paragraph around the element, which closes the element too.
  const paragraph = element.nextSibling ? null : element.closest('p');
  const next = (paragraph ?? element).nextElementSibling;
  if (!next?.matches(paragraph ? 'p, script, h1, pre' : 'script')) return false;
  const line = next.matches('h1') ? next.nextElementSibling : next;
  return SCENARIO_LINE.test(line?.textContent ?? '');
}

/** The playground that a full link names, or else that of `embed.js`. @param {string} source */
function homeOf(source) {
  const home = (source.includes('#') && source.split('#')[0]) || HOME;
  return home && URL.canParse(home, document.baseURI) ? new URL(home, document.baseURI) : undefined;
}

/** The author's mistake that keeps an element from showing its source, if there is one. @param {HTMLElement} element @param {string} source */
export function mistakeIn(element, source) {
  const home = homeOf(source);
  if (element.dataset.error) return element.dataset.error;
  if (!home) return 'Expected the address of a playground in src, such as "https://HOST/#lab", or embed.js in a <script> tag of its own.';
  if (home.protocol === 'file:') return 'The player cannot run from disk. Serve this site over HTTP, as with "python3 -m http.server".';
  if (isMangled(element)) return 'This scenario is incomplete: it lacks its first line, or Markdown moved a part of it. Use a raft code block, or a file in src.';
  return undefined;
}

/** The address at which a reader finds a source: its file, or its run in the playground. @param {string} source */
export function linkTo(source) {
  if (FILE.test(source)) return create('a', { href: source }).href;
  return `${homeOf(source) ?? ''}#${fragmentOf(source)}`;
}

/** The same playground with another run. @param {string} source @param {string} run a link, a fragment or a scenario's text */
export function withRun(source, run) {
  const fragment = run.trim().includes('\n') ? sourceOfText(run) : fragmentOf(run).trim();
  return `${homeOf(source) ?? ''}#${fragment}`;
}

/** The address of a source's run, for which a scenario file is downloaded. @param {string} source */
export async function addressOf(source) {
  const run = FILE.test(source) ? sourceOfText(await (await loadScript('file')).read(source)) : source;
  return new URL(linkTo(run));
}
