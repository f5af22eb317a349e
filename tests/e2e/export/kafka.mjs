// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs one Kafka broker in KRaft mode, and reads topics with kcat.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert, freePorts, root, until } from '../harness/chain.mjs';
import { parseAsText } from './json-rows.mjs';
import { condaPrefix, createCredentials, sinkLines } from './sql-server.mjs';

const run = promisify(execFile);
const libraries = join(root, 'build/tools/kafka');
const java = [
  '-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData', '-cp', join(libraries, '*'),
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn', '-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info',
];

const logins = listener => `
listener.name.${listener}.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.${listener}.plain.sasl.jaas.config=\
  org.apache.kafka.common.security.plain.PlainLoginModule required user_hanse="test-password";`;

// A restarted broker must wait until its old session expires, so the session is short.
const brokerProperties = (directory, port) => `
process.roles=broker,controller
node.id=1
log.dirs=${join(directory, 'data')}
listeners=PLAINTEXT://127.0.0.1:${port},SASL_PLAINTEXT://127.0.0.1:${port + 1},CONTROLLER://127.0.0.1:${port + 2},SASL_SSL://localhost:${port + 3}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL
ssl.keystore.type=PEM
ssl.keystore.location=${join(directory, 'keystore.pem')}
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
${logins('sasl_plaintext')}
${logins('sasl_ssl')}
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
  assert(existsSync(libraries), 'Kafka is not installed; run ./dev setup test --all');
  const { certificate, key } = await createCredentials(directory);
  writeFileSync(join(directory, 'keystore.pem'), readFileSync(key, 'utf8') + readFileSync(certificate, 'utf8'));
  const port = await freePorts(19100, 4);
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

  function tlsSink(id, mechanism, { host = 'localhost', ca = certificate } = {}) {
    const file = join(directory, `${id}.properties`);
    writeFileSync(file, `sasl.mechanism=${mechanism}\nsasl.username=hanse\nsasl.password=test-password\n`, { mode: 0o600 });
    return sinkLines({ type: 'kafka', brokers: `${host}:${port + 3}`, topic_prefix: id, properties_file: file,
      'kafka.security.protocol': 'sasl_ssl', 'kafka.ssl.ca.location': ca, 'kafka.broker.address.family': 'v4' });
  }

  await restart();
  // Kafka 4 rejects SCRAM logins from Debian's librdkafka.
  const usesScram = process.argv.includes('--kafka-scram');
  const env = usesScram ? { LD_LIBRARY_PATH: join(condaPrefix(), 'lib') } : {};
  const sink = async id => usesScram ? tlsSink(id, 'SCRAM-SHA-512') : sinkLines({ type: 'kafka', brokers, topic_prefix: id });
  return { name: 'kafka', brokers, saslBrokers: `127.0.0.1:${port + 1}`, env, sink, tlsSink, rows, kill, restart, stop: kill };
}
