// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the Gradle template's tests on both suites.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../harness/chain.mjs';
import { skip } from '../harness/runner.mjs';

export default async function ({ generate, run, runDocumented }) {
  const tools = join(root, 'build/tools/gradle/bin');
  if (!existsSync(tools)) return skip('the Gradle template', 'Gradle is not installed. Run: ./dev setup accept kit');
  process.env.PATH += `:${tools}`;
  const project = await generate('java-gradle');
  assert.match(await runDocumented('java-gradle', 'test', project), /CounterTest > .* PASSED/);
  assert.match(await run(project, 'hanse dev --sm --free-ports -q -- gradle --no-daemon test'), /CounterTest > .* PASSED/);
}
