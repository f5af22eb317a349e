// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the stages of files.mjs share. A step is a function of the values, or a command line in which {NAME} is one of
// the values. The long form has the `line`, and optionally:
//   status     the expected exit status
//   prints     what a server prints when it is ready. It is then stopped, or with `stays` at the end of its scenario.
//   types      what to type on a terminal once the command `prints` its prompt
//   starts     other commands, which must be running afterwards
//   before     a function of the values
//   after      a function of the standard output and the values
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { freePorts } from '../harness/chain.mjs';

// In hex: an account that is paid, and the input of a transaction. A stage may add more.
export const kMarkers = [randomBytes(20).toString('hex'), randomBytes(32).toString('hex')];

export const write = (path, text) => writeFileSync(path, text, { mode: 0o600 });
export const read = path => readFileSync(path, 'utf8');
export const saveAs = path => stdout => write(path, stdout);
export const remember = (name, key) => (stdout, values) => { values[name] = JSON.parse(stdout)[key]; };

// Shows that the marker has reached the place that is checked.
export const expectMarker = text => assert(text.includes(kMarkers[0]), 'the marker is missing where it belongs');

// Returns steps that must change no file, apart from those of running nodes.
export const readOnly = (...steps) => steps.map(step => ({ ...typeof step === 'string' ? { line: step } : step, isReadOnly: true }));

// Returns a step that leases the ports of `count` nodes, as the values `ports`, `sitePort`, `url` and `nativeUrl`.
export const leasePorts = count => async values => {
  const [p2p, rpc, web3, console] = [await freePorts(25_000, count), await freePorts(20_500, count), await freePorts(10_100, count), await freePorts(15_000, count)];
  values.ports = `--p2p-port ${p2p} --rpc-port ${rpc} --web3-port ${web3} --console-port ${console}`;
  values.sitePort = await freePorts(28_500, 20);
  values.url = `http://127.0.0.1:${web3}`;
  values.nativeUrl = `http://127.0.0.1:${rpc}`;
};
