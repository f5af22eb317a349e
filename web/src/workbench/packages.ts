// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The sources of OpenZeppelin Contracts and of the contract library, by import path. This module is large, so it loads
// only when a contract needs it.
const FILES = import.meta.glob<string>(
  ['/node_modules/@openzeppelin/contracts/**/*.sol', '../../../contracts/src/**/*.sol'],
  { query: '?raw', import: 'default', eager: true, exhaustive: true },
);

const importPathOf = (path: string): string =>
  path.startsWith('/node_modules/')
    ? path.replace('/node_modules/', '')
    : path.replace(/^.*?contracts\/src/, '@hanse/contracts');

export const sources = new Map(Object.entries(FILES).map(([path, text]) => [importPathOf(path), text]));
