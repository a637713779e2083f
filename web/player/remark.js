// The remark plugin, for Docusaurus and other MDX sites.

import { attributesOf } from './block.js';

/**
 * @typedef {object} Node
 * @property {string} type
 * @property {string | null} [lang]
 * @property {string | null} [meta]
 * @property {string} [value]
 * @property {{ start: { line: number } }} [position]
 * @property {Node[]} [children]
 * @property {object} [data]
 */

/** @param {Node} node @param {string} file @returns {Node} */
function replace(node, file) {
  node.children &&= node.children.map((child) => replace(child, file));
  if (node.type !== 'code' || node.lang !== 'raft') return node;
  const hProperties = attributesOf({ info: node.meta ?? '', text: node.value ?? '', file, line: node.position?.start.line ?? 1 });
  return { type: 'raftPlayground', children: [], data: { hName: 'raft-playground', hProperties } };
}

export default function remarkRaft() {
  return (/** @type {Node} */ tree, /** @type {{ path?: string }} */ file) => replace(tree, file.path ?? 'Markdown');
}
