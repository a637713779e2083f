import raft from '@raft-playground/player/markdown-it';

export default {
  title: 'Raft example',
  head: [['script', { src: '/raft/embed.js', defer: '' }]],
  markdown: { config: (md) => md.use(raft) },
};
