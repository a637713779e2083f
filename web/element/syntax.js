// The forms in which a page holds a scenario. Each of the element's scripts has a copy of this module.

/** The code blocks of documentation tools. `crates/render-embed/src/scan.rs` finds the same ones. */
export const BLOCKS = 'div.highlight-raft, div.language-raft, :is(pre, pre > code):is(.raft, .language-raft, [data-language=raft])';
export const HEADER = /^\s*raft-scenario\b/im;

/** The `src` of a scenario's text. @param {string} text */
export const sourceOfText = (text) => `scenario/${encodeURIComponent(text)}`;
