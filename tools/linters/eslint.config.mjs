// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import js from '@eslint/js';
import vue from 'eslint-plugin-vue';
import globals from 'globals';
import typescript from 'typescript-eslint';

export default [
  js.configs.recommended,
  ...typescript.configs.recommended.map(config => ({ ...config, files: ['**/*.{ts,tsx,vue}'] })),
  ...vue.configs['flat/essential'].map(config => ({ ...config, files: ['**/*.vue'] })),
  { files: ['**/*.vue'], languageOptions: { parserOptions: { parser: typescript.parser } }, rules: { 'vue/no-v-html': 'error' } },
  {
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
    rules: {
      'eqeqeq': 'error',
      'no-unused-vars': 'error',
      'no-var': 'error',
      'prefer-const': ['error', { destructuring: 'all' }],
      'no-throw-literal': 'error',
      'require-atomic-updates': 'off',
    },
  },
  { files: ['**/*.{ts,tsx,vue}'], rules: { 'no-unused-vars': 'off', '@typescript-eslint/explicit-module-boundary-types': 'error' } },
];
