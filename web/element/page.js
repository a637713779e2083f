// The page around the elements: where it has `embed.js`, its colours and its language, and what it shows.

import { PLAY_LABELS } from 'build:languages';

/** The time after which a download or a silent player counts as failed. */
export const TIMEOUT_MS = 30_000;

/** The tag of `embed.js`. There is none if another module has imported it. */
export const script = [/** @type {HTMLScriptElement | null} */ (document.currentScript), ...document.scripts]
  .find((candidate) => /\/embed\.js([?#]|$)/.test(candidate?.src ?? ''));

/** The folder of `embed.js`, which has the player. */
export const HOME = script && new URL('.', script.src).href;

/** Resolves once the contents of all elements are there. @type {Promise<unknown>} */
export const parsed = new Promise((resolve) => {
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', resolve);
  else resolve(undefined);
});

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} [properties]
 */
export const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

/** The code of the player's language: that of the text around an element, or else the browser's. @param {Element} element */
export function languageAt(element) {
  const written = element.closest('[lang]')?.getAttribute('lang');
  const codes = (written ? [written] : navigator.languages).map((code) => code.slice(0, 2).toLowerCase());
  return codes.find((code) => code in PLAY_LABELS) ?? 'en';
}

/** The theme that suits the colour of an element's text. @param {Element} element */
export function themeAt(element) {
  const { color } = getComputedStyle(element);
  if (!/^rgb/.test(color)) return 'auto';
  const [red, green, blue] = (color.match(/[\d.]+/g) ?? []).map(Number);
  return 0.3 * red + 0.59 * green + 0.11 * blue > 127 ? 'dark' : 'light';
}

/** The time after which a transition of the page, or a click, has ended. */
const SETTLING_MS = 400;

/** The listener of each element that is in the document. @type {Map<Element, () => void>} */
const listeners = new Map();

function notifyAll() {
  for (const listener of listeners.values()) listener();
}

function onPageChange() {
  setTimeout(notifyAll);
  setTimeout(notifyAll, SETTLING_MS);
}

const attributes = new MutationObserver(onPageChange);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', onPageChange);
// The click that moved the focus into a player must end before the player grows.
addEventListener('blur', () => setTimeout(notifyAll, SETTLING_MS));

/** @type {WeakSet<Element>} */
const inViewport = new WeakSet();
const viewport = new IntersectionObserver((entries) => {
  for (const { target, isIntersecting } of entries) {
    if (isIntersecting) inViewport.add(target);
    else inViewport.delete(target);
    listeners.get(target)?.();
  }
});

/** Calls a listener whenever the theme, the language or the visibility of an element may have changed. @param {Element} element @param {() => void} listener */
export function watch(element, listener) {
  listeners.set(element, listener);
  viewport.observe(element);

  // A page changes its colours by a class, and a slide show hides a slide by its opacity, without moving it.
  for (let ancestor = element.parentElement; ancestor; ancestor = ancestor.parentElement) {
    attributes.observe(ancestor, { attributes: true });
  }
  attributes.observe(document.documentElement, { attributes: true });
}

/** @param {Element} element */
export function unwatch(element) {
  listeners.delete(element);
  viewport.unobserve(element);
  inViewport.delete(element);
}

/** True if the reader can see an element. @param {Element} element */
export function isSeen(element) {
  return inViewport.has(element) && !element.closest('[hidden]') && element.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true });
}
