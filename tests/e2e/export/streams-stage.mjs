// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the unit tests of the Kafka sink against a broker, and checks its TLS and how webhooks treat a receiver's responses.
//   --streams-test PATH   the test program; default: apps_export_streams_test beside hanse
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { accounts, assert, hanse, option, rpc, until } from '../harness/chain.mjs';
import { scenario, skip } from '../harness/runner.mjs';
import { createCredentials } from './sql-server.mjs';

async function testKafka(context) {
  const name = 'the Kafka sink passes its tests on a broker';
  const program = resolve(option('streams-test', join(dirname(hanse), 'apps_export_streams_test')));
  if (!existsSync(program)) {
    skip(name, `${program} is not built`);
    return;
  }
  await scenario(name, async () => {
    const kafka = await context.server('kafka');
    const env = { ...process.env, ...kafka.env, HANSE_TEST_KAFKA: kafka.brokers, HANSE_TEST_KAFKA_SASL: kafka.saslBrokers };
    const { stdout } = await promisify(execFile)(program, ['--gtest_filter=KafkaSinkTest.*'], { env }).catch(cause => {
      throw new Error(`exited with ${cause.code ?? cause.signal}: ${cause.stdout}${cause.stderr}`, { cause });
    });
    assert(/PASSED {2}\] [1-9]/.test(stdout) && !stdout.includes('SKIPPED'), stdout);
  });
}

async function testKafkaTls(context) {
  const { source } = await context.startDevChain();
  const target = await context.newExport('kafka', { source });
  const { certificate: ca } = await createCredentials(context.makeDirectory('another-ca'));
  for (const mistake of [{ ca }, { host: '127.0.0.1' }]) {
    target.configure({ sink: [target.server.tlsSink(target.id, 'PLAIN', mistake), 'timeout_s = 5'] });
    const { status, stderr } = await target.command('verify');
    assert(status !== 0 && stderr.includes('certificate verify failed'), `exited with ${status}: ${stderr}`);
  }
  target.configure({ sink: target.server.tlsSink(target.id, 'PLAIN') });
  await target.catchUp();
  assert((await target.rows('blocks')).length > 0, 'no block was exported');
}

async function testWebhook(context) {
  const { source } = await context.startDevChain();
  const target = await context.newExport('webhook', { source });
  target.server.statuses.push(500, 0, 410);
  const { status, stderr } = await target.command('run', '--to-block', 'latest');
  target.server.statuses.length = 0;
  assert(status !== 0 && stderr.includes('HTTP 410'), `exited with ${status}: ${stderr}`);
  await target.catchUp();
  const copies = (await target.rows('blocks')).filter(row => row.block_number === '0').length;
  assert(copies === 1, `the receiver stored block 0 ${copies} times`);
}

// The exporter has no monitoring address, so the status gets the failure from the state directory.
async function testFailingWebhook(context) {
  const { source, url } = await context.startDevChain();
  const target = await context.newExport('webhook', { source });
  await target.catchUp();
  const exporter = target.start();
  target.server.statuses.push(...Array(1000).fill(500));
  await rpc(url, 'eth_sendTransaction', { from: accounts[0].address, to: accounts[1].address });
  await until('the receiver fails', 30_000, () => exporter.stderr.includes('HTTP 500'));
  const { verdict, lag_blocks: lag, error } = await target.report('status');
  assert(verdict === 'failed' && lag === 1 && error.includes('HTTP 500'), `the verdict is ${verdict}, with a lag of ${lag}: ${error}`);
  target.server.statuses.length = 0;
  await until('the export catches up', 60_000, () => target.json('status'));
}

export default async function (context) {
  if (context.sinks.includes('kafka')) {
    await testKafka(context);
    await scenario("the Kafka sink checks a broker's CA and host name", () => testKafkaTls(context));
  }
  if (context.sinks.includes('webhook')) {
    await scenario('a webhook keeps its id across retries and stops at HTTP 410', () => testWebhook(context));
    await scenario('status does not pass while the receiver fails', () => testFailingWebhook(context));
  }
}
