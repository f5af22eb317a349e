#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Headers are Ethereum's, other people's tools accept the proofs, and an older group takes the tries by a vote.
//   --go 10000    also with go-ethereum: so many blocks, and ten times as many random ones
import { deepStrictEqual as same, rejects } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { accept, accounts, assert, ethers, kSinceStateTries, option, root, rpc, until } from './harness/chain.mjs';
import { Client } from './harness/load.mjs';
import { expectRefusal } from './harness/commands.mjs';
import { requirePackages } from './harness/npm.mjs';

const tools = join(root, 'tests/conformance/ethereum/web3');
requirePackages(tools);
const viem = createRequire(join(tools, 'package.json'))('viem');
const { foundry } = await import('../conformance/ethereum/web3/programs.mjs');
const { keccak256, encodeRlp, decodeRlp, toBeArray, toBeHex } = ethers;

// Keeps the parent's hash as BLOCKHASH gives it in slot 0, the number in slot 1, and logs once.
const keepsParent = '0x6001430340600055' + '43600155' + '600760286000a1';
const history = '0x0000f90827f1c53a10cb7a02335b175320002935';

async function deploy(url) {
  const wallet = accounts[5].connect(new ethers.JsonRpcProvider(url, 20200, { staticNetwork: true, cacheTimeout: -1 }));
  const { hash } = await wallet.sendTransaction({ data: keepsParent, gasLimit: 200_000 });
  let receipt;
  await until('a receipt', 30_000, async () => (receipt = await rpc(url, 'eth_getTransactionReceipt', hash)));
  return receipt;
}

const hashOf = b => keccak256(encodeRlp([b.parentHash, b.sha3Uncles, b.miner, b.stateRoot, b.transactionsRoot, b.receiptsRoot, b.logsBloom,
  ...[b.difficulty, b.number, b.gasLimit, b.gasUsed, b.timestamp].map(number => toBeArray(number)), b.extraData, b.mixHash, b.nonce, toBeArray(b.baseFeePerGas),
  b.withdrawalsRoot, toBeArray(b.blobGasUsed), toBeArray(b.excessBlobGas), b.parentBeaconBlockRoot, b.requestsHash]));

const mistyped = ({ transactionHash }) => toBeHex(BigInt(transactionHash) ^ 1n, 32);

async function checkHeaders(chain, receipt) {
  const url = chain.web3(1), number = Number(receipt.blockNumber), blocks = [];
  for (let at = 0; at <= number; ++at) blocks.push(await rpc(url, 'eth_getBlockByNumber', ethers.toQuantity(at), false));
  blocks.forEach((block, at) => same([hashOf(block), block.parentHash], [block.hash, blocks[at - 1]?.hash ?? ethers.ZeroHash]));
  const { hash, parentHash, stateRoot } = blocks[number];
  same([receipt.blockHash, receipt.logs[0].blockHash], [hash, hash]);
  same((await rpc(url, 'eth_getLogs', { blockHash: hash })).at(-1).blockHash, hash);
  same((await rpc(url, 'eth_getTransactionByHash', receipt.transactionHash)).blockHash, hash);
  for (const method of ['eth_getTransactionByHash', 'eth_getTransactionReceipt']) same(await rpc(url, method, mistyped(receipt)), null);
  await rejects(rpc(url, 'debug_traceTransaction', mistyped(receipt)), /not found/);
  same(await rpc(url, 'eth_getStorageAt', receipt.contractAddress, '0x0', 'latest'), parentHash);
  same(await rpc(url, 'eth_call', { to: history, data: toBeHex(number - 1, 32) }, 'latest'), parentHash);
  const native = await rpc(chain.native(1), 'getBlockByNumber', 'group0', '', number, true, true);
  assert(native.hash !== hash && native.stateRoot === stateRoot, 'the native port has its own hash, and the same root');
  for (const name of [hash, native.hash]) same((await rpc(url, 'eth_getBlockByHash', name, false)).hash, hash);
  return blocks[number];
}

