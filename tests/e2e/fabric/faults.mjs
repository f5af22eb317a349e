// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four organisations while nodes are killed, the configuration changes, and the group in the same processes stops or floods.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, assert, hanse, option, until } from '../harness/chain.mjs';
import { Client } from '../harness/load.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { blockHash, commitHashOf } = await load('wire/blocks.mjs');
const { issue, revocationList } = await load('wire/certificates.mjs');
const { approve } = await load('wire/lifecycle.mjs');
const { collections, or } = await load('wire/policies.mjs');

const kWithinMs = 60_000, kAll = [0, 1, 2, 3], kOwn = '_implicit_org_Org2MSP';
const kDefinition = { collections: collections({ name: 'pair', members: or('Org1MSP.member', 'Org2MSP.member'), maximumPeerCount: 1 }) };

class Run {
  told = [];
  #serial = 0;
  constructor(chain, network) { Object.assign(this, { chain, network }); }

  // It is tried again, with a new key, while a node is away.
  write(i) {
    return until(`a valid transaction through peer ${i}`, kWithinMs, async () => {
      const key = `key${this.#serial++}`, { code } = await this.network.send(i, this.network.propose([['put', key, key]]));
      return code === 'VALID' && this.told.push(key);
    });
  }

  async kill(i) {
    const pid = this.chain.pids()[i];
    process.kill(pid, 'SIGKILL');
    await until(`node${i} is gone`, kWithinMs, () => this.chain.pids()[i] !== pid);
  }

  agree() {
    const { network } = this;
    return until('all peers have the same last block, commit hash and keys', kWithinMs, async () => {
      const last = await Promise.all(network.peers.map(async node => (await node.deliver(network.seek({ start: 'newest', stop: 'newest' })).first()).block));
      const values = await Promise.all(kAll.map(i => network.read(i, [['getMany', this.told]])));
      return new Set(last.map(block => Buffer.concat([blockHash(block), commitHashOf(block)]).toString('hex'))).size === 1
        && values.every(one => String(one) === String(this.told));
    });
  }
}

async function killsUnderLoad(run) {
  for (let round = 0; round < option('kills', 4); round++) {
    const victim = round % 4, others = kAll.filter(i => i !== victim), from = run.told.length;
    const load = Promise.all([...others, ...others].map(async i => { while (run.told.length < from + 40) await run.write(i); }));
    await until('the load has begun', kWithinMs, () => run.told.length >= from + 10);
    await run.kill(victim);
    await load;
    run.chain.start();
    await run.agree();
  }
  for (const i of kAll) await run.kill(i);
  run.chain.start();
  await run.agree();
  console.log(`kills: ${run.told.length} transactions that were told valid are at every peer`);
}

async function privateDataOfOneAway(run) {
  const { network } = run;
  await run.kill(1);
  await until('a private write', kWithinMs, async () => (await network.send(0, network.propose([['put', 'price', '17', 'pair']]))).code === 'VALID');
  run.chain.start();
  await until('the member that was away has the value', kWithinMs, async () => (await network.read(1, [['get', 'price', 'pair']]))[0] === '17');
  await run.agree();
  const [outside] = await network.read(3, [['get', 'price', 'pair']]);
  assert(outside.error?.includes('not available'), `a peer outside the collection answers ${JSON.stringify(outside)}`);
  console.log('private data: a member that was away fetches it, an outsider has none');
}

async function besideAGroup(run) {
  const { chain, network } = run, client = new Client(chain.web3(0), accounts[0]);
  await until('the group and the channel both commit', kWithinMs, async () => { await run.write(0); return client.receipts.length >= 20; });
  await client.stop();
  chain.run('group', 'stop', chain.dir, 'group0');
  for (const i of kAll) await run.write(i);
  chain.run('group', 'start', chain.dir, 'group0');

  const stuck = network.peers[0].process(network.propose([['sleep', 3000]])), resumed = new Client(chain.web3(0), accounts[0]);
  await until('the group commits while a chaincode hangs', kWithinMs, () => resumed.receipts.length >= 5);
  await Promise.all([resumed.stop(), stuck]);
  await chain.agree(kWithinMs);
  console.log('beside a group: each commits while the other works, waits or is stopped');
}

async function updates(run, descriptor) {
  const { chain, network } = run, update = (...args) => chain.jsonLater('channel', 'update', 'mychannel', '--dir', chain.dir, ...args);
  await update('--block-size', '1');
  const many = Array.from({ length: 8 }, (_, i) => network.propose([['put', `alone${i}`, '1']]));
  const blocks = await Promise.all(many.map(async one => (await network.send(0, one)).blockNumber));
  assert(new Set(blocks).size === many.length, `blocks of one transaction hold them as ${blocks}`);

  await update('--remove-consenter', descriptor.orderers[3].address);
  for (const i of kAll) await run.write(i);
  await update('--add-consenter', join(chain.dir, 'node3'));
  await run.agree();
  await run.kill(0);
  await run.write(3);
  chain.start();
  await run.agree();

  const [org] = network.orgs, signer = issue(org.ca), list = join(mkdtempSync(join(chain.dir, 'list')), 'crl.pem');
  const asks = () => network.peers[2].process(network.propose([], { signer })).then(({ response }) => response.status, error => error.message);
  assert(await asks() === 200, 'a new client is not served');
  writeFileSync(list, revocationList(org.ca, [signer]));
  await update('--revoke', `${org.mspId}=${list}`);
  await until('a revoked client is refused', kWithinMs, async () => /access denied/.test(await asks()));
  console.log('updates: the block size, a consenter out and in again and needed for the quorum, a revoked client');
}

