// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks the Java template with a user's contracts: typed wrappers on an SM group, and the REST API on both suites.
import assert from "node:assert/strict";
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const fixture = (name) => fileURLToPath(new URL(`java/${name}`, import.meta.url));

export default async function ({ generate, run }) {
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
