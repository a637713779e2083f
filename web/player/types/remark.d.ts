export interface Options {
  /** The URL of the player, to which a picture links. */
  playground?: string;
  /** The language of the pictures, unless a folder such as `zh-cn` names one. */
  lang?: string;
}

/** The remark plugin that turns `raft` code blocks into figures. */
export default function remarkRaft(options?: Options): (tree: object, file: object) => void;
