// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the Fabric template's demo and tests.
import assert from 'node:assert/strict';

export default async function ({ generate, runDocumented }) {
  const project = await generate('fabric');
  assert.match(await runDocumented('fabric', 'start', project), /PO-1 is received/);
  const output = await runDocumented('fabric', 'test', project);
  assert.equal(output.match(/pass [1-9]/g).length, 2, output);
}
