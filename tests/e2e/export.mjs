#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests `hanse export` against real servers. Each file export/NAME-stage.mjs is a stage: its default export receives a
// Context and runs scenarios.
//   --stages basics,faults   default: all but memory
//   --skip faults            leave these stages out
//   --sinks sqlite,kafka     default: sqlite, postgres, mariadb, kafka, parquet, csv and webhook
//   --mysql                  the sink mariadb runs MySQL's server instead
//   --kafka-scram            the sink kafka connects with TLS and SCRAM, through a newer librdkafka
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { Context, kSinkNames } from './export/context.mjs';
import { assert, hanse, option } from './harness/chain.mjs';
import { skip } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';

function selection(name, known) {
  const selected = option(name, known.join(',')).split(',');
  for (const value of selected) assert(known.includes(value), `--${name} ${value}: expected one of ${known.join(', ')}`);
  return selected;
}

function withoutKafkaUnderTsan(sinks) {
  const { stderr } = spawnSync(hanse, ['--version'], { encoding: 'utf8', env: { ...process.env, TSAN_OPTIONS: 'help=1' } });
  if (!sinks.includes('kafka') || !stderr.includes('ThreadSanitizer')) return sinks;
  skip('the Kafka sink', "TSan's runtime crashes in the C11 threads that librdkafka starts");
  return sinks.filter(name => name !== 'kafka');
}

const files = readdirSync(new URL('export', import.meta.url));
const known = files.flatMap(file => file.match(/^.+(?=-stage\.mjs$)/) ?? []).sort();
const stages = selectStages(known, known.filter(name => name !== 'memory'));
const context = new Context(withoutKafkaUnderTsan(selection('sinks', kSinkNames)));
try {
  for (const name of stages) {
    const stage = await import(`./export/${name}-stage.mjs`);
    await stage.default(context);
    await context.endStage();
  }
} finally {
  await context.close();
}
