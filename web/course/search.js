// The results in the search dialog. `course.js` loads this file when the dialog first opens.

import { searchIn } from './ranking.js';

// The trainer and the tests use the built file.
export { featuresOf, vectorOf } from './classifier.js';
export { nameOf, searchIn } from './ranking.js';
export { tokenize } from './terms.js';

/** @typedef {import('./ranking.js').Result} Result */

const MAX_RESULTS = 8;
/** The number of letters of an excerpt, and of those before its first match. */
const EXCERPT = 110;
const LEAD = 30;

/** @type {Map<string, Promise<ReturnType<typeof searchIn>>>} */
const searches = new Map();

/** @param {string} file */
async function download(file) {
  const response = await fetch(new URL(file, import.meta.url));
  return response.json();
}

/** The search of a language, which is downloaded once. @param {string} language */
function load(language) {
  const search = searches.get(language)
    ?? Promise.all([download(`${language}/search.json`), download('classifier.json')]).then(([sections, model]) => searchIn(sections, model));
  searches.set(language, search);
  search.catch(() => searches.delete(language));
  return search;
}

/** @param {string} tag @param {(Node | string)[]} children */
function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

/** The text around the first match, with the matches marked. @param {Result} result */
function excerpt({ section: { text }, terms }) {
  if (terms.length === 0) return element('span', text.slice(0, EXCERPT).replace(/\w*$/, '…'));

  // Terms have only letters and digits. A stem such as `recoveri` differs from its word in the last letter.
  const stems = terms.map((term) => term.replace(/(?<=...)i$/, ''));
  const match = new RegExp(`((?<![a-z])(?:${stems.join('|')})[a-z]*)`, 'i');

  const start = Math.max(0, text.search(match) - LEAD);
  let part = text.slice(start, start + EXCERPT);
  if (start > 0) part = part.replace(/^\w*/, '…');
  if (start + EXCERPT < text.length) part = part.replace(/\w*$/, '…');
  return element('span', ...part.split(match).map((piece, position) => (position % 2 ? element('mark', piece) : piece)));
}

/** @param {Result} result */
function link(result) {
  const { id, area, title, heading } = result.section;
  const place = element('small', heading === title ? area : `${area} › ${title}`);
  const created = element('a', place, element('b', heading), excerpt(result));
  created.setAttribute('href', new URL(`../${id}`, import.meta.url).href);
  return created;
}

/** Moves the focus between the field and the results. @param {KeyboardEvent} event @param {HTMLElement[]} stops */
function navigate(event, stops) {
  // These keys also choose the letters of Chinese and Korean input.
  if (event.isComposing) return;

  const position = stops.findIndex((it) => it === event.target);
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault();
    stops.at((position + (event.key === 'ArrowDown' ? 1 : -1)) % stops.length)?.focus();
  }
}

/** Makes the dialog show the results for its field. @param {HTMLDialogElement} dialog */
export function connect(dialog) {
  const input = dialog.querySelector('input');
  const status = dialog.querySelector('p');
  const list = dialog.querySelector('.search-results');
  if (!input || !status || !list) return;
  const { count = '', none = '', failed = '' } = dialog.dataset;
  const folder = window.location.href.startsWith(new URL('../manual/', import.meta.url).href) ? 'manual' : 'course';

  const update = async () => {
    const query = input.value;
    const results = await load(document.documentElement.lang).then((search) => search(query, folder)).catch(() => undefined);
    if (query !== input.value) return;

    list.replaceChildren(...(results ?? []).slice(0, MAX_RESULTS).map(link));
    if (!results) status.textContent = failed;
    else if (results.length > 0) status.textContent = `${count} ${list.childElementCount}`;
    else status.textContent = query.trim() ? none : '';

    // `course.js` notes an Enter that came before the results.
    if (dialog.dataset.entered === query) list.querySelector('a')?.click();
    delete dialog.dataset.entered;
  };

  input.oninput = update;
  dialog.onkeydown = (event) => navigate(event, [input, ...list.querySelectorAll('a')]);
  update();
}
