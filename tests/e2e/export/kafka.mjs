// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs one Kafka broker in KRaft mode, and reads topics with kcat.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert, freePorts, root, until } from '../harness/chain.mjs';
import { parseAsText } from './json-rows.mjs';

const run = promisify(execFile);
const libraries = join(root, 'build/tools/kafka');
const java = [
  '-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData', '-cp', join(libraries, '*'),
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn', '-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info',
];

// A restarted broker must wait until its old session expires, so the session is short.
const brokerProperties = (directory, port) => `
process.roles=broker,controller
node.id=1
log.dirs=${join(directory, 'data')}
listeners=PLAINTEXT://127.0.0.1:${port},SASL_PLAINTEXT://127.0.0.1:${port + 1},CONTROLLER://127.0.0.1:${port + 2}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.sasl_plaintext.plain.sasl.jaas.config=\
  org.apache.kafka.common.security.plain.PlainLoginModule required user_hanse="test-password";
controller.listener.names=CONTROLLER
controller.quorum.voters=1@127.0.0.1:${port + 2}
broker.heartbeat.interval.ms=500
broker.session.timeout.ms=4000
num.network.threads=1
num.io.threads=2
log.cleaner.dedupe.buffer.size=4194304
log.index.size.max.bytes=65536
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.abort.timed.out.transaction.cleanup.interval.ms=500
`;

export async function start(directory) {
  assert(existsSync(libraries), 'Kafka is not installed; run ./dev setup test');
  mkdirSync(directory, { recursive: true });
  const port = await freePorts(19100, 3);
  const brokers = `127.0.0.1:${port}`;
  const config = join(directory, 'server.properties');
  writeFileSync(config, brokerProperties(directory, port));
  await run('java', [...java, 'kafka.tools.StorageTool', 'format', '-t', 'aGFuc2UtZXhwb3J0LWUyZQ', '-c', config,
    '--add-scram', 'SCRAM-SHA-512=[name=hanse,password=test-password]']);

  let broker;
  let exited;
  async function kill() {
    broker?.kill('SIGKILL');
    await exited;
  }

  async function restart() {
    await kill();
    broker = spawn('setpriv', ['--pdeathsig', 'KILL', 'java', ...java, 'kafka.Kafka', config],
      { stdio: ['ignore', 'ignore', 'pipe'] });
    exited = once(broker, 'close');
    let log = '';
    broker.stderr.on('data', text => { log += text; });
    await until('Kafka starts', 300_000, () => broker.exitCode !== null || log.includes('Kafka Server started'));
    assert(broker.exitCode === null, `Kafka exited: ${log}`);
  }

  // Returns the committed messages as [key, value]. A tombstone's value is empty.
  async function messages(topic) {
    const settings = ['isolation.level=read_committed', 'fetch.wait.max.ms=50'].flatMap(setting => ['-X', setting]);
    const { stdout } = await run('kcat', ['-C', '-b', brokers, '-t', topic, '-e', '-q', '-f', '%k\t%s\n', ...settings],
      { maxBuffer: Infinity, timeout: 300_000 });
    return stdout.split('\n').slice(0, -1).map(line => line.split('\t'));
  }

  // Applies a mirror's changes. Duplicates in other tables are kept, so that tests notice them.
  async function rows(id, table) {
    const [state, found] = await Promise.all([messages(`${id}.export-state`), messages(`${id}.${table}`)]);
    const { kind } = JSON.parse(state.find(([key]) => key === `table/${table}`)[1]);
    const current = kind === 'mirror' ? [...new Map(found.map(([key, value]) => [key, value]))] : found;
    return current.filter(([, value]) => value !== '').map(([, value]) => parseAsText(value));
  }

  await restart();
  const sink = async id => `type = kafka\nbrokers = ${brokers}\ntopic_prefix = ${id}`;
  return { name: 'kafka', brokers, saslBrokers: `127.0.0.1:${port + 1}`, sink, rows, kill, restart, stop: kill };
}
