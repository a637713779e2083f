// The markdown-it plugin, for VitePress and other sites.

import { existsSync, readFileSync } from 'node:fs';
import { attributesOf } from './block.js';

/**
 * @typedef {{ info: string, content: string, map: [number, number] | null }} Token
 * @typedef {{ realPath?: string, path?: string, content?: string }} Environment
 * @typedef {(tokens: Token[], index: number, options: unknown, env: Environment | undefined, self: unknown) => string} Rule
 * @typedef {{ renderer: { rules: { fence: Rule } }, utils: { escapeHtml(text: string): string } }} MarkdownIt
 */

/** The number of front matter lines, which VitePress removes before markdown-it counts. @param {string} file @param {string} [content] */
function frontMatterLines(file, content) {
  const whole = content !== undefined && existsSync(file) ? readFileSync(file, 'utf8') : '';
  return (/^\uFEFF?---\r?\n[^]*?^---\r?\n/m.exec(whole.startsWith('---') ? whole : '')?.[0].match(/\n/g) ?? []).length;
}

/** @param {MarkdownIt} md */
export default function markdownItRaft(md) {
  const { fence } = md.renderer.rules;
  md.renderer.rules.fence = (tokens, index, options, env, self) => {
    const { info, content, map } = tokens[index];
    const [, rest] = /^\s*raft(\s.*|)$/.exec(info) ?? [];
    if (rest === undefined) return fence(tokens, index, options, env, self);
    const file = env?.realPath ?? env?.path ?? 'Markdown';
    const line = (map?.[0] ?? 0) + 1 + frontMatterLines(file, env?.content);
    const attributes = Object.entries(attributesOf({ info: rest, text: content, file, line }));
    // `v-pre` stops Vue from treating the element as a component.
    return `<div v-pre><raft-playground${attributes.map(([name, value]) => ` ${name}="${md.utils.escapeHtml(value)}"`).join('')}></raft-playground></div>\n`;
  };
}
