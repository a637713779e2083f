// Makes a test wait, after each key and press, until the page has handled it.
//
// Yew gives way to the browser after 16 ms of work, and goes on from a timer. On a busy machine a key
// and the test's next look both come before that timer, so the test would read the page as it was.

/** @typedef {import('playwright-core').Page} Page */

/** Yew may give way before it draws, before each component, and before it moves what it drew. */
const TIMERS = 6;
/** The longest wait, for a page that runs no timers. */
const LONGEST_MS = 5_000;
/** The delay after which the page moves the focus into a panel that has just opened (`web/src/page/effects.rs`). */
const FOCUS_MS = 30;
/** @type {WeakSet<object>} */
const patched = new WeakSet();

/**
 * Waits until Yew has handled what it was told, after any download or forecast that this needs.
 * @param {Page | import('playwright-core').Frame} page
 */
export function handled(page) {
  const timers = page.evaluate(async (count) => {
    for (let left = count; 0 < left; left -= 1) {
      await new Promise((then) => setTimeout(then, 0));
      if (document.querySelector('.download.is-waiting, [data-busy]')) left = count + 1;
    }
  }, TIMERS);
  // A press may close the page, or leave it.
  return Promise.race([timers.catch(() => {}), new Promise((then) => setTimeout(then, LONGEST_MS).unref())]);
}

/**
 * @param {any} target
 * @param {string[]} names
 * @param {(it: any) => Page} pageOf
 */
function waitAfter(target, names, pageOf) {
  if (patched.has(target)) return;
  patched.add(target);
  for (const name of names) {
    const act = target[name];
    target[name] = async function (/** @type {unknown[]} */ ...values) {
      const result = await act.apply(this, values);
      await handled(pageOf(this));
      return result;
    };
  }
}

/**
 * Lets a pending move of the focus happen before a locator's key. Playwright focuses the element and then sends the
 * key, which would go elsewhere if the page moved the focus in between.
 * @param {any} locators
 */
function waitBeforeKey(locators) {
  const { press } = locators;
  locators.press = async function (/** @type {unknown[]} */ ...values) {
    const timer = this.page().evaluate((/** @type {number} */ ms) => new Promise((then) => setTimeout(then, ms)), FOCUS_MS);
    await Promise.race([timer.catch(() => {}), new Promise((then) => setTimeout(then, LONGEST_MS).unref())]);
    await handled(this.page());
    return press.apply(this, values);
  };
}

/** @param {Page} page */
export function bePatient(page) {
  waitAfter(page.keyboard, ['press', 'type'], () => page);
  waitAfter(page.mouse, ['click', 'up'], () => page);
  const locators = Object.getPrototypeOf(page.locator('html'));
  if (!patched.has(locators)) waitBeforeKey(locators);
  waitAfter(locators, ['click', 'tap', 'press', 'fill', 'selectOption'], (locator) => locator.page());
}

/** Runs in a page, as on a busy machine: Yew gives way whenever it may, and its timer comes late. */
export function busy() {
  const [now, later] = [Date.now, window.setTimeout];
  let ahead = 0;
  Date.now = () => now() + (/wasm/.test(new Error().stack ?? '') ? (ahead += 16) : 0);
  Object.assign(window, { setTimeout: (/** @type {() => void} */ then, ms = 0) => later(then, ms || 20) });
}

/** Runs in a page: Yew gives way after its next piece of work, and goes on only when the returned function is called. */
export function stall() {
  const [now, later] = [Date.now, window.setTimeout];
  /** @type {(() => void)[]} */
  const held = [];
  let ahead = 0;
  Date.now = () => now() + (ahead += 16);
  Object.assign(window, { setTimeout: (/** @type {() => void} */ then, ms = 0) => (ms ? later(then, ms) : held.push(then)) });

  return () => {
    Date.now = now;
    window.setTimeout = later;
    for (const then of held) later(then);
  };
}

/**
 * Runs in a page: its animation frames report `pace` times the time that has passed, so a run plays that much
 * faster. The page counts at most 100 ms for one frame.
 * @param {number} pace
 */
export function hurry(pace) {
  const request = window.requestAnimationFrame;
  window.requestAnimationFrame = (then) => request((now) => then(now * pace));
}
