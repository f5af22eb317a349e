// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the unit tests of apps/export/sql against PostgreSQL and MariaDB.
//   --sql-test PATH   the test program; default: apps_export_sql_test beside hanse
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { assert, hanse, option } from '../harness/chain.mjs';
import { scenario, skip } from '../harness/runner.mjs';
import { run } from './sql-server.mjs';

const kSuites = { postgres: 'PostgresqlServer', mariadb: 'MysqlServer' };

async function runTests(context, program, name) {
  const { config } = await context.newExport(name, {});
  const argv = [program, '--gtest_brief=1', `--gtest_filter=SqlDatabase.*:SqlServer.*:${kSuites[name]}.*`];
  const output = await run(argv, { ...process.env, HANSE_TEST_SINK: config }).catch(cause => {
    throw new Error(`exited with ${cause.code ?? cause.signal}: ${cause.stdout}${cause.stderr}`, { cause });
  });
  assert(/PASSED {2}\] [1-9]/.test(output) && !output.includes('SKIPPED'), output);
}

export default async function (context) {
  const program = resolve(option('sql-test', join(dirname(hanse), 'apps_export_sql_test')));
  if (!existsSync(program)) {
    skip('the SQL sinks on real servers', `${program} is not built`);
    return;
  }
  // The tests mostly wait for timeouts and the disk, so both servers run them at the same time.
  const names = context.sinks.filter(sink => sink in kSuites);
  const runs = names.map(name => runTests(context, program, name));
  await Promise.allSettled(runs);
  for (const [i, name] of names.entries()) await scenario(`the SQL sink passes its tests on ${name}`, () => runs[i]);
}
