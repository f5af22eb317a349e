// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ledger snapshots: scheduled under load, equal on all peers, and used to rejoin a channel and to archive blocks.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { expectProgress } from '../harness/terminal.mjs';
import { waitUntilReady } from './administration.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { approve } = await load('wire/lifecycle.mjs');
const { common, decode, encode, google, make, peer } = await load('wire/messages.mjs');
const { payloadOf } = await load('wire/network.mjs');
const { chaincodePolicy, collections, keyPolicy, or } = await load('wire/policies.mjs');

const kWithinMs = 60_000;
const kEither = or('Org1MSP.member', 'Org2MSP.member');
const kLifeBlocks = 40;
const kDefinition = {
  validationParameter: chaincodePolicy(kEither),
  collections: collections({ name: 'both', members: kEither }, { name: 'brief', members: kEither, blockToLive: kLifeBlocks },
    { name: 'first', members: or('Org1MSP.member') }),
};

const filesIn = directory => Object.fromEntries(readdirSync(directory).map(name => [name, readFileSync(join(directory, name))]));
const rejection = pattern => ({ stdout, stderr }) => assert.match(stdout + stderr, pattern) ?? true;

const joinArgs = one => ['join-snapshot', one.directory, '--snapshot-hash', one.snapshot_hash, '--commit-hash', one.commit_hash];

class SnapshotTest {
  constructor(chain, network) { Object.assign(this, { chain, network }); }

  node(i) { return join(this.chain.dir, `node${i}`); }
  command(i, ...args) { return this.chain.jsonLater('channel', ...args, '--dir', this.node(i)); }
  snapshot(i, ...args) { return this.command(i, 'snapshot', this.network.channel, ...args); }
  async query(i, ...args) { return payloadOf(await this.network.peers[i].process(this.network.proposal({ chaincode: 'qscc', args }))); }
  async height(i) { return decode(common.BlockchainInfo, await this.query(i, 'GetChainInfo', this.network.channel)).height; }
  async write(...operations) { assert.equal((await this.network.send(0, this.network.propose(operations))).code, 'VALID'); }

  async fill() {
    const policy = { hex: keyPolicy(kEither).toString('hex') };
    this.earlier = this.network.propose([['put', 'a', '1'], ['put', 'p', '2', 'both'], ['put', 'q', '3', 'first'], ['put', 'r', '4', 'brief']]);
    this.writtenAt = await this.network.transact(this.earlier, [this.network.orgs[0]]);
    await this.write(['setMetadata', 'p', 'VALIDATION_PARAMETER', policy, 'both'], ['setMetadata', 'a', 'VALIDATION_PARAMETER', policy]);
  }

  async checkRequests() {
    const { orgs: [org, other], channel } = this.network;
    assert.deepEqual((await this.snapshot(0, '--block', '1000')).pending, [1000]);
    await assert.rejects(this.snapshot(0, '--block', '1000'), rejection(/duplicate snapshot request for block number 1000/));
    await assert.rejects(this.snapshot(0, '--block', '1'), rejection(/cannot be less than the last committed block number/));
    const cancel = (signer, creator = signer.creator) => {
      const request = encode(peer.SnapshotRequest, { signatureHeader: make(common.SignatureHeader, { creator }), channelId: channel, blockNumber: 1000 });
      return org.peer.unary('/protos.Snapshot/Cancel', encode(peer.SignedSnapshotRequest, { request, signature: signer.sign(request) }), google.rpc.Status);
    };
    for (const signers of [[org.user], [other.admin], [org.user, org.admin.creator]]) await assert.rejects(cancel(...signers), /access denied/);
    await cancel(org.admin);
    await assert.rejects(this.snapshot(0, '--cancel', '1000'), rejection(/no snapshot request exists/));
  }

