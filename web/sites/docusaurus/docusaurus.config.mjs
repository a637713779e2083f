import raft from '@raft-playground/player/remark';

export default {
  title: 'Raft example',
  url: 'https://example.org',
  baseUrl: '/',
  scripts: [{ src: '/raft/embed.js', defer: true }],
  presets: [['classic', { docs: { routeBasePath: '/', remarkPlugins: [raft] }, blog: false }]],
};
