// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a release can store besides a plain chain. A deployment has the options of its chain, create(), which the release runs
// once, and check(), which every later build runs on a copy. The responses of the release are stored with it, in expected.json.
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chain, accounts, assert, freePorts, hanse, kSinceExecutionV2, post, rpc, setKey, until } from '../e2e/harness/chain.mjs';
import { initCode } from '../e2e/history/counter.mjs';
import { signNative } from '../e2e/history/native.mjs';
import { allReady } from '../e2e/harness/site/faults.mjs';
import { editFile } from '../e2e/harness/site/heavy.mjs';
import { Process } from '../e2e/operations/node.mjs';
import { ask, compare } from './answers.mjs';
import { checkAccess, checkExport, createPolicy, recordAccess, recordExport, useOwnerTokens } from './clients.mjs';
import { loseDisk, pack, sibling, startInStep } from './stored_chain.mjs';

const [sender] = accounts, kLogin = { name: 'alice', password: 'herring and salt' }, kArchivedBelow = 10;
const nodeDir = (chain, i) => join(chain.dir, `node${i}`);
const height = (chain, group, node = 0) => rpc(chain.native(node), 'getBlockNumber', group, '');
const encrypt = (chain, i, cipher) => chain.run('encryption', 'on', nodeDir(chain, i), '--password-file', sibling(chain, 'password'), '--cipher', cipher);

async function start(chain) {
  chain.start();
  await allReady(await chain.all(i => ({ console: chain.ports.console + i })));
}

// Deploys a contract in each of `count` blocks, and waits until all nodes have them.
async function addBlocks(chain, group, count) {
  for (let i = 0; i < count; i++) {
    const fields = { chain: await chain.chainId(group), group, blockLimit: await height(chain, group) + 50, nonce: randomUUID(), to: '', input: initCode };
    const request = { jsonrpc: '2.0', id: 1, method: 'sendTransaction', params: [group, '', signNative(sender.signingKey, fields).encoded, false] };
    const { text } = await post(chain.native(0), JSON.stringify(request), 60_000);
    assert(JSON.parse(text).result?.status === 0, `a deployment in ${group} failed: ${text}`);
  }
  await until(`all nodes are in sync in ${group}`, 60_000, async () => new Set(await chain.all(i => height(chain, group, i))).size === 1);
}

// Requests for the first blocks of a group, with their receipts and the code that they deployed.
async function ledgerRequests(chain, group) {
  const requests = [];
  for (let number = Math.min(30, await height(chain, group)); number > 0; number--) {
    requests.push(['getBlockHashByNumber', group, '', number]);
    for (const { hash } of (await rpc(chain.native(0), 'getBlockByNumber', group, '', number, false, false)).transactions) {
      const { contractAddress } = await rpc(chain.native(0), 'getTransactionReceipt', group, '', hash, false);
      requests.push(['getTransactionReceipt', group, '', hash, true], ...contractAddress ? [['getCode', group, '', contractAddress]] : []);
    }
  }
  return requests;
}

async function recordResponses(chain, requests) {
  const responses = await ask(chain, requests);
  responses.forEach((response, i) => assert(response && !response.error && !response.exit, `${requests[i]}: ${JSON.stringify(response)}`));
  writeFileSync(sibling(chain, 'expected.json'), JSON.stringify(requests.map((request, i) => [request, responses[i]])));
}

const kServiceNotReady = -32004;

async function checkResponses(chain, corrections) {
  const lines = JSON.parse(readFileSync(sibling(chain, 'expected.json')));
  assert(lines.length > 0, 'nothing was recorded');
  for (let node = 0; node < chain.count; node++) {
    let responses;
    // On a busy machine, a site's RPC service may lose its node for a moment.
    await until(`node${node} serves every request`, 60_000, async () => {
      responses = await ask(chain, lines.map(([request]) => request), node);
      return !responses.some(response => response?.error === kServiceNotReady);
    });
    const differences = compare(lines, responses, corrections);
    assert(differences.length === 0, `node${node} responds differently:\n${differences.join('\n')}`);
  }
}

