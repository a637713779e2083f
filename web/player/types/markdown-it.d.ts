import type { Options } from './remark.js';

/** The markdown-it plugin that turns `raft` code blocks into figures. */
export default function markdownItRaft(md: object, options?: Options): void;
