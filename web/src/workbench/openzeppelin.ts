// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The sources of OpenZeppelin Contracts by import path. This module is large, so it loads only when a contract needs it.
const FILES = import.meta.glob<string>('/node_modules/@openzeppelin/contracts/**/*.sol', {
  query: '?raw',
  import: 'default',
  eager: true,
  exhaustive: true,
});

export const sources = new Map(Object.entries(FILES).map(([path, text]) => [path.replace('/node_modules/', ''), text]));