async function onTheDisk(run) {
  const { chain, network } = run, own = network.orgs[1], node = join(chain.dir, 'node1'), password = join(chain.dir, 'password'), store = join(node, 'fabric/peer/mychannel');
  const filesWith = text => spawnSync('grep', ['-rlF', text, join(node, 'fabric')], { encoding: 'utf8' }).stdout;
  const reports = (...words) => until(`node1 reports only [${words}]`, kWithinMs, async () => {
    const { problems = [] } = await (await fetch(`${chain.console(1)}/problems`)).json();
    assert(problems.length === words.length && words.every(one => problems.some(({ text }) => text.includes(one))), JSON.stringify(problems));
    return true;
  });
  const states = () => chain.json('encryption', 'status', node).nodes[0].parts.filter(part => part.path.startsWith('fabric/')).map(part => part.state).join();
  await until('a value that only this peer has', kWithinMs, () => network.transact(network.propose([['put', 'own', '1', kOwn]], { signer: own.user }), [own]));
  await run.kill(1);
  assert(filesWith('Org1MSP'), 'a plain store shows nothing');
  writeFileSync(password, 'a password of some length', { mode: 0o600 });
  chain.run('encryption', 'on', node, '--password-file', password);
  assert(!filesWith('Org1MSP'), `still plain: ${filesWith('Org1MSP')}`);
  chain.start();
  await chain.jsonLater('encryption', 'rotate', node);
  assert(states() === 'encrypted,encrypted', `the stores are ${states()}`);
  await run.write(1);
  await run.agree();
  const backup = join(chain.dir, '../backup');
  await chain.jsonLater('backup', node, backup);
  assert(!spawnSync('grep', ['-rlF', 'Org1MSP', join(backup, 'fabric')], { encoding: 'utf8' }).stdout, 'the backup is plain');
  await chain.jsonLater('channel', 'snapshot', 'mychannel', '--dir', node);
  await run.kill(1);
  const archive = join(chain.dir, '../archive'), move = verb => chain.json('channel', verb, 'mychannel', archive, '--dir', node).blocks;
  const archived = move('archive');
  assert(archived > 0 && !spawnSync('grep', ['-rlF', 'Org1MSP', archive], { encoding: 'utf8' }).stdout, 'the archive is plain');
  assert(move('unarchive') === archived, 'the encrypted archive is not restored');
  rmSync(store, { recursive: true });
  assert(chain.json('restore', backup, node).channels.length === 1, 'the peer\'s store is not restored');
  chain.start();
  await run.agree();

  await run.kill(1);
  const files = readdirSync(store).map(name => join(store, name)), tables = files.filter(name => name.endsWith('.sst.enc'));
  assert(tables.length > 0, `no table among ${files}`);
  for (const table of tables) writeFileSync(table, readFileSync(table).fill(0, 200, 600));
  const { stdout } = spawnSync(hanse, ['doctor', node], { encoding: 'utf8' });
  assert(stdout.includes('fabric/peer/mychannel'), `the doctor says: ${stdout}`);
  rmSync(store, { recursive: true });
  chain.start();
  await chain.jsonLater('channel', 'join', join(chain.dir, 'mychannel.block'), '--dir', node);
  // Which package it approved was private to the organisation, and so to this peer.
  await reports("chaincode probe: the organisation's approval is missing", `at least 1 private value(s) missing from collection ${kOwn} of probe`);
  const definition = { name: 'probe', version: '1', sequence: 1, ...kDefinition };
  await until('it has caught up, and approves again', kWithinMs, () => approve(network, own, definition, network.probe.package.id));
  await run.agree();
  await network.transact(network.propose([['delete', 'own', kOwn]], { signer: own.user }), [own]);
  await reports();
  console.log('on the disk: encrypted, rotated, restored; a damaged store is found, and fetched again');
}

export const run = () => acceptChannel('fabric, faults', { nodes: 4, chainArgs: ['--group', 'group0', '--group', 'other'] }, (chain, descriptor) =>
  withProbe(descriptor, { definition: kDefinition, deadlineMs: 20_000 }, async network => {
    const state = new Run(chain, network);
    for (const step of [killsUnderLoad, privateDataOfOneAway, besideAGroup, updates, onTheDisk]) await step(state, descriptor);
  }));
