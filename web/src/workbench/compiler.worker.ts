// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// solc's standard JSON in, and out. The compiler is a file that the node serves; it defines Module.
declare function importScripts(url: string): void;
declare const Module: { cwrap: (name: string, answer: string, given: string[]) => (...given: unknown[]) => string };

importScripts(`${import.meta.env.DEV ? '' : '..'}/solc/soljson.js`); // The built worker is in assets/.
const solidityCompile = Module.cwrap('solidity_compile', 'string', ['string', 'number', 'number']);
const solidityReset = Module.cwrap('solidity_reset', 'null', []),
  version = Module.cwrap('solidity_version', 'string', [])();

onmessage = (message: MessageEvent<string>): void => {
  postMessage({ version, output: solidityCompile(message.data, 0, 0) });
  solidityReset();
};
