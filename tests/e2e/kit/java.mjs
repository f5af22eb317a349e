// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the Java template's tests on both suites, and then checks its wrappers and REST API with a user's contracts.
import assert from "node:assert/strict";
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const fixture = (name) => fileURLToPath(new URL(`java/${name}`, import.meta.url));

export default async function ({ generate, run, runDocumented }) {
  const sample = await generate("java");
  assert.match(await runDocumented("java", "test", sample), /Tests run: [1-9]\d*, Failures: 0, Errors: 0, Skipped: 0\n/);
  await run(sample, "hanse dev --sm --free-ports -q -- mvn -B -ntp test");

  const project = await generate("java", "--contracts", fixture("Shapes.sol"));
  await copyFile(fixture("ShapesTest.java"), join(project, "src/test/java/app/ShapesTest.java"));
  const env = { JAVA_TOOL_OPTIONS: "-XX:TieredStopAtLevel=1", SCENARIO: fixture("scenario.mjs") };

  const build = await run(project, "hanse dev --sm --free-ports -q -- mvn -B -ntp package 2>&1", env);
  assert.match(build, /the wrapper omits Shapes\.pair\(\)/);
  assert.match(build, /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0.*ShapesTest/);

  for (const suite of ["", "--sm"]) {
    await run(project, `hanse dev ${suite} --free-ports -q -- node "$SCENARIO" java -jar target/*.jar`, env);
  }
}
