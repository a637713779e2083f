import { unified } from '@astrojs/markdown-remark';
import starlight from '@astrojs/starlight';
import raft from '@raft-playground/player/remark';

export default {
  markdown: { processor: unified({ remarkPlugins: [raft] }) },
  integrations: [starlight({
    title: 'Notes on Raft',
    favicon: '/favicon.ico',
    head: [{ tag: 'script', attrs: { src: '/raft/embed.js', defer: true } }],
  })],
};