// None of the three clients checks a proof itself: each must read it, and its nodes must lead from the root to the values.
function checkPath(top, nodes, value) {
  nodes.forEach((node, i) => assert(i === 0 ? keccak256(node) === top : decodeRlp(nodes[i - 1]).includes(keccak256(node)), `node ${i} follows`));
  same(decodeRlp(nodes.at(-1))[1], encodeRlp(value));
}
async function checkClients(url, address, block) {
  const cast = await foundry('cast', ['proof', address, '0', '1', '--block', String(Number(block.number)), '--rpc-url', url]);
  assert(cast.code === 0, cast.err);
  const storageKeys = [toBeHex(0, 32), toBeHex(1, 32)];
  for (const proof of [JSON.parse(cast.out),
    await viem.createPublicClient({ transport: viem.http(url) }).getProof({ address, storageKeys, blockNumber: BigInt(block.number) }),
    await new ethers.JsonRpcProvider(url, 20200, { staticNetwork: true }).send('eth_getProof', [address, storageKeys, block.hash])]) {
    checkPath(block.stateRoot, proof.accountProof, [toBeArray(proof.nonce), toBeArray(proof.balance), proof.storageHash, proof.codeHash]);
    same(proof.storageProof.map(slot => BigInt(slot.value)), [BigInt(block.parentHash), BigInt(block.number)]);
    for (const slot of proof.storageProof) checkPath(proof.storageHash, slot.proof, toBeArray(slot.value));
  }
}

