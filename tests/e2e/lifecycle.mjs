#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Groups of mixed kinds and suites are created, joined, stopped, removed and recovered under load on four running nodes. The first
// group and its clients notice nothing, and threads, files, metrics and memory return. Then organisations found a group by proposal,
// and people make mistakes.
//   lifecycle.mjs [--groups 10] [--form pro] [--stages cycle,founders,mistakes,crashes,leftovers]
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync, readlinkSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { isSanitized, skip } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';
const { accept, accounts, assert, hanse, now, option, root, rpc, sleep, until } = await import('./harness/chain.mjs');
const { Client } = await import('./harness/load.mjs');

const Socket = createRequire(join(root, 'demo/package.json'))('ws');
const PATIENCE_MS = 60_000;
const run = promisify(execFile);
const eventually = (what, condition) => until(what, PATIENCE_MS, condition);
let chain;

const folder = i => join(chain.dir, `node${i}`);
const pidIn = dir => Number.parseInt(readFileSync(join(dir, 'node.pid'), 'utf8'));
const group = (...args) => chain.jsonLater('group', ...args);
const page = async (i, path) => (await fetch(chain.console(i) + path)).text();
const served = async i => (await rpc(chain.native(i), 'getGroupList')).groupList;
const deploy = (i, id) => chain.jsonLater('contract', 'deploy', join(chain.dir, 'contract.hex'), '--from', 'test0', '--rpc', chain.native(i), '--group', id);
const holds = (i, id, sent) => eventually(`node${i} has a transaction of ${id}`, () => rpc(chain.native(i), 'getTransactionReceipt', id, '', sent.transaction, false));
const wordsOf = error => `${error.stdout ?? ''}${error.stderr ?? error.message}`;

async function refused(words, attempt) {
  const said = await attempt.then(() => 'nothing', wordsOf);
  assert(words.test(said), `expected ${words}, and it said ${said}`);
}

// A session as the SDKs of FISCO BCOS hold it. `nodes`: by group, how many nodes each notification named.
async function sdkSession(i) {
  const socket = new Socket(chain.native(i).replace('http', 'ws')), session = { socket, nodes: {}, blocks: [] };
  socket.on('message', bytes => {
    const type = bytes.readUInt16BE(2), body = JSON.parse(bytes.subarray(10 + bytes.readUInt16BE(6)));
    if (type === 0x103) (session.nodes[body.groupID] ??= []).push(body.nodeList.length);
    if (type === 0x101 && body.group === 'group0') session.blocks.push(body.blockNumber);
  });
  await once(socket, 'open');
  socket.send(Buffer.concat([Buffer.from('0000010000000001310000', 'hex'), Buffer.from('{"maxVersion":2,"minVersion":0,"moduleID":2}')]));
  await once(socket, 'message');
  return session;
}

function resources(i) {
  const proc = `/proc/${pidIn(folder(i))}`;
  const threads = readdirSync(`${proc}/task`).map(task => readFileSync(`${proc}/task/${task}/comm`, 'utf8').trim());
  const target = fd => { try { return readlinkSync(`${proc}/fd/${fd}`); } catch { return 'closed meanwhile'; } };
  return {
    threads: threads.filter(name => /^(group|writer|execution|admission|incoming|sync|client jobs)$/.test(name)).length,
    files: readdirSync(`${proc}/fd`).filter(fd => /\/groups\/g\d/.test(target(fd))).length,
    mib: Math.round(readFileSync(`${proc}/status`, 'utf8').match(/RssAnon:\s+(\d+)/)[1] / 1024),
  };
}

