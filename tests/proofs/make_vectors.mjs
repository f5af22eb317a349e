#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Makes real chains and writes vectors.json, which every verifier of docs/reference/proof-format.md is tested with:
//   { "geneses": [canonical text, …],
//     "good": [{ "name", "genesis", "proof", "facts" }, …], "bad": [{ "name", "genesis", "proof" }, …] }
// "genesis" is the place of the trusted text in "geneses", "proof" a whole file, "facts" what `hanse proof check -o json` prints.
// Nothing is written unless that command accepts each good proof and refuses each bad one. `--verbose` prints its reasons.
// `--keep FILE` keeps what the chains gave, so that a later run plants faults without making them again.
import { spawnSync } from 'node:child_process';
import { createPrivateKey } from 'node:crypto';
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { accounts, assert, Chain, ethers, hanse, kSinceStateTries, option, until } from '../e2e/harness/chain.mjs';
import { keylessDeployment } from '../e2e/harness/keyless.mjs';
import { plantFaults } from './faults.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'hanse-vectors-')), file = join(scratch, 'proof.json');
const [payer, payee] = accounts, nobody = ethers.toBeHex(0xdead, 20);
const [kSystemConfig, kTableManager, kConsensus] = [0x1000, 0x1002, 0x1003].map(number => ethers.toBeHex(number, 20));
// The hashes of these two slots share their first nine nibbles, so their leaves are short enough to stand inside a branch.
const kShortLeaves = ['40364', '105566'];
// Stores 42 in slot 0, and 1 and 2 in those two. A call without input logs two events; one with input reverts.
const kRuntime = '36601a57' + '602a6000526001600260206000a2600080a000' + '0000005b600080fd';
const kInit = '602a600055' + '6001619dac55' + '600262019c5e55' + '601f601e600039601f6000f3' + kRuntime;

const kept = option('keep', join(scratch, 'kept.json'));
const { done, good, secrets } = existsSync(kept) ? JSON.parse(readFileSync(kept, 'utf8')) : { done: [], good: {}, secrets: {} };

// On a connection of its own: while a command blocks this program, it does not notice that a node closes an idle one.
async function batch(url, method, params) {
  const body = JSON.stringify(params.map((param, id) => ({ jsonrpc: '2.0', id, method, params: [param] })));
  const options = { method: 'POST', agent: false, headers: { 'content-type': 'application/json' } };
  const answers = await json(await new Promise((answer, fail) => request(url, options, answer).on('error', fail).end(body)));
  assert(answers.every(answer => !answer.error), JSON.stringify(answers));
  return answers.map(answer => answer.result);
}

// A running chain of its own, of which `body` takes the good proofs.
async function withGroup({ nodes = 1, room = 0, consensus = 'pbft', args = [], sm = false, withoutFeatures }, body) {
  if (done.includes(body.name)) return;
  const chain = await Chain.make({ nodes, room, consensus, withoutFeatures, funded: false, args: ['--open', ...args, ...(sm ? ['--sm'] : [])] });
  const groupFile = (i, name) => join(chain.dir, `node${i}/groups/group0`, name);
  const port = native => (native ? ['--rpc', chain.native(0), '--group', 'group0'] : ['--rpc', chain.web3(0)]);
  const keyring = ['--accounts', join(chain.dir, 'accounts')];
  try {
    for (let i = 0; i < nodes; i++) appendFileSync(groupFile(i, 'genesis'), `${payer.address.toLowerCase()} = ${10n ** 24n}\n`);
    chain.start();
    const from = ['--from', chain.json('account', 'new', ...keyring, ...(sm ? ['--sm'] : [])).address, ...keyring];
    let nonce = 0;
    await body({
      chain,
      keyring,
      prove(name, ...subject) {
        rmSync(file, { force: true });
        chain.run('proof', 'make', file, ...subject, ...port(sm));
        good[name] = JSON.parse(readFileSync(file, 'utf8'));
      },
      native: (verb, ...rest) => chain.json('contract', verb, ...rest, ...(verb === 'call' ? [] : from), ...port(true)),
      // Sent together, so that a block has several.
      async web3(...txs) {
        const signed = await Promise.all(txs.map(tx => payer.signTransaction({ type: 2, chainId: 20200, gasLimit: 500_000, nonce: nonce++, ...tx })));
        await batch(chain.web3(0), 'eth_sendRawTransaction', [...signed].reverse());
        const hashes = signed.map(raw => ethers.keccak256(raw));
        await until('all receipts', 120_000, async () => (await batch(chain.web3(0), 'eth_getTransactionReceipt', hashes)).every(Boolean));
        return hashes;
      },
      // Of the standard suite only. Returns the node's id.
      keepKey(i) {
        const { d } = createPrivateKey(readFileSync(groupFile(i, 'node.key'))).export({ format: 'jwk' });
        const key = new ethers.SigningKey(Buffer.from(d, 'base64url')), id = key.publicKey.slice(4);
        secrets[id] = key.privateKey;
        return id;
      },
    });
    done.push(body.name);
    writeFileSync(kept, JSON.stringify({ done, good, secrets }));
  } finally {
    chain.end();
  }
}