  // The second peer is stopped meanwhile, so it reaches the block while it commits several blocks at a time.
  async takeScheduled() {
    const block = await this.height(0) + 4;
    for (const i of [0, 1]) await this.snapshot(i, '--block', String(block));
    this.chain.run('chain', 'stop', this.node(1));
    while (await this.height(0) < block + 12) await Promise.all(['x', 'y', 'z'].map(key => this.write(['put', key, key])));
    this.chain.start();
    const taken = [];
    for (const i of [0, 1]) await until(`node${i} has written its snapshot`, kWithinMs, async () => (taken[i] = (await this.snapshot(i, '--list')).completed[0]));
    assert.equal(taken[0].block, block);
    assert.deepEqual(filesIn(taken[1].directory), filesIn(taken[0].directory));
    return taken[0];
  }

  async rejoin(snapshot) {
    const { channel } = this.network, joinWith = changes => this.command(1, ...joinArgs({ ...snapshot, ...changes })), { directory } = snapshot;
    await assert.rejects(joinWith(), rejection(/already exists/));
    await assert.rejects(this.command(1, 'leave', channel), rejection(/stop it first/));
    this.chain.run('chain', 'stop', this.node(1));
    rmSync((await this.command(1, 'leave', channel)).database, { recursive: true });
    this.chain.start();
    await assert.rejects(this.command(1, 'join-snapshot', directory), rejection(/pass --snapshot-hash/));
    for (const name of ['snapshot_hash', 'commit_hash']) await assert.rejects(joinWith({ [name]: '0'.repeat(64) }), rejection(/does not have the expected/));
    const damaged = join(this.chain.dir, 'damaged');
    cpSync(directory, damaged, { recursive: true });
    appendFileSync(join(damaged, 'txids.data'), 'x');
    await assert.rejects(joinWith({ directory: damaged }), rejection(/txids.data does not match/));
    await until('the node names the file', kWithinMs, async () => (await (await fetch(`${this.chain.console(1)}/problems`)).text()).includes('txids.data does not match'));
    assert.deepEqual(await joinWith(), { channel });
    await waitUntilReady(this.chain, 1);
  }

  async checkRejoined({ block }) {
    const { network } = this;
    await assert.rejects(this.query(1, 'GetBlockByNumber', network.channel, String(block)), new RegExp(`First available block = \\[${block + 1}]`));
    await assert.rejects(this.query(1, 'GetTransactionByID', network.channel, this.earlier.txId), /bootstrapped from a snapshot/);
    await assert.rejects(network.peers[1].process(this.earlier), /duplicate transaction found/);
    assert.equal((await network.peers[1].deliver(network.seek({ start: 'oldest', stop: 'newest' })).first()).status, common.Status.NOT_FOUND);
    // The organisation's approval is private, and it has no other peer that could supply it.
    await approve(network, network.orgs[1], { name: 'probe', version: '1', sequence: 1, ...kDefinition }, network.probe.package.id);
    const reads = [['get', 'a'], ['get', 'p', 'both'], ['get', 'r', 'brief']];
    await until('the peer has fetched its private data', kWithinMs, async () => assert.deepEqual(await network.read(1, reads), ['1', '2', '4']) ?? true);
    assert.notDeepEqual(await network.read(1, [['get', 'q', 'first']]), ['3']);
    while (await this.height(0) <= this.writtenAt + kLifeBlocks + 1) await this.write(['put', 'x', 'later']);
    await network.transact(network.propose([['put', 'a', '5'], ['get', 'p', 'both']]));
    assert.deepEqual(await network.read(1, reads), ['5', '2', '']);
  }

  async checkRestartedAndEqual() {
    process.kill(this.chain.pids()[1], 'SIGKILL');
    await until('the node is gone', kWithinMs, () => !this.chain.pids()[1]);
    this.chain.start();
    const [first, second] = await Promise.all([0, 1].map(async i => (await this.snapshot(i)).completed.at(-1)));
    assert.equal(first.block, await this.height(0) - 1);
    assert.deepEqual(filesIn(second.directory), filesIn(first.directory));
  }

