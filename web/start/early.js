// Runs before the first paint, from within index.html: it applies the address and the chosen colours, and covers the
// time until `loader.js` has arrived.

import { currentLocation, screenAt } from './route.js';

const root = document.documentElement;

/** @param {string} name */
function stored(name) {
  try {
    return localStorage.getItem(`raft-playground.${name}`);
  } catch {
    return null;
  }
}

const { fragment, isAlone, hasRun } = currentLocation();
// A reader who left the page from the lab begins there.
if (isAlone && !fragment && !hasRun && stored('place') === 'lab') location.replace('#lab');
if (screenAt(currentLocation()) !== 'front') root.dataset.waits = '';
if (isAlone && /^lesson\/[\w-]+(;step\.\d+)?$/.test(fragment)) root.dataset.waits = 'lesson';

const theme = stored('theme');
if (isAlone && theme) root.dataset.theme = theme;

/**
 * Reloads once, if this is a cached copy of the page that names a file which an upgrade has removed.
 * @param {string} file
 */
async function reloadIfReplaced(file) {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  if (navigation?.type === 'reload') return false;

  const page = await fetch(location.href, { cache: 'reload' }).then((response) => response.text()).catch(() => '');
  const isReplaced = page.includes('data-wasm') && !page.includes(file.split('/').at(-1) ?? '');
  if (isReplaced) location.reload();
  return isReplaced;
}

Object.assign(globalThis, { reloadIfReplaced });
addEventListener('error', ({ target }) => {
  if (!(target instanceof Element)) return;
  const file = target.getAttribute('src') ?? target.getAttribute('href') ?? '';
  // A string with this prefix would count as a file of the page (`crates/view/src/portable.rs`).
  if (/^\.\//.test(file)) reloadIfReplaced(file);
}, true);

// The loader repeats a click on the prerendered first screen once the program is there.
addEventListener('click', ({ target }) => {
  const button = /** @type {Element} */ (target).closest('.is-painted button');
  if (!button || root.dataset.pressed) return;
  root.dataset.pressed = String([...document.querySelectorAll('.is-painted button')].indexOf(button));
  button.classList.add('is-pressed');
});
