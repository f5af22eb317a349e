// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Node commands work from the deployment's directory: some run on the hosts, and `proposal` signs on this machine.
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, rpc, until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { start } from '../hosts.mjs';
import { scenariosOnChain } from '../operator.mjs';

const kPayee = `0x${'7'.repeat(40)}`;

const begin = (operator, ...args) => start([hanse, ...args], { cwd: operator.directory, env: operator.env });

// Runs `hanse ARGS` in the operator's directory, checks its exit status, and returns its output.
async function run(operator, expected, ...args) {
  const { status, stdout, stderr } = await begin(operator, ...args).done;
  if (process.argv.includes('--verbose')) console.log(`$ hanse ${args.join(' ')}\n${stderr}${stdout}`);
  assert.ok([expected].flat().includes(status), `hanse ${args.join(' ')} exited with ${status}:\n${stderr}${stdout}`);
  return { stdout, text: stderr + stdout };
}
const text = async (operator, expected, ...args) => (await run(operator, expected, ...args)).text;
const json = async (operator, expected, ...args) => JSON.parse((await run(operator, expected, ...args, '-o', 'json')).stdout);
const verdictsOf = ({ processes }) => processes.map(one => one.verdict);
const namesOf = ({ processes }) => processes.map(one => one.name);

async function readAllNodes(operator) {
  await until('doctor passes', 60_000, async () => (await json(operator, 0, 'doctor', '.')).verdict === 'passed');
  assert.match(await text(operator, 0, 'doctor', '.'), /^node1 on host1:\n {2}node1 [^]*^node4 on host4:$/m);
  const { processes } = await json(operator, 0, 'certificate', 'show', operator.directory);
  assert.equal(processes.length, 4);
  for (const { name, result } of processes) assert.ok(result.certificates.some(one => one.node.endsWith(name) && one.kind === 'node'), JSON.stringify(result));
  for (const command of ['chain status', 'committee show', 'encryption status', 'group list', 'revocation list', 'storage status', 'storage verify'])
    assert.deepEqual(verdictsOf(await json(operator, 0, ...command.split(' '), '.')), Array(4).fill('passed'), command);
  assert.deepEqual(namesOf(await json(operator, 0, 'doctor', './node2/')), ['node2']);
  assert.equal((await json(operator, 1, 'doctor', '--production', 'node2')).verdict, 'failed');
  assert.match(await text(operator, 1, 'doctor', 'node9'), /no process "node9"/);
  await run(operator, 2, 'doctor', '.', '--no-such-option');
  assert.match(await text(operator, 1, 'certificate', 'renew', '.'), /hanse deploy apply/);
}

async function backUp(operator, parent, user) {
  const [host] = operator.hosts;
  const directory = `${parent}/it's "$(touch pwned)" \`touch pwned\`; *\n-x`;
  assert.equal((await json(operator, 0, 'backup', '.', directory)).verdict, 'passed');
  assert.equal(await host.run(`stat -c %U ${parent}/it*/node1/backup.ini`).then(owner => owner.trim()), user);
  assert.equal(await host.run(`cd ${parent} && printf %s it*`).then(name => name.trim()), directory.slice(parent.length + 1));
  assert.equal(await host.run('find / -xdev -name pwned'), '');
  assert.equal((await json(operator, 1, 'backup', '.', directory)).verdict, 'failed');
  for (let i = 0; i < 2; i++) await run(operator, 0, 'backup', 'node1', `${parent}/kept/`, '--keep', '1');
  assert.equal((await host.run(`ls -d ${parent}/kept/hanse-* | wc -l`)).trim(), '1');
  assert.match(await text(operator, 1, 'backup', '.', 'monday'), /must be an absolute path/);
}

async function propose({ directory, hosts: [host] }, hosts) {
  const operator = { directory, env: hosts.recordSsh() };
  const url = await host.url(8545);
  const minted = await json(operator, 0, 'proposal', 'new', '.', 'mint', kPayee, '1000');
  assert.equal(minted.status, 'passed');
  await until('the coins exist', 30_000, async () => await rpc(url, 'eth_getBalance', kPayee, 'latest') === '0x3e8');
  assert.equal((await json(operator, 0, 'proposal', 'list', '.', '--group=group0')).proposals[0].id, minted.id);
  assert.equal((await json(operator, 0, 'proposal', 'show', '.', String(minted.id))).verdict, 'passed');
  assert.equal((await json(operator, 0, 'proposal', 'governors', '.')).governors.length, 1);
  assert.match(await text(operator, 0, 'proposal', 'protect', '.'), /has every feature/);
  assert.match(await text(operator, 1, 'proposal', 'list', '.', '--group', 'other'), /no node serves group other/);
  const traffic = Buffer.concat(hosts.recordings().map(recording => readFileSync(recording)));
  assert.ok(traffic.includes('sendTransaction'));
  for (const file of ['governor.pem', 'ca/ca.key'])
    assert.ok(!traffic.includes(readFileSync(join(operator.directory, file), 'utf8').split('\n')[2]), file);
}

