// `embed-blocks.js`: shows each `raft` code block as an element.

import { BLOCKS, HEADER, sourceOfText } from './syntax.js';

const ATTRIBUTES = /** @type {typeof import('./element.js').Playground} */ (customElements.get('raft-playground')).observedAttributes;

/**
 * A block that is hidden behind its element. It is not removed, because a framework may own it.
 * @typedef {object} Shown
 * @property {string} display the block's own style
 * @property {string} [id] the block's id, which the element has now
 * @property {Element} [element]
 * @property {string} [blockHtml] the block when it was read last
 * @property {string} [elementHtml] the element as it was created
 */

/** Each block, by its outermost element. @type {Map<HTMLElement, Shown>} */
const shown = new Map();
const changes = new MutationObserver(followBlocks);

/** Shows the blocks of the page, and those that a site with client-side navigation adds or changes later. */
export function watchBlocks() {
  followBlocks();
  changes.observe(document.documentElement, { childList: true, subtree: true });
}

function followBlocks() {
  /** @type {HTMLElement[]} */
  const present = [];
  for (const block of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(BLOCKS))) {
    if (present.at(-1)?.contains(block)) continue;
    const outer = block.closest('pre') ?? block;
    present.push(outer);
    followBlock(block, outer);
  }

  for (const [outer, { element, display, id }] of shown) {
    if (present.includes(outer)) continue;
    shown.delete(outer);
    element?.remove();
    outer.style.display = display;
    if (id) outer.id ||= id;
  }
}

/** @param {HTMLElement} block @param {HTMLElement} outer */
function followBlock(block, outer) {
  const state = shown.get(outer) ?? { display: outer.style.display };
  shown.set(outer, state);
  if (state.element?.isConnected && outer.nextElementSibling !== state.element) outer.after(state.element);
  if (state.blockHtml === outer.outerHTML) return;

  const element = elementOf(block, outer);
  state.id = outer.id || state.id;
  if (state.id) element.id = state.id;
  if (state.elementHtml !== element.outerHTML) {
    state.element?.remove();
    state.element = element;
    state.elementHtml = element.outerHTML;
    outer.after(element);
  }

  outer.removeAttribute('id');
  outer.style.setProperty('display', 'none', 'important');
  state.blockHtml = outer.outerHTML;
  changes.observe(outer, { attributes: true, characterData: true, subtree: true });
}

/** The element of a block. Its options come from the block's attributes and from a line `# embed: …`. @param {HTMLElement} block @param {HTMLElement} outer */
function elementOf(block, outer) {
  const element = document.createElement('raft-playground');
  for (const part of [outer, ...block.querySelectorAll('code'), block]) {
    for (const name of ATTRIBUTES) {
      // Pandoc writes unknown attributes with `data-`; Hugo's `data-lang` is the block's language.
      const value = part.getAttribute(name) ?? (name === 'lang' ? null : part.getAttribute(`data-${name}`));
      if (value !== null) element.setAttribute(name, value);
    }
  }

  const text = textOf(block);
  const [line = '', options = ''] = /^[ \t]*#[ \t]*embed:(.*)$/im.exec(text) ?? [];
  for (const [, name, value = ''] of options.matchAll(/([^\s=]+)(?:=("[^"]*"|\S*))?/g)) {
    if (ATTRIBUTES.includes(name)) element.setAttribute(name, value.replaceAll('"', ''));
    else if (name !== 'moving') element.dataset.error = `Unknown option "${name}". Expected one of ${ATTRIBUTES.join(', ')}.`;
  }

  if (text.replace(line, '').trim()) {
    if (element.hasAttribute('src')) element.dataset.error = 'Expected src or a scenario, found both.';
    if (!HEADER.test(text)) element.dataset.error = 'Expected "raft-scenario 1" as the first line of this code block.';
    element.setAttribute('src', sourceOfText(text));
  }
  return element;
}

/** The text of a block, without what highlighters add. @param {HTMLElement} block */
function textOf(block) {
  const copy = /** @type {HTMLElement} */ (block.cloneNode(true));
  for (const addition of copy.querySelectorAll('span:is(.linenos, .lineno, .ln), button')) addition.remove();
  const code = copy.querySelector('pre code') ?? copy.querySelector('pre') ?? copy;

  // Expressive Code writes a `div` for each line, without a line break.
  for (const line of code.querySelectorAll('div, tr')) {
    if (!line.querySelector('div') && !line.textContent.endsWith('\n')) line.append('\n');
  }
  return code.textContent;
}
