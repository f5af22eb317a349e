// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests that run in parallel must not share ports, and no process may outlive its test.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePorts, freePortsAt, reservePort } from './ports.mjs';

const supervise = fileURLToPath(new URL('supervise', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'hanse-isolation-'));
process.on('exit', () => rmSync(directory, { recursive: true }));

// Prints the process ID of a daemon, which has its own session and whose parent has ended.
const kStartDaemon = '(setsid sleep 600 >/dev/null 2>&1 & echo "daemon $!")';

async function expectDaemonToEnd(output) {
  const stat = `/proc/${output.match(/daemon (\d+)/)[1]}/stat`;
  for (const deadline = Date.now() + 60_000; Date.now() < deadline; await setTimeout(20)) {
    try {
      if (readFileSync(stat, 'utf8').includes(') Z ')) return;
    } catch {
      return;
    }
  }
  assert.fail('the daemon is still running');
}

// Starts a process that evaluates `expression` with the functions of ports.mjs, and then keeps its leases.
async function startLeaseholder(context, expression) {
  const source = `import * as ports from '${new URL('ports.mjs', import.meta.url)}';
    console.log(JSON.stringify(await ${expression}));
    process.stdin.resume();`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', source], { stdio: ['pipe', 'pipe', 'inherit'] });
  context.after(() => child.kill());
  return { child, result: JSON.parse((await once(child.stdout, 'data'))[0]) };
}

test('concurrent processes get different ports', async context => {
  const lease = () => startLeaseholder(context, 'Promise.all(Array.from({ length: 20 }, () => ports.freePorts(6800, 17)))');
  const firsts = (await Promise.all([lease(), lease()])).flatMap(({ result }) => result);
  assert.equal(new Set(firsts.flatMap(first => [first, first + 16])).size, 80);
});

test('the search skips a block in which another program listens', async context => {
  const { child, result: first } = await startLeaseholder(context, 'ports.freePorts(6800, 1)');
  const server = createServer().listen(first + 15, '127.0.0.1').unref();
  await once(server, 'listening');
  child.kill();
  await once(child, 'exit');
  context.mock.method(Math, 'random', () => 0);
  assert.notEqual(await freePorts(first, 1), first);
});

test('a leased port can be reserved only after its holder has been killed', async context => {
  const { child, result: first } = await startLeaseholder(context, 'ports.freePortsAt(11008, [0, 2000])');
  const reserved = reservePort(first + 2003);
  assert.equal(await Promise.race([reserved, setTimeout(100, 'waiting')]), 'waiting');
  child.kill('SIGKILL');
  await reserved;
});

test('a request that cannot be met is rejected', async () => {
  await assert.rejects(freePortsAt(6800, [0, 30_000]), /no free ports/);
});

test('the supervisor kills a daemon and returns the status of the test', async () => {
  for (const [ending, status] of [['exit 0', 0], ['exit 77', 77], ['kill -KILL $$', 137]]) {
    const result = spawnSync(supervise, ['sh', '-c', `${kStartDaemon}; ${ending}`], { encoding: 'utf8' });
    assert.equal(result.status, status);
    await expectDaemonToEnd(result.stdout);
  }
});

test('an interrupted supervisor kills a daemon', async () => {
  const child = spawn(supervise, ['sh', '-c', `${kStartDaemon}; exec sleep 600`]);
  const [output] = await once(child.stdout, 'data');
  child.kill('SIGINT');
  assert.deepEqual(await once(child, 'exit'), [143, null]);
  await expectDaemonToEnd(String(output));
});

test('a timeout in CTest kills a daemon', async () => {
  writeFileSync(join(directory, 'CTestTestfile.cmake'), `add_test(hangs "${supervise}" sh -c [[${kStartDaemon}; exec sleep 600]])`);
  let output = '';
  // On an overloaded machine, the timeout may expire before the daemon starts.
  for (let seconds = 1; seconds < 100 && !/daemon \d/.test(output); seconds *= 2) {
    output = spawnSync('ctest', ['--output-on-failure', '--timeout', String(seconds)], { cwd: directory, encoding: 'utf8' }).stdout;
  }
  assert.match(output, /Timeout/);
  await expectDaemonToEnd(output);
});