const slots = list => list.flatMap(slot => ['--slot', slot]);
const addressIn = answer => JSON.stringify(answer).match(/0x[0-9a-f]{40}\b/i)[0];

function deploy(group) {
  writeFileSync(join(scratch, 'init.hex'), kInit);
  const made = group.native('deploy', join(scratch, 'init.hex'));
  return { hash: made.transaction, address: made.contract };
}

function fillTables(group) {
  const open = name => addressIn(group.native('call', kTableManager, 'openTable(string)(address)', name));
  group.native('send', kTableManager, 'createKVTable(string,string,string)', 'prices', 'k', 'v');
  group.native('send', open('prices'), 'set(string,string)', 'tea', '<b>12 元</b>');
  group.native('send', kTableManager, 'createTable(string,(string,string[]))', 'cargo', '(id,[port,tons])');
  group.native('send', open('cargo'), 'insert((string,string[]))', '(c1,[Lübeck,40])');
}

async function claims(group) {
  const { prove, web3 } = group, contract = deploy(group), to = contract.address;
  group.keepKey(0);
  prove('native creation', '--tx', contract.hash);
  prove('native receipt', '--receipt', group.native('send', to, '--data', '0x').transaction);
  const [legacy, typed, logged, failed, listed, created] = await web3(
    { type: 0, to: payee.address, value: 10n ** 20n }, { to: payee.address, value: 7 }, { to }, { to, data: '0x01' },
    { type: 1, to: payee.address, accessList: [{ address: to, storageKeys: [ethers.ZeroHash] }] }, { data: '0x00' });
  prove('legacy transaction', '--tx', legacy);
  prove('type 2 transaction', '--tx', typed);
  prove('type 1 transaction', '--tx', listed);
  prove('Web3 creation', '--tx', created);
  prove('legacy receipt', '--receipt', legacy);
  prove('failed transaction', '--receipt', failed);
  prove('event', '--receipt', logged, '--event', '1');
  prove('earlier account', '--account', payer.address);
  await web3({ to: payee.address, value: 1 });
  fillTables(group);
  prove('block');
  prove('account', '--account', payer.address);
  prove('other account', '--account', payee.address);
  prove('absent account', '--account', nobody, '--slot', '0');
  prove('present and absent slot', '--account', to, ...slots(['0', '1']));
  prove('short leaves inside a branch', '--account', to, ...slots(kShortLeaves));
  prove('row of a key-value table', '--table', 'prices', '--key', 'tea');
  prove('row with fields', '--table', 'cargo', '--key', 'c1');
  prove('absent row', '--table', 'prices', '--key', 'salt');
}

async function rareTypes({ chain, prove, web3 }) {
  const delegation = await payee.authorize({ address: nobody, nonce: 0, chainId: 20200 });
  const [, delegating] = await web3({ to: keylessDeployment.sender, value: keylessDeployment.cost }, { type: 4, to: nobody, authorizationList: [delegation] });
  const [unbound] = await batch(chain.web3(0), 'eth_sendRawTransaction', [keylessDeployment.raw]);
  await until('its receipt', 120_000, async () => (await batch(chain.web3(0), 'eth_getTransactionReceipt', [unbound]))[0]);
  prove('legacy transaction without a chain id', '--tx', unbound);
  prove('type 4 receipt', '--receipt', delegating);
}

async function members(group) {
  const { chain, prove, web3 } = group, ids = [0, 1, 2, 3].map(group.keepKey), pay = () => web3({ to: payee.address, value: 1 });
  await pay();
  prove('four sealers');
  chain.run('node', 'add', chain.dir, '--seal', ...group.keyring);
  chain.count = 5;
  group.keepKey(4);
  await pay();
  prove('a sealer added');
  group.native('send', kConsensus, 'remove(string)', ids[3]);
  group.native('send', kConsensus, 'setWeight(string,uint256)', ids[0], '4');
  await pay();
  prove('a sealer added, one removed, a weight changed', '--account', payee.address);
}

