import js from '@eslint/js';
import globals from 'globals';

const MARKUP = '/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML)$/';
const message = 'Text must never become markup: build elements with html``.';

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: globals.browser },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-alert': 'error',
      'no-console': 'error',
      'no-eval': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-restricted-syntax': ['error',
        { selector: `Identifier[name=${MARKUP}]`, message },
        { selector: 'TemplateElement[value.raw=/innerHTML/i]', message }],
    },
  },
  // A browser loads no modules from a folder.
  { files: ['dev/millrace/manual/*.js'], languageOptions: { sourceType: 'script' } },
];
