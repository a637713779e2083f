// The linter for JavaScript and CSS. Files that are older than this check are listed here, and stay
// as they are: a file that is changed much leaves the list.

import css from '@eslint/css';
import js from '@eslint/js';

/** Files that were there before the check. */
const OLDER = [
  'crates/npm-engine/package/*.js',
  'web/{embed,worker}.js',
  'web/gallery/**',
  'web/styles/{broken,cluster,compare,controls,drawer,embed,front,layout}.css',
  'web/styles/{learning,menu,narrow,own-log,painted,panels,start,timeline,tokens}.css',
  'web/styles/tools/{drawer,film,learning,own-log}.css',
  'web/tests/{address,axe,broken,drawer,embed,fit,keys,mechanisms,offline}.test.mjs',
  'web/tests/{page,start,support,survive,timeline}.test.mjs',
  'web/tests/release/{book,package,parity}.test.mjs',
  'web/tests/measure.mjs',
  'web/tests/support/{broken,browser,server,sizes}.mjs',
];

const NODE = {
  Buffer: 'readonly',
  TextDecoder: 'readonly',
  URL: 'readonly',
  clearTimeout: 'readonly',
  console: 'readonly',
  fetch: 'readonly',
  process: 'readonly',
  setTimeout: 'readonly',
};
const BROWSER = {
  DataTransfer: 'readonly',
  DragEvent: 'readonly',
  File: 'readonly',
  KeyboardEvent: 'readonly',
  MouseEvent: 'readonly',
  document: 'readonly',
  location: 'readonly',
  performance: 'readonly',
  requestAnimationFrame: 'readonly',
  window: 'readonly',
};

export default [
  { ignores: ['**/node_modules/**', 'dist/**', 'target/**', ...OLDER] },
  {
    files: ['**/*.{js,mjs}'],
    ...js.configs.recommended,
    languageOptions: { globals: { ...NODE, ...BROWSER } },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
  },
  {
    files: ['web/{own,editor,course}/*.js', 'web/{embed-file,embed-task,loader,parts,thread}.js'],
    languageOptions: {
      globals: Object.fromEntries([
        'CSSStyleSheet', 'HTMLElement', 'NodeFilter', 'TextEncoder', 'URLSearchParams', 'WebAssembly',
        'addEventListener', 'history', 'localStorage', 'navigator', 'postMessage', 'queueMicrotask',
      ].map((name) => [name, 'readonly'])),
    },
  },
  {
    files: ['crates/sim-user-server/{exercises/*,src/server,tests/servers/*}.js'],
    languageOptions: {
      globals: { each: 'readonly', restartElectionTimer: 'readonly', send: 'readonly', server: 'readonly', structuredClone: 'readonly', module: 'readonly' },
    },
    // An exercise names the arguments that its solution needs.
    rules: { 'no-unused-vars': ['error', { args: 'none' }] },
  },
  { files: ['**/*.css'], language: 'css/css', ...css.configs.recommended },
  // The variables stand in tokens.css, and the oldest browsers of the page are of 2024.
  {
    files: ['**/*.css'],
    rules: {
      'css/no-invalid-properties': ['error', { allowUnknownVariables: true }],
      'css/use-baseline': ['error', { available: 2024 }],
    },
  },
];
