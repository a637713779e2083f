// The screen that an address asks for, before the program is there. `crates/view/src/route.rs` decides, and
// `crates/view/tests/routes.txt` holds the two together.

/**
 * The name of the download with that screen.
 * @param {object} location
 * @param {string} location.fragment without its `#`
 * @param {boolean} location.isAlone true if the page is no part of another
 * @param {boolean} location.hasRun true if the file or the history's entry holds a run or a log
 * @returns {'front' | 'exercises' | 'puzzles' | 'lab' | 'figure'}
 */
export function screenAt({ fragment, isAlone, hasRun }) {
  // Mail programs and social networks append their own parameters.
  const [name] = fragment.split(/[?&;]/);
  if (isAlone && (/^start(\/[1-4])?$/.test(name) || (!name && !hasRun))) return 'front';
  if (/^own(?![a-zA-Z\d])/.test(fragment)) return 'exercises';
  if (/^puzzle(?![a-zA-Z\d])/.test(fragment)) return 'puzzles';
  return isAlone ? 'lab' : 'figure';
}

/** The facts about this page that decide its screen. */
export function currentLocation() {
  const { run, log } = document.documentElement.dataset;
  return {
    fragment: location.hash.slice(1),
    isAlone: window.parent === window && !new URLSearchParams(location.search).has('embed'),
    hasRun: Boolean(history.state || run || log),
  };
}