  // Peer 0 has all blocks, and peer 1 has those after its snapshot, so its first block is `first`.
  async archiveAndRestore(i, first) {
    const { chain, network } = this, { channel } = network;
    const archive = join(chain.dir, `archive${i}`), last = (await this.snapshot(i, '--list')).completed.at(-1).block;
    const move = (verb, ...args) => this.command(i, verb, channel, archive, ...args);
    const blockAt = number => this.query(i, 'GetBlockByNumber', channel, String(number));
    const allBlocks = () => Promise.all(Array.from({ length: last - first + 1 }, (_, offset) => blockAt(first + offset)));
    const restart = async () => {
      chain.start();
      await until('the peer responds', kWithinMs, () => blockAt(last));
    };
    await restart();
    const reads = [['get', 'p', 'both'], ['history', 'a']];
    const [blocks, values] = [await allBlocks(), await network.read(i, reads)];
    await assert.rejects(move('archive'), rejection(/stop it first/));
    chain.run('chain', 'stop', this.node(i));
    await assert.rejects(move('archive', '--before', String(last + 1)), rejection(/only blocks before a snapshot/));
    assert.deepEqual(await move('archive', '--before', String(first + 2)), { blocks: 2, first_block: first + 2 });
    assert.deepEqual(await move('archive'), { blocks: last - first - 2, first_block: last });
    assert.equal((await move('archive')).blocks, 0);

    await restart();
    await assert.rejects(blockAt(last - 1), new RegExp(`First available block = \\[${last}]`));
    await assert.rejects(network.peers[i].process(this.earlier), /duplicate transaction found/);
    assert.deepEqual(await network.read(i, reads), values);
    await until('the channel commits', kWithinMs, () => network.transact(network.propose([['put', 'x', 'archived']])));

    chain.run('chain', 'stop', this.node(i));
    const file = join(archive, channel, `${first}-${first + 1}.blocks`), intact = readFileSync(file);
    writeFileSync(file, intact.with(-40, intact.at(-40) ^ 1));
    await assert.rejects(move('unarchive'), rejection(/is damaged or belongs to another ledger/));
    rmSync(file);
    await assert.rejects(move('unarchive'), rejection(new RegExp(`no file that ends with block ${first + 1}`)));
    writeFileSync(file, intact);
    assert.deepEqual(await move('unarchive'), { blocks: 2, first_block: first });
    await restart();
    assert.deepEqual(await allBlocks(), blocks);
  }

  async checkProgressBars() {
    const { chain, network: { channel } } = this, archive = join(chain.dir, 'shown-archive');
    const expectBar = (pattern, ...args) => expectProgress(pattern, 'channel', ...args, '--dir', this.node(1));
    await expectBar(/writing the snapshot/, 'snapshot', channel);
    const snapshot = (await this.snapshot(1, '--list')).completed.at(-1);
    chain.run('chain', 'stop', this.node(1));
    await expectBar(/archiving \[=+] 100%[^]*verifying \[=+] 100%/, 'archive', channel, archive);
    await expectBar(/restoring \S+ \[=+] 100%/, 'unarchive', channel, archive);
    await this.command(1, 'leave', channel);
    chain.start();
    await expectBar(/joining|verifying|importing/, ...joinArgs(snapshot));
  }
}

export const run = () => acceptChannel('fabric, snapshots', { orderers: 1, args: ['--batch-timeout', '1ms'] }, (chain, descriptor) =>
  withProbe(descriptor, { definition: kDefinition }, async network => {
    const test = new SnapshotTest(chain, network);
    await test.fill();
    await test.checkRequests();
    const snapshot = await test.takeScheduled();
    await test.rejoin(snapshot);
    await test.checkRejoined(snapshot);
    await test.checkRestartedAndEqual();
    await test.archiveAndRestore(1, snapshot.block + 1);
    await test.archiveAndRestore(0, 0);
    await test.checkProgressBars();
  }));
