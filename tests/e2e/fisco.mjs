#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The unmodified SDK of FISCO BCOS against a chain of four, from Java and through its C API (tests/conformance/fisco). It has its default TLS
// settings and the certificates that `hanse chain new` wrote.
//   --java getters,tables     only these areas of tests/conformance/fisco/java/hanse/Main.java
//   --c events,messages       only these areas of tests/conformance/fisco/c/main.py
//   --tlcp                    with useSMCrypto = "true", against ports that take nothing but TLCP and, from this machine, plain HTTP
//   --sm                      group0 has the SM suite too, so that all areas run with SM2 and SM3
//   --sample                  those that take least; left out, with a line that says so, where there is no Java
import { build, runC, runJava } from '../conformance/fisco/sdk.mjs';
import { skipScript } from './harness/runner.mjs';
const { accept, assert, option, until } = await import('./harness/chain.mjs');

const sample = process.argv.includes('--sample');
const missing = build();
if (missing && sample) await skipScript(missing);
assert(!missing, missing);
const only = { java: option('java', ''), c: option('c', '') };
if (sample) {
  only.java = 'getters,transactions,refusals,events,config,tables,values,files,relays,sm,accounts';
  only.c = 'handshake,contracts,events,messages,notifications';
}
const wants = client => only[client] || !(only.java || only.c);
const first = process.argv.includes('--sm') ? 'group0:sm' : 'group0';
await accept('fisco', { args: ['--group', first, '--group', 'group1:sm'] }, async chain => {
  if (process.argv.includes('--tlcp')) for (let i = 0; i < chain.count; i++) chain.configure(i, 'rpc', 'protocols', 'tlcp');
  chain.start();
  await until('all are connected', 30_000, () => chain.status().every(node => node.peers === 3));
  const areas = client => (only[client] ? [only[client]] : []);
  const javaHolds = !wants('java') || (await runJava(chain, 'Main', areas('java')));
  const cHolds = !wants('c') || (await runC(chain, areas('c')));
  assert(javaHolds && cHolds, 'not all facts hold');
  await chain.agree();
});
