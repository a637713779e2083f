// The webpack loader that turns a scenario file into the React props of its <raft-playground>. See `remark.js`.

import { renderBlock } from './figure.js';

/** @this {{ getOptions(): { block: string } }} */
export default function loader() {
  const [block, options] = JSON.parse(Buffer.from(this.getOptions().block, 'hex').toString());
  const { attributes, picture } = renderBlock(block, options);
  return `export default ${JSON.stringify({ ...attributes, dangerouslySetInnerHTML: { __html: picture } })};`;
}