// A node that answers each question with the same true proof.
async function checkOtherSubjects(chain, receipt) {
  const number = Number(receipt.blockNumber), address = receipt.contractAddress;
  const result = await rpc(chain.web3(0), 'hanse_getProof', { kind: 'account', address, slots: [toBeHex(1, 32)] }, receipt.blockNumber);
  const server = createServer(async (request, response) => {
    const { id, method, params } = await json(request);
    response.end(JSON.stringify({ jsonrpc: '2.0', id, result: method === 'hanse_getProof' ? result : await rpc(chain.web3(0), method, ...params) }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const make = (name, ...subject) => chain.jsonLater('proof', 'make', join(chain.dir, name), '--rpc', `http://127.0.0.1:${server.address().port}`, ...subject);
  try {
    const asked = ['--account', address, '--slot', '1'];
    for (const block of [String(number), receipt.blockHash, 'latest']) same((await make(`at-${block}`, ...asked, '--block', block)).block.number, number);
    for (const subject of [[], ['--account', address], ['--account', receipt.from, '--slot', '1'], ['--tx', receipt.transactionHash], [...asked, '--block', String(number - 1)]])
      await rejects(make('other', ...subject), /a proof that does not match the request/);
    assert(!existsSync(join(chain.dir, 'other')), 'no file is written');
  } finally { server.close(); }
}

function checkFile(chain, receipt) {
  const file = join(chain.dir, 'proof.json'), genesis = ['--genesis', join(chain.dir, 'node3/groups/group0/genesis')];
  const make = ['proof', 'make', file, '--receipt', receipt.transactionHash.toUpperCase(), '--rpc', chain.web3(2)];
  const facts = chain.json(...make);
  same([facts.block.ethereum_hash, facts.fact.from, facts.fact.logs[0].topics], [receipt.blockHash, receipt.from, receipt.logs[0].topics]);
  expectRefusal('exists', ...make);
  expectRefusal('add --group', 'proof', 'make', `${file}2`, '--rpc', chain.native(2));
  expectRefusal('no decided transaction', 'proof', 'make', `${file}2`, '--tx', mistyped(receipt), '--rpc', chain.web3(2));
  chain.stop();
  const text = readFileSync(file, 'utf8');
  for (const saved of [text, `\ufeff${text.replaceAll('\n', '\r\n')}`, Buffer.from(`\ufeff${text}`, 'utf16le')]) {
    writeFileSync(file, saved);
    same(chain.json('proof', 'check', file, ...genesis), facts);
  }
  assert(chain.run('proof', 'check', file, '--fingerprint', `0x${facts.fingerprint.toUpperCase()}`).includes('It succeeded'), 'it says so in words');
  expectRefusal('--genesis FILE or --fingerprint DIGITS is required', 'proof', 'check', file);
  expectRefusal('has fingerprint', 'proof', 'check', file, '--fingerprint', '0'.repeat(40));
  for (const [cause, saved] of [['truncated JSON', text.slice(0, -40)], ['duplicate JSON member', text.replace('"view"', '"view": 0, "view"')],
    ['nested too deeply', '['.repeat(1e6)], ['invalid signature from sealer', text.replace(/"view": \d+/, '"view": 77')]]) {
    writeFileSync(file, saved);
    expectRefusal(cause, 'proof', 'check', file, ...genesis);
  }
}

async function checkWithGo(chain, blocks) {
  const program = join(root, 'build/proofs/ethereum');
  execFileSync('go', ['build', '-o', program, '.'], { cwd: join(root, 'tests/proofs/ethereum'), stdio: 'inherit', env: { ...process.env, CGO_ENABLED: '0' } });
  const clients = [0, 1].map(i => new Client(chain.web3(i), accounts[6 + i]));
  await until(`${blocks} blocks`, 1_200_000, async () => Number(await rpc(chain.web3(0), 'eth_blockNumber')) >= blocks);
  await Promise.all(clients.map(client => client.stop()));
  chain.run('bench', 'erc20', '--rpc', chain.web3(0), '--txs', '3000');
  await deploy(chain.web3(0));
  execFileSync(program, ['chain', chain.web3(0)], { stdio: 'inherit' });
  execFileSync('bash', ['-o', 'pipefail', '-c', '"$0" "$1" | "$2" roots', join(root, 'build/release/hanse-random-blocks'), String(10 * blocks), program], { stdio: 'inherit' });
}

// The load that bench/tries.mjs measures with: a token's holders are paid again.
async function checkPaidAgain(chain, noToken) {
  const url = chain.web3(0), from = accounts[0].address, load = ['bench', 'erc20', '--rpc', url, '--txs', '32', '--receivers', '1'];
  const token = ethers.getCreateAddress({ from, nonce: await rpc(url, 'eth_getTransactionCount', from, 'latest') });
  chain.run(...load);
  chain.run(...load, '--token', token);
  const holder = ethers.zeroPadValue(ethers.dataSlice(ethers.id('receiver 0'), 0, 20), 32);
  same(BigInt(await rpc(url, 'eth_call', { to: token, data: ethers.concat(['0x70a08231', holder]) }, 'latest')), 64n);
  expectRefusal('is not a token', ...load, '--token', noToken);
}

await accept('proofs, a new group', {}, async chain => {
  chain.start();
  await deploy(chain.web3(0));
  const receipt = await deploy(chain.web3(0));
  await deploy(chain.web3(0));
  await chain.agree();
  await checkClients(chain.web3(2), receipt.contractAddress, await checkHeaders(chain, receipt));
  await checkOtherSubjects(chain, receipt);
  await checkPaidAgain(chain, receipt.contractAddress);
  if (option('go', 0) > 0) await checkWithGo(chain, option('go', 0));
  checkFile(chain, receipt);
});

await accept('proofs, a group that votes for them', { funded: false, withoutFeatures: kSinceStateTries }, async chain => {
  chain.start();
  const before = await deploy(chain.web3(0)), genesis = join(chain.dir, 'node0/groups/group0/genesis');
  const make = (name, ...subject) => ['proof', 'make', join(chain.dir, name), '--rpc', chain.web3(0), '--genesis', genesis, ...subject];
  expectRefusal('feature_state_trie', ...make('none', '--account', before.contractAddress));
  chain.run('proposal', 'new', chain.dir, 'setting', 'feature_state_trie', '1', '--accept', 'irreversible');
  chain.run('proposal', 'vote', chain.dir, '1', '--accept', 'irreversible');
  expectRefusal('will be built in the next block', ...make('none', '--account', before.contractAddress));
  const after = await deploy(chain.web3(0));
  for (const life of ['first', 'second']) {
    const { epoch, fact } = chain.json(...make(life, '--account', before.contractAddress, '--slot', '1'));
    same([epoch, BigInt(fact.slots[0].value)], [1, BigInt(before.blockNumber)]);
    await chain.agree();
    chain.pids().forEach(pid => process.kill(pid, 'SIGKILL'));
    await until('all have ended', 10_000, () => chain.pids().every(pid => !pid));
    chain.start();
    await deploy(chain.web3(0));
  }
  expectRefusal('has no transaction trie', ...make('old', '--tx', before.transactionHash));
  same(chain.json(...make('new', '--tx', after.transactionHash)).block.hash, after.blockHash);
});
