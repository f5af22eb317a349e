// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the Rust template's demo, and its tests, which cover both suites.
import assert from 'node:assert/strict';
import { requireRustForWasm } from '../harness/rust.mjs';

export default async function ({ generate, runDocumented }) {
  await requireRustForWasm('accept kit');
  const project = await generate('rust');
  assert.match(await runDocumented('rust', 'start', project), /receipt 1:\n0x70997970c51812dc3a010c7d01b50e0d17dc79c8\s+70\n/i);
  const output = await runDocumented('rust', 'test', project);
  assert.equal(output.match(/test result: ok\. [1-9]/g).length, 3, output);
}