async function exchange(group) {
  const ids = [0, 1].map(group.keepKey), pay = () => group.web3({ to: payee.address, value: 1 });
  await pay();
  group.prove('two sealers');
  group.native('send', kConsensus, 'setWeight(string,uint256)', ids[0], '3');
  await pay();
  group.prove('a weight changed');
  group.native('send', kConsensus, 'remove(string)', ids[1]);
  await pay();
  group.prove('a sealer removed');
}

async function raft(group) {
  [0, 1, 2].forEach(group.keepKey);
  group.native('send', kSystemConfig, 'setValueByKey(string,string)', 'tx_count_limit', '500');
  await group.web3({ to: payee.address, value: 1 });
  group.prove('Raft after a setting changed');
}

async function rotation(group) {
  await until('a rotation', 300_000, async () => {
    await group.web3({ to: payee.address, value: 1 });
    group.prove('rpbft after a rotation');
    return good['rpbft after a rotation'].epochs.length > 0;
  });
}

function smSuite(group) {
  const { address } = deploy(group);
  group.prove('sm event', '--receipt', group.native('send', address, '--data', '0x').transaction, '--event', '0');
  fillTables(group);
  group.prove('sm row', '--table', 'prices', '--key', 'tea');
  group.native('send', kSystemConfig, 'setValueByKey(string,string)', 'tx_count_limit', '500');
  group.native('send', address, '--data', '0x');
  group.prove('sm slots after a setting changed', '--account', address, ...slots(['0', '1']));
  group.prove('sm absent account', '--account', nobody);
}

async function lateTries(group) {
  group.keepKey(0);
  await group.web3({ to: payee.address, value: 5 });
  group.prove('block without tries');
  group.native('send', kSystemConfig, 'setValueByKey(string,string)', 'feature_state_trie', '1', '--accept', 'irreversible');
  await group.web3({ to: payee.address, value: 5 });
  group.prove('account after the tries were switched on', '--account', payee.address);
}

function check(genesis, proof) {
  writeFileSync(file, JSON.stringify(proof));
  writeFileSync(join(scratch, 'genesis'), genesis);
  return spawnSync(hanse, ['proof', 'check', file, '--genesis', join(scratch, 'genesis'), '-o', 'json'], { encoding: 'utf8' });
}

function write(vectors) {
  const geneses = [...new Set(vectors.map(vector => vector.genesis))], lines = { good: [], bad: [] };
  for (const { name, genesis, proof, holds } of vectors) {
    const { status, stdout, stderr } = check(genesis, proof);
    assert(status === (holds ? 0 : 1), `"${name}" ends with ${status}: ${stdout}${stderr}`);
    if (!holds && process.argv.includes('--verbose')) console.log(`${name}: ${stderr.trim()}`);
    lines[holds ? 'good' : 'bad'].push({ name, genesis: geneses.indexOf(genesis), proof, facts: holds ? JSON.parse(stdout) : undefined });
  }
  const list = items => `[\n${items.map(item => JSON.stringify(item)).join(',\n')}\n]`;
  const text = `{"geneses":${list(geneses)},\n"good":${list(lines.good)},\n"bad":${list(lines.bad)}}\n`;
  writeFileSync(new URL('vectors.json', import.meta.url), text);
  console.log(`${lines.good.length} good and ${lines.bad.length} bad proofs in ${text.length} bytes`);
}

try {
  await withGroup({}, claims);
  await withGroup({ sm: true }, smSuite);
  await withGroup({ withoutFeatures: kSinceStateTries }, lateTries);
  await withGroup({ nodes: 2 }, exchange);
  await withGroup({ nodes: 4, room: 1 }, members);
  await withGroup({ nodes: 3, consensus: 'raft' }, raft);
  await withGroup({ nodes: 3, consensus: 'rpbft', args: ['--epoch-sealers', '2', '--epoch-blocks', '3'] }, rotation);
  await withGroup({}, rareTypes);
  const made = Object.entries(good).map(([name, proof]) => ({ name, genesis: proof.genesis, proof, holds: true }));
  const keys = Object.fromEntries(Object.entries(secrets).map(([id, secret]) => [id, new ethers.SigningKey(secret)]));
  write([...made, ...plantFaults(good, keys)]);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
