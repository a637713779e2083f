// The editor's look. The page's colour variables are inherited through the shadow root.

import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const GREEN = 'color-mix(in srgb, var(--ok) 85%, var(--ink))';
const MARKED = '.is-next, .is-proven, .is-blamed';

export const theme = [
  syntaxHighlighting(HighlightStyle.define([
    { tag: tags.keyword, color: 'var(--accent)' },
    { tag: [tags.literal, tags.null], color: GREEN },
    { tag: tags.comment, color: 'var(--muted)' },
  ])),
  EditorView.theme({
    '&': { flex: '1 1 auto', minWidth: '0', minHeight: '0' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { overflow: 'auto', fontFamily: 'inherit', lineHeight: 'inherit' },
    '.cm-content': { padding: '0', caretColor: 'var(--ink)' },
    '.cm-line': { padding: '0 0.8em 0 0.4em' },
    '.cm-gutters': { border: '0', background: 'var(--panel)', color: 'var(--muted)' },
    '.cm-lineNumbers .cm-gutterElement': { minWidth: '2.2em', padding: '0 0.4em' },
    '.is-given': { color: 'var(--muted)' },
    '.is-next': { '--mark': 'var(--accent)' },
    '.is-proven': { '--mark': GREEN },
    '.is-blamed': { '--mark': 'var(--danger)' },
    [MARKED]: { background: 'color-mix(in srgb, var(--mark) 11%, var(--panel))', boxShadow: 'inset 3px 0 var(--mark)' },
    '[data-says]::after': { content: 'attr(data-says)', paddingLeft: '2em', color: 'var(--mark)', font: 'bold 1em/1 var(--text)' },
    '.own-cell:not(:first-child)': { borderTop: '1px solid var(--line)' },
    '.own-cell button': {
      display: 'flex', alignItems: 'center', gap: '0.7em', width: '100%', minHeight: '2.2em', padding: '0 0.4em', border: '0',
      background: 'none', color: 'var(--ink)', font: '650 1.05em var(--text)', cursor: 'pointer', outlineOffset: '-2px',
    },
    '.own-cell button::before': { content: '""', width: '0.6em', height: '0.5em', background: 'var(--accent)', clipPath: 'polygon(0 0, 100% 0, 50% 100%)' },
    '.own-cell [aria-expanded=false]': { color: 'var(--muted)', fontWeight: '400' },
    '.own-cell [aria-expanded=false]::before': { rotate: '-90deg' },
    '.own-cell em': { color: 'var(--ok)', fontStyle: 'normal', fontWeight: '650' },
    '.cm-tooltip': { border: '1px solid var(--line-strong)', borderRadius: '0.3em', background: 'var(--panel)' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'inherit' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent)', color: 'var(--panel)' },
    '.cm-completionDetail': { margin: '0', fontSize: '0.85em', fontStyle: 'normal' },
    '@media (forced-colors: active)': { [MARKED]: { outline: '2px solid Highlight' } },
  }),
];
