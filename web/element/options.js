// The options of the player, which derive from the element's attributes and from the page around it.

import { languageAt, themeAt } from './page.js';

/** The attributes that name a moment of the run in `src`. They do not apply to a run from `open()`. */
export const MOMENTS = ['start', 'from', 'end', 'line', 'autoplay'];
/** The attributes that the player handles. `crates/view-figure/src/embed.rs` reads them. */
const OPTIONS = ['panels', 'controls', 'theme', 'loop', 'readonly', 'speed', 'lang', ...MOMENTS];
export const ATTRIBUTES = ['src', 'height', 'load', 'title', ...OPTIONS];

/**
 * The options as the query of a player's address has them.
 * @param {Element} element
 * @param {Set<string>} ignored the attributes that do not apply
 * @returns {Record<string, string>}
 */
export function optionsOf(element, ignored) {
  /** @type {Record<string, string>} */
  const options = { embed: '' };
  for (const name of OPTIONS) {
    const value = element.getAttribute(name);
    if (value !== null && !ignored.has(name)) options[name] = value;
  }

  if (!element.hasAttribute('height')) options['auto-height'] = '';
  if (!options.theme || options.theme === 'auto') options.theme = themeAt(element);
  options.lang ||= languageAt(element.querySelector('.raft-figure') ?? element);
  return options;
}

/**
 * True if the element starts playback itself, once it is seen. Under reduced motion the player gets the option, and
 * chooses a still frame instead.
 * @param {Record<string, string>} options
 */
export function startsWhenSeen({ autoplay }) {
  return /^(|true|yes|on|1)$/.test(autoplay ?? 'no') && !matchMedia('(prefers-reduced-motion)').matches;
}