// The command blocks on a named pipe, so it is still running when the operator leaves.
async function endWithTheOperator(operator) {
  const [host] = operator.hosts;
  await host.run('mkfifo -m 666 /var/tmp/pipe');
  const runs = async () => (await host.run('grep -la "rota[t]e" /proc/[0-9]*/cmdline 2>/dev/null || true')) !== '';
  await host.run('cd /var/lib/hanse/node1 && mv config.ini config.saved && ln -s /var/tmp/pipe config.ini');
  try {
    const command = begin(operator, 'encryption', 'rotate', 'node1');
    await until('the command runs on the host', 60_000, runs);
    command.child.kill('SIGINT');
    await command.done;
    await until('the command has ended on the host', 60_000, async () => !await runs());
  } finally {
    await host.run('cd /var/lib/hanse/node1 && mv config.saved config.ini');
  }
}

async function nameOneHostTwice(operator, hosts) {
  appendFileSync(hosts.sshConfig, `\nHost alias\n  HostName ${operator.hosts[0].address}\n`);
  operator.set('host again', { ssh: 'admin@alias', address: operator.hosts[0].address });
  for (const verb of ['plan', 'apply']) assert.match(await operator.text(1, verb), /again and host1 are two names for one machine/);
  operator.remove('host again');
}

async function reportMissingFacts(operator) {
  const id = async name => (await operator.json([0, 3], 'status')).processes.find(one => one.name === name).groups[0].node_id;
  const [third, fourth] = [await id('node3'), await id('node4')];
  await operator.hosts[3].powerOff();
  const shown = await json(operator, 1, 'certificate', 'show', '.');
  assert.deepEqual([shown.verdict, ...verdictsOf(shown)], ['incomplete', 'passed', 'passed', 'passed', 'incomplete']);
  assert.match(await text(operator, 1, 'certificate', 'show', '.'), /^INCOMPLETE: node4 on host4: /m);
  await run(operator, 0, 'certificate', 'show', 'node1');
  await until('the quorum check sees the outage', 60_000, async () => (await operator.json(3, 'status')).groups[0].available_sealers === 3);
  assert.match(await text(operator, 1, 'proposal', 'new', '.', 'remove-node', `0x${third}`), /--accept outage$/m);
  assert.equal((await json(operator, 0, 'proposal', 'new', '.', 'remove-node', `0x${fourth}`)).status, 'passed');

  await operator.hosts[2].run('systemctl stop hanse@node3');
  const stopped = await json(operator, 1, 'doctor', 'node3');
  assert.equal(stopped.verdict, stopped.processes[0].result.verdict);
  assert.match(stopped.unchecked.join('\n'), /^node3 on host3: .*not running/m);
  for (const host of operator.hosts.slice(0, 2)) await host.powerOff();
  assert.match(await text(operator, 1, 'proposal', 'list', '.'), /no node serves group group0/);
}

export default async function () {
  await scenariosOnChain('commands', {}, async (operator, hosts) => {
    await scenario('commands: they run on every node, or on a named one', () => readAllNodes(operator));
    await scenario('commands: backups are written on the hosts, and text stays text', () => backUp(operator, '/var/backups', 'hanse'));
    await scenario('commands: proposals are signed on this machine', () => propose(operator, hosts));
    await scenario('commands: a command ends when the operator leaves', () => endWithTheOperator(operator));
    await scenario('commands: two names for one host are reported', () => nameOneHostTwice(operator, hosts));
    await scenario('commands: an unreachable host is never success', () => reportMissingFacts(operator));
  });
  await scenariosOnChain('commands without sudo', { sudo: false, count: 1 }, operator =>
    scenario('commands: without sudo', () => backUp(operator, '/home/plain', 'plain')));
}
