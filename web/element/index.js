// `embed.js`: defines <raft-playground>, and shows one for each `raft` code block. `docs/embed-reference.md` specifies both.

import { Playground } from './element.js';
import { parsed } from './page.js';
import { loadScript } from './scripts.js';
import { BLOCKS } from './syntax.js';

const changes = new MutationObserver(lookForBlocks);

/** Loads the script for code blocks once the page has one. Without that script, a block stays as it is. */
function lookForBlocks() {
  if (!document.querySelector(BLOCKS)) return;
  changes.disconnect();
  loadScript('blocks').then(({ watchBlocks }) => watchBlocks(), console.error);
}

if (!customElements.get('raft-playground')) {
  customElements.define('raft-playground', Playground);
  // A block that is still being parsed is incomplete. Sites with client-side navigation add blocks later.
  parsed.then(() => {
    changes.observe(document.documentElement, { childList: true, subtree: true });
    lookForBlocks();
  });
}