// Fills the console's database, and returns the commands that read it back.
function fillConsole(chain, node) {
  const call = (...args) => chain.run('console', nodeDir(chain, node), ...args);
  execFileSync(hanse, ['console', nodeDir(chain, node), 'save-user', `name=${kLogin.name}`, 'role=admin', 'password=-'], { input: `${kLogin.password}\n`.repeat(2), stdio: 'pipe' });
  call('set-label', `address=${sender.address}`, 'label=Lübeck');
  call('save-source', 'name=Cargo.sol', 'text=contract Cargo {}');
  call('save-rule', 'name=busy', 'metric=hanse_pending_transactions', 'comparison=above', 'threshold=5000');
  return [['users'], ['labels'], ['source', 'name=Cargo.sol'], ['rules'], ['audit'], ['transactions', `address=${sender.address}`]]
    .map(args => ['hanse', 'console', `{dir}/node${node}`, ...args]);
}

// A governed, rotating group with state tries and an open proposal, and a Raft group. node1 is encrypted. node0 and node1 each
// have a console database, a backup and an archive.
const groups = {
  options: { nodes: 5, funded: false, consensus: 'rpbft', args: ['--epoch-blocks', '5', '--console', 'admin'] },
  async create(chain) {
    chain.run('group', 'new', chain.dir, 'trade', '--consensus', 'raft');
    await chain.all(i => editFile(join(nodeDir(chain, i), 'groups/trade/genesis'), setKey('block_limit', 100)));
    encrypt(chain, 1, 'aes-256-gcm');
    await start(chain);
    await addBlocks(chain, 'trade', 270);
    chain.run('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '900');
    chain.run('proposal', 'vote', chain.dir, '1');
    chain.run('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '800');
    for (const i of [0, 1]) chain.run('backup', nodeDir(chain, i), sibling(chain, `backup${i}`));
    await addBlocks(chain, 'group0', 15);
    await recordResponses(chain, [...fillConsole(chain, 0), ...fillConsole(chain, 1), ...await ledgerRequests(chain, 'group0'), ...await ledgerRequests(chain, 'trade'),
      ['getSealerList', 'group0', ''], ['eth_getProof', sender.address, [], 'latest'], ['hanse', 'proposal', 'list', '{dir}']]);
    chain.stop();
    for (const i of [0, 1]) chain.run('archive', 'make', nodeDir(chain, i), '--group', 'trade', '--to', sibling(chain, `archive${i}`), '--below', String(kArchivedBelow));
  },
  async check(chain, corrections) {
    for (const i of [0, 1]) {
      chain.run('archive', 'check', sibling(chain, `archive${i}`), '--genesis', join(nodeDir(chain, i), 'groups/trade/genesis'));
      chain.run('archive', 'restore', nodeDir(chain, i), '--group', 'trade', '--from', sibling(chain, `archive${i}`));
    }
    await start(chain);
    await checkResponses(chain, corrections);
    for (const i of [0, 1]) assert((await post(`${chain.console(i)}/api/v1/login`, JSON.stringify(kLogin), 30_000)).status === 200, 'the stored password is rejected');
    for (const i of [0, 1])
      await until('token balances are added to the stored index', 60_000, async () => chain.json('console', nodeDir(chain, i), 'tokens').last_block === await height(chain, 'group0', i));
    assert(chain.json('proposal', 'vote', chain.dir, '2').status === 'passed', 'the open proposal does not pass');
    for (const i of [0, 1]) {
      chain.run('chain', 'stop', nodeDir(chain, i));
      for (const group of ['group0', 'trade']) rmSync(join(nodeDir(chain, i), 'groups', group, 'data'), { recursive: true });
      chain.run('restore', sibling(chain, `backup${i}`), nodeDir(chain, i));
      await start(chain);
      await addBlocks(chain, 'trade', 2);
      await until(`node${i} votes again`, 120_000, async () => {
        await addBlocks(chain, 'group0', 5);
        return !(await (await fetch(`${chain.console(i)}/problems`)).text()).includes('votes_lost');
      });
    }
  },
};

// A Max site with executors, TiKV and a standby, and an encrypted Pro site whose standby led last, for a while alone. Every
// block needs both sites.
const sites = {
  options: { nodes: 1, room: 1, form: 'max', args: ['--rpcs', '1', '--gateways', '1'] },
  async create(chain) {
    const { etcd, tikv } = await chain.servers();
    writeFileSync(sibling(chain, 'servers.json'), JSON.stringify({ etcd: etcd.address, tikv: tikv.address }));
    await start(chain);
    chain.run('node', 'add', chain.dir, '--seal', '--form', 'pro', '--rpcs', '1', '--gateways', '1', '--etcd', etcd.address, '--site-port', String(await freePorts(28_500, 16)));
    chain.count++;
    chain.stop();
    encrypt(chain, 1, 'sm4-gcm');
    await start(chain);
    await addBlocks(chain, 'group0', 5);
    await allReady(chain.processes());
    chain.run('site', 'switch', nodeDir(chain, 1));
    await addBlocks(chain, 'group0', 5);
    await allReady(chain.processes());
    await new Process(nodeDir(chain, 1)).stop(); // When standby0 stops, it stores the batches that this process lacks.
    await addBlocks(chain, 'group0', 2);
    await recordResponses(chain, await ledgerRequests(chain, 'group0'));
    chain.stop();
    await Promise.all([etcd.kill(), tikv.kill()]);
  },
  async check(chain, corrections) {
    await start(chain);
    for (const switched of [[], [0, 1]]) {
      for (const i of switched) chain.run('site', 'switch', nodeDir(chain, i));
      await allReady(chain.processes());
      await checkResponses(chain, corrections);
      await addBlocks(chain, 'group0', 3);
    }
  },
};

function passProposal(chain, ...change) {
  const { id } = chain.json('proposal', 'new', chain.dir, ...change, '--accept', 'irreversible');
  assert(chain.json('proposal', 'vote', chain.dir, String(id), '--accept', 'irreversible').status === 'passed', `the proposal does not pass: ${change.join(' ')}`);
}

// Four nodes with an access policy, audit logs and an export. Their group moves from execution rules v1 to v2, and then depends
// on v2: governors without coins vote despite a gas price, they mint coins, and a sender cannot afford tx_gas_limit.
const access = {
  options: { funded: false, withoutFeatures: kSinceExecutionV2 },
  async create(chain) {
    createPolicy(chain);
    useOwnerTokens(chain);
    await startInStep(chain);
    await addBlocks(chain, 'group0', 1);
    passProposal(chain, 'setting', 'feature_execution_v2', '1');
    passProposal(chain, 'setting', 'tx_gas_price', '0x1');
    passProposal(chain, 'mint', sender.address, '100000000');
    await addBlocks(chain, 'group0', 1);
    await recordResponses(chain, [...await ledgerRequests(chain, 'group0'), ['getSystemConfigByKey', 'group0', '', 'feature_execution_v2'],
      ['hanse', 'proposal', 'list', '{dir}'], ['hanse', 'client', 'list', '{dir}'],
      ['hanse', 'balance', sender.address, '--rpc', '{web3}', '--rpc-token-file', '{dir}/../auditor.key']]);
    await recordAccess(chain);
    recordExport(chain);
    chain.stop();
  },
  async check(chain, corrections) {
    useOwnerTokens(chain);
    await startInStep(chain);
    await checkResponses(chain, corrections);
    await addBlocks(chain, 'group0', 1);
    await checkAccess(chain);
    checkExport(chain);
    chain.stop();
    loseDisk(chain, 1); // The node must execute the blocks of both versions again.
    await startInStep(chain);
  },
};

export const deployments = { groups, sites, access };

export async function recordDeployment({ options, create }, archive) {
  const chain = await Chain.make(options);
  try {
    writeFileSync(sibling(chain, 'password'), 'a password for tests\n');
    await create(chain);
    pack(chain, archive, readdirSync(sibling(chain, '.')).filter(name => name !== 'chain' && !name.endsWith('.log')));
  } finally { chain.end(); }
}
