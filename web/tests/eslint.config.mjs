// The linter for JavaScript and CSS. Files that are older than this check are listed here, and stay
// as they are: a file that is changed much leaves the list.

import css from '@eslint/css';
import js from '@eslint/js';
import globals from 'globals';

/** Files that were there before the check. */
const OLDER = [
  'crates/npm-engine/package/*.js',
  'web/worker.js',
  'web/gallery/**',
  'web/styles/{painted,tokens}.css',
  'web/tests/{address,axe,broken,drawer,embed,fit,keys,mechanisms,offline}.test.mjs',
  'web/tests/{page,start,support,survive,timeline}.test.mjs',
  'web/tests/release/{book,package,parity}.test.mjs',
  'web/tests/measure.mjs',
  'web/tests/support/{broken,browser,server,sizes}.mjs',
];

export default [
  { ignores: ['**/node_modules/**', 'dist/**', 'target/**', ...OLDER] },
  {
    files: ['**/*.{js,mjs}'],
    ...js.configs.recommended,
    languageOptions: { globals: { ...globals.nodeBuiltin, ...globals.browser } },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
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
  // The build expands `@custom-media`, which the parser does not know.
  { files: ['web/styles/media.css'], languageOptions: { tolerant: true }, rules: { 'css/no-invalid-at-rules': 'off', 'css/use-baseline': 'off' } },
];