async function cycle() {
  const ids = Array.from({ length: option('groups', 10) }, (_, n) => `g${n}`), sent = {};
  const peersLost = i => readFileSync(join(folder(i), 'log/node.log'), 'utf8').split('\n').filter(line => /group0/.test(line) && /disconnected/.test(line)).length;
  await eventually('the gateways have shared out their peers', async () => {
    const lost = String(await chain.all(peersLost));
    await sleep(2500);
    return lost === String(await chain.all(peersLost));
  });
  const session = await sdkSession(0), client = new Client(chain.web3(1), accounts[1], { value: 0n });
  await eventually('load on group0', () => client.receipts.length > 20);
  const before = resources(0), lost = String(await chain.all(peersLost)), pids = String(await chain.all(i => pidIn(folder(i))));
  const budgetIn = metrics => /^hanse_memory_budget_bytes (.+)$/m.exec(metrics)[1];
  const budget = budgetIn(await page(0, '/metrics'));
  let foundingMs = 0;
  for (const [n, id] of ids.entries()) {
    const suite = n % 2 ? ['--sm'] : [], { sealers, governors } = await group('key', folder(3), ...suite), began = now();
    const { genesis } = await group('new', chain.dir, id, ...suite, '--consensus', ['pbft', 'raft', 'rpbft'][n % 3], '--node', 'node0,node1,node2',
      '--sealer', sealers[0], '--governor', governors[0], '--set', `tx_count_limit=${500 + n}`);
    foundingMs = Math.max(foundingMs, now() - began);
    sent[id] = await deploy(0, id);
    await group('join', folder(3), genesis);
    await holds(3, id, sent[id]);
    assert((await rpc(chain.native(3), 'getSystemConfigByKey', id, '', 'tx_count_limit')).value === String(500 + n), `${id} lacks its setting`);
    await chain.jsonLater('bench', 'native', '--rpc', chain.native(0), '--group', id, '--txs', '2000');
  }
  const most = resources(0);
  for (const id of ids) {
    await group('stop', folder(3), id);
    const meanwhile = await deploy(1, id);
    await group('remove', chain.dir, id);
    await group('recover', chain.dir, id);
    await group('start', chain.dir, id);
    for (const one of [sent[id], meanwhile, await deploy(2, id)]) await holds(3, id, one);
    await group('remove', chain.dir, id);
  }
  await client.stop();
  await client.checkAt(chain.web3(1));

  await eventually('the session has heard of each start and stop', () => ids.every(id => /^1+01+0$/.test(session.nodes[id].join(''))));
  assert(session.socket.readyState === Socket.OPEN && session.blocks.every((number, at) => number === session.blocks[0] + at), 'the session has a gap');
  assert(lost === String(await chain.all(peersLost)), 'group0 lost a peer');
  assert(pids === String(await chain.all(i => pidIn(folder(i)))), 'a node started again');
  const metrics = await page(0, '/metrics'), after = resources(0);
  console.log(`${ids.length} groups, the slowest founded in ${Math.round(foundingMs)} ms; ${client.receipts.length} transfers of group0, the slowest in ${Math.round(client.longestReceiptMs)} ms`);
  console.table({ before, most, after });
  assert(!/group="g\d/.test(metrics) && budgetIn(metrics) === budget, 'the metrics show a removed group');
  assert(after.threads === before.threads && most.files > 0 && after.files === 0, 'threads or files stay');
  const group0Mib = [...metrics.matchAll(/^hanse_memory_bytes\{.*\} (.*)$/gm)].reduce((sum, line) => sum + line[1] / 2 ** 20, 0);
  if (isSanitized) skip('the memory of removed groups', 'a sanitizer keeps freed memory, and reports leaks itself');
  else assert(after.mib - before.mib - group0Mib < (most.mib - before.mib) / 2, `memory stays, beside ${group0Mib} MiB of group0`);
  session.socket.close();
}

// Each node's folder is an organisation with one vote.
async function founders() {
  const keys = await chain.all(i => group('key', folder(i)));
  const members = keys.flatMap(({ sealers, governors }) => ['--sealer', sealers[0], '--governor', governors[0]]);
  const attempts = [0, 1].map(i => group('new', folder(i), 'trade', ...members));
  const winner = await Promise.any(attempts.map((attempt, i) => attempt.then(made => ({ ...made, i })))), loser = 1 - winner.i;
  await refused(/group id trade is taken/, attempts[loser]);
  assert(chain.run('proposal', 'show', folder(2), String(winner.proposal)).includes('create group trade'), 'the proposal is not told in words');
  await chain.agree();
  assert(!(await group('join', folder(2), winner.genesis)).decided && !(await served(2)).includes('trade'), 'two of four have founded a group');
  const founderHears = words => eventually(`the founder hears ${words}`, () => words.test(chain.run('group', 'list', folder(winner.i))));
  await founderHears(/trade has not been joined: .* is awaiting votes/);
  const waiting = group('join', folder(2), winner.genesis, '--wait');
  waiting.catch(() => {});   // awaited below
  await sleep(1000);
  await group('join', folder(3), winner.genesis);
  assert((await waiting).decided && (await served(2)).includes('trade'), 'who waited for the votes does not run the group');
  await founderHears(/trade has not been joined: .* has passed\. Start it with `hanse group join/);
  for (const i of [3, 0, 1, 2]) assert((await group('join', folder(i), winner.genesis, '--web3')).decided, 'three of four have not');
  assert((await group('list', folder(winner.i))).proposed.length === 0, 'a group that runs is still called proposed');
  await holds(0, 'trade', await deploy(3, 'trade'));
  const chainId = async path => Number(await rpc(chain.web3(0) + path, 'eth_chainId'));
  assert(await chainId('/groups/trade') === winner.web3_chain_id && await chainId('') === 20200, 'the web3 port mixes the groups up');
  await refused(/web3_groups/, chainId('/groups/other'));

  await group('stop', folder(2), 'trade');
  await eventually('node2 is missed', async () => (await rpc(chain.native(3), 'getGroupPeers', 'trade')).length === 3);
  for (const verb of ['stop', 'leave', 'remove']) await refused(/would lose its quorum/, group(verb, folder(3), 'trade'));
  await group('start', folder(2), 'trade');
  await eventually('node2 is back', async () => (await rpc(chain.native(3), 'getGroupPeers', 'trade')).length === 4);
  const { proposals } = await group('leave', folder(3), 'trade');
  for (const i of [0, 1]) await eventually('a vote', () => chain.jsonLater('proposal', 'vote', folder(i), String(proposals[0]), '--group', 'trade'));
  await eventually('node3 is out', async () => (await rpc(chain.native(3), 'getSealerList', 'trade', '')).length === 3);
  assert((await group('leave', folder(3), 'trade')).groups[0].status === 'stopped', 'node3 still runs the group');
  await group('leave', chain.dir, 'trade', '--node', 'node0');
  await holds(1, 'trade', await deploy(2, 'trade'));
  await group('remove', chain.dir, 'trade');

  const givenUp = refused(/not approved.*withdrawn/, group('new', folder(0), 'salt', '--wait'));
  let open;
  await eventually('salt is proposed', async () => open = (await group('list', folder(0))).proposed.find(one => one.group === 'salt'));
  await chain.jsonLater('proposal', 'withdraw', folder(0), String(open.proposal));
  await givenUp;
}

async function mistakes() {
  for (const id of ['../up', 'two words', 'x'.repeat(65)]) await refused(/letters, digits/, group('new', chain.dir, id));
  await refused(/already has a group group0/, group('new', chain.dir, 'group0'));
  await refused(/could be replayed/, group('new', chain.dir, 'twin', '--web3-chain-id', '20200'));
  await refused(/has no group/, group('start', chain.dir, 'unknown'));
  await refused(/last running group/, group('stop', chain.dir, 'group0'));

  const { sealers } = await group('key', folder(1));
  const { genesis } = await group('new', chain.dir, 'odd', '--node', 'node0', '--sealer', sealers[0], '--open', '--consensus', 'raft');
  const text = readFileSync(genesis, 'utf8');
  writeFileSync(genesis, text.replace('= raft', '= paxos'));
  await refused(/paxos/, group('join', folder(1), genesis));
  writeFileSync(genesis, `\ufeff${text.replace('= raft', '= pbft').replaceAll('\n', '\r\n')}`);
  await chain.agree();
  await refused(/different genesis/, group('join', folder(1), genesis));
  await group('join', folder(1), genesis, '--no-proposal');
  for (const [i, words] of ['raft here, pbft there', 'pbft here, raft there'].entries())
    await eventually(`node${i} says how they differ`, async () => (await page(i, '/problems')).includes(words));
  await eventually('neither counts the other', async () => (await page(0, '/readyz')).includes('odd: no quorum') && (await page(1, '/readyz')).includes('odd: no quorum'));
  chain.run('chain', 'status', chain.dir, '--group', 'group0');
  await refused(/cannot commit transactions[^]*node0: no other member is connected/, run(hanse, ['chain', 'status', chain.dir, '--group', 'odd']));
  await refused(/cannot commit a membership change.*no quorum/, group('leave', folder(1), 'odd'));

  // The two decide nothing, so their clients wait.
  const waiting = [0, 1, 2].map(() => deploy(1, 'odd').catch(wordsOf));
  await eventually('three clients wait', async () => await rpc(chain.native(1), 'getPendingTxSize', 'odd', '') === 3);
  await group('remove', chain.dir, 'odd');
  for (const said of await Promise.all(waiting)) assert(/outcome is unknown: .*group odd.* may still be executed/.test(said), `a client heard ${said}`);
  await refused(/group recover/, group('start', chain.dir, 'odd'));
  await refused(/group recover/, group('join', folder(1), genesis));
  await refused(/different genesis.*delete/, group('join', folder(0), genesis));

  await refused(/odd is removed.*group recover/, group('usage', chain.dir, 'odd'));
  await group('recover', folder(0), 'odd');
  await refused(/odd is stopped.*group start/, group('usage', folder(0), 'odd'));
  await refused(/is not running group odd;.*if it is stopped.*group start/, group('usage', 'odd', '--rpc', chain.native(0)));
  assert(/odd is stopped.*group start/.test(await run(hanse, ['chain', 'status', folder(0), '--group', 'odd']).catch(wordsOf)), 'a stopped group is not called so');
  writeFileSync(join(folder(0), 'groups/odd/status'), 'stoped\n');
  const listed = await group('list', chain.dir).catch(error => ({ ...JSON.parse(error.stdout), code: error.code }));
  assert(listed.code === 1 && /node0\/groups\/odd\/status must contain/.test(listed.errors?.[0].text), `a mistyped status is not named: ${JSON.stringify(listed)}`);
  assert(listed.groups.filter(one => one.group === 'group0').length === 4, 'a mistyped status hides other groups');
  assert(String(listed.groups.filter(one => one.group === 'odd').map(one => one.status)) === 'unknown,removed', 'a mistyped status is guessed at');
  await group('list', chain.dir, '--node', 'node1');
  writeFileSync(join(folder(0), 'groups/odd/status'), 'stopped\n');
  renameSync(join(folder(0), 'groups/odd/node.key'), join(folder(0), 'groups/odd/node.key.away'));
  await refused(/remains stopped.*node\.key/, group('start', folder(0), 'odd'));
  await group('remove', folder(0), 'odd');
}

// The command and a node are killed at several points. The same command then ends the work, and a restart changes nothing.
async function crashes() {
  for (const [verb, afterMs] of [['new', 150], ['remove', 60], ['recover', 30], ['start', 300], ['stop', 450]]) {
    const command = spawn(hanse, ['group', verb, chain.dir, 'torn'], { stdio: 'ignore' }), ended = once(command, 'exit');
    await sleep(afterMs);
    command.kill('SIGKILL');
    process.kill(pidIn(folder(3)), 'SIGKILL');
    await ended;
    await eventually('node3 has ended', () => !chain.status()[3].running);   // a signal takes a moment
    await group(verb, chain.dir, 'torn');
    chain.start();
    const runs = verb === 'new' || verb === 'start';
    await chain.all(i => eventually(`node${i} follows ${verb}`, async () => (await served(i)).includes('torn') === runs));
    if (runs) await holds(3, 'torn', await deploy(0, 'torn'));
  }
  const { groups } = await chain.jsonLater('backup', folder(3), join(chain.dir, 'backup'));
  assert(String(groups.map(one => one.group)) === 'group0,torn', 'a backup has stopped groups and no removed ones');
  await group('start', chain.dir, 'torn');
  await group('stop', chain.dir, 'group0');
  for (const verb of ['stop', 'start']) await chain.jsonLater('chain', verb, chain.dir);
  assert(String(await served(0)) === 'torn', 'a restart has changed the groups');
  await refused(/group0 (was|is) stopped/, rpc(chain.web3(0), 'eth_chainId'));
  await group('start', chain.dir, 'group0');
  await holds(1, 'group0', await deploy(0, 'group0'));
}

// A node that was removed from the chain, and the line of a group whose folder was deleted.
async function leftovers() {
  await chain.jsonLater('node', 'remove', chain.dir, 'node3');
  const { groups } = await group('new', chain.dir, 'late');
  assert(String(groups.map(one => one.node)) === 'node0,node1,node2', 'a node that was removed founds a group');
  await group('remove', chain.dir, 'late');
  chain.run('chain', 'stop', folder(2));
  rmSync(join(folder(2), 'groups/late'), { recursive: true });
  for (const command of [['chain', 'start', folder(2)], ['doctor', folder(2)], ['group', 'list', folder(2)], ['group', 'new', folder(2), 'next']]) {
    const said = await run(hanse, command).then(done => done.stdout, wordsOf);
    assert(/late.*is missing[^]*from \[groups\]/.test(said), `${command.slice(0, 2)} said ${said}`);
  }
  const budgetMb = () => chain.report('group', 'list', folder(2)).groups[0].memory_budget_mb, before = budgetMb();
  await group('remove', folder(2), 'late');
  assert(budgetMb() === before, 'the budget was lowered twice for one group');
  await eventually('two of three sealers are no quorum', () => refused(/cannot commit transactions[^]*no quorum/, run(hanse, ['chain', 'status', chain.dir])).then(() => true));
  chain.run('chain', 'start', folder(2));
  await eventually('the restarted node is ready', () => run(hanse, ['chain', 'status', folder(2), '--group', 'group0']));
}

const stages = { cycle, founders, mistakes, crashes, leftovers };
const chosen = selectStages(Object.keys(stages)).map(name => stages[name]);
await accept('lifecycle', { funded: false }, async made => {
  chain = made;
  writeFileSync(join(chain.dir, 'contract.hex'), '0x6006600c60003960066000f3600035600055');
  chain.configure(2, 'limits', 'memory_budget_mb', 384);   // The other nodes have the default budget.
  chain.start();
  for (const stage of chosen) {
    await stage();
    console.log(`${stage.name}: done`);
  }
});
