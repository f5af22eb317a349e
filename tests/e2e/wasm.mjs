#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Stylus and Liquid contracts on four nodes, from the vote that enables them to a node that joins by snapshot.
// With `--form max`, they run on remote executors.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { accept, accounts, ethers, freePorts, hanse, kSinceExecutionV2, root, rpc, until } from './harness/chain.mjs';
import { requirePackages } from './harness/npm.mjs';
import { assertFails, checkCommands, checkFiles, deployByCommand } from './wasm/commands.mjs';
import { abi, calldata, compileWat, counters, initCode, invalidModules, word } from './wasm/counters.mjs';

const packages = join(root, 'tests/conformance/ethereum/web3');
requirePackages(packages);
const require = createRequire(join(packages, 'package.json'));
const { createWalletClient, http, publicActions } = require('viem');
const { privateKeyToAccount } = require('viem/accounts');

const kTimeoutMs = 60_000;
const kGas = 1_000_000n;
const kStatus = { ok: 0, outOfGas: 12, reverted: 16, denied: 18, frozen: 21, invalidModule: 32 };
const kPermissions = ethers.toBeHex(0x1005, 20);
const kInitialTotal = 300;
// Both counters log their total as four bytes, each in the byte order of its encoding.
const kLogOf302 = { stylus: '0x0000012e', liquid: '0x2e010000' };
const [owner, stranger] = accounts;

const genesisOf = chain => join(chain.dir, 'node0/groups/group0/genesis');
const totalAt = async (url, to, block = 'latest') => Number(await rpc(url, 'eth_call', { to, data: calldata('get') }, block));

function clientOf(chain, { privateKey } = owner) {
  // The commands block the event loop, so a kept connection could be closed unnoticed.
  const transport = http(chain.web3(0), { timeout: kTimeoutMs, fetchOptions: { headers: { connection: 'close' } } });
  return createWalletClient({ account: privateKeyToAccount(privateKey), transport }).extend(publicActions);
}

async function receiptOf(chain, hash) {
  let receipt;
  await until(`a receipt of ${hash}`, kTimeoutMs, async () => receipt = await rpc(chain.web3(0), 'eth_getTransactionReceipt', hash));
  return receipt;
}

/** Sends a transaction without estimating it, checks its FISCO BCOS status and returns its Ethereum receipt. */
async function send(chain, request, status = kStatus.ok, account = owner) {
  const hash = await clientOf(chain, account).sendTransaction({ gas: kGas, ...request });
  const receipt = await receiptOf(chain, hash);
  const native = await rpc(chain.native(0), 'getTransactionReceipt', 'group0', '', hash, false);
  assert.equal(native.status, status, `status ${native.status} instead of ${status}: ${native.message}`);
  return receipt;
}

async function decide(chain, ...change) {
  const { id } = await chain.jsonLater('proposal', 'new', chain.dir, ...change, '--accept', 'irreversible');
  assert.equal((await chain.jsonLater('proposal', 'vote', chain.dir, String(id), '--accept', 'irreversible')).status, 'passed');
  await chain.agree(kTimeoutMs);
}

async function enableByVote(chain) {
  await until('node0 has three peers', kTimeoutMs, async () => await rpc(chain.web3(0), 'net_peerCount') === '0x3');
  await decide(chain, 'setting', 'feature_execution_v2', '1');
  for (const counter of counters) {
    assertFails(() => deployByCommand(chain, counter, '1', '--rpc', chain.web3(0)), /setting feature_wasm 1/);
    const hash = await clientOf(chain).sendTransaction({ data: counter.deployment(1), gas: kGas });
    assert.equal((await receiptOf(chain, hash)).status, '0x0');
  }
  await decide(chain, 'setting', 'feature_wasm', '1');
}

/** Returns the counter with its address, the block of its deployment, and the receipt of `add(2)`. */
async function deployWithViem(chain, counter) {
  const client = clientOf(chain);
  const hash = await client.deployContract({ abi, bytecode: counter.bytecode, args: [kInitialTotal] });
  const { contractAddress: address, blockNumber: deployedIn } = await receiptOf(chain, hash);
  const add = { address, abi, functionName: 'add', args: [2] };
  const gas = await client.estimateContractGas(add);
  const added = await receiptOf(chain, await client.writeContract({ ...add, gas }));
  assert.equal(await client.readContract({ address, abi, functionName: 'get' }), 302);
  assert(Number(gas) < 1.1 * Number(added.gasUsed), `estimated ${gas} gas, used ${Number(added.gasUsed)}`);
  assert.deepEqual(added.logs.map(log => [log.address, log.data]), [[address, kLogOf302[counter.kind]]]);
  await assert.rejects(client.simulateContract({ address, abi, functionName: 'fail' }), counter.kind === 'liquid' ? /rejected/ : /reverted/);
  return { ...counter, address, deployedIn, added };
}

async function checkFailures(chain, counter) {
  async function consumesAllGas(request, status, reason) {
    const receipt = await send(chain, request, status);
    assert.equal(BigInt(receipt.gasUsed), request.gas ?? kGas);
    assert.match(receipt.failureReason, reason);
  }
  for (const { module, reason } of invalidModules(counter))
    await consumesAllGas({ data: initCode(counter.kind, module), gas: 290_000_000n }, kStatus.invalidModule, reason);
  const endlessConstructor = compileWat(counter.text.replace('(call $store', '(loop (br 0)) $&'));
  await consumesAllGas({ data: initCode(counter.kind, endlessConstructor) + word(1).slice(2) }, kStatus.outOfGas, /out of gas/i);
  await consumesAllGas({ to: counter.address, data: calldata('spin') }, kStatus.outOfGas, /out of gas/i);
  const reverted = await send(chain, { to: counter.address, data: calldata('fail') }, kStatus.reverted);
  assert(Number(reverted.gasUsed) < 100_000, 'a revert returns the unused gas');
}

async function checkPermissions(chain, { address, deployment }) {
  const administer = (signature, ...args) => chain.jsonLater('contract', 'send', kPermissions, signature, address, ...args,
    '--from', 'test0', '--rpc', chain.web3(0));
  const add = { to: address, data: calldata('add', 0) };
  const selector = add.data.slice(0, 10);
  await administer('setContractStatus(address,bool)', 'true');
  await send(chain, add, kStatus.frozen);
  await administer('setContractStatus(address,bool)', 'false');
  await administer('setMethodAuthType(address,bytes4,uint8)', selector, '2');
  await administer('closeMethodAuth(address,bytes4,address)', selector, stranger.address);
  await send(chain, add, kStatus.denied, stranger);
  await send(chain, add);
  await send(chain, { data: deployment(1) }, kStatus.denied, stranger);
}

async function checkProofs(chain, { kind, address, added }) {
  const file = join(chain.dir, `${kind}.proof`);
  const { fact } = chain.json('proof', 'make', file, '--receipt', added.transactionHash, '--rpc', chain.web3(0), '--genesis', genesisOf(chain));
  assert.equal(fact.logs[0].data, kLogOf302[kind]);
  const subject = kind === 'stylus' ? { kind: 'account', address, slots: [word(0)] }
    : { kind: 'row', table: 'liquid', row: ethers.concat([address, '0x00', Buffer.from('total')]) };
  writeFileSync(file, JSON.stringify(await rpc(chain.web3(0), 'hanse_getProof', subject, 'latest')));
  const stored = chain.json('proof', 'check', file, '--genesis', genesisOf(chain)).fact;
  assert.equal(BigInt((stored.slots?.[0] ?? stored).value), BigInt(kLogOf302[kind]));
}

/** Traces a call through an EVM contract that forwards its input to the counter. */
async function checkTrace(chain, { address }) {
  const forwarder = `365f5f375f5f365f5f73${address.slice(2)}5af1`; // CALLDATACOPY, then CALL; exactly 32 bytes
  const { contractAddress } = await send(chain, { data: `0x7f${forwarder}5f5260205ff3` });
  const data = calldata('add', 0);
  const { transactionHash, gasUsed } = await send(chain, { to: contractAddress, data });
  const trace = await rpc(chain.web3(0), 'debug_traceTransaction', transactionHash, { tracer: 'callTracer', tracerConfig: { withLog: true } });
  assert.equal(trace.gasUsed, gasUsed);
  assert.deepEqual(trace.calls.map(call => [call.to, call.input, call.output, call.logs?.length]), [[address, data, word(302), 1]]);
}

async function checkHistory(url, deployed) {
  for (const { address, deployedIn } of deployed) {
    assert.equal(await totalAt(url, address, deployedIn), kInitialTotal);
    assert.equal(await totalAt(url, address), 302);
  }
}

async function checkLightClient(chain, deployed) {
  const args = ['light', 'run', '--genesis', genesisOf(chain), '--from', chain.web3(0), '--port', '0', '-o', 'json'];
  const light = spawn(hanse, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    const [banner] = await once(light.stdout, 'data', { signal: AbortSignal.timeout(kTimeoutMs) });
    const { url } = JSON.parse(banner);
    await checkHistory(url, deployed);
    for (const { added } of deployed) assert.deepEqual(await rpc(url, 'eth_getTransactionReceipt', added.transactionHash), added);
  } finally {
    light.kill('SIGKILL');
  }
}

/** Sends conflicting transactions at the same time, and expects the same total on every node. */
async function addConcurrently(chain, deployed) {
  const senders = accounts.slice(2);
  for (const { address } of deployed) {
    const expected = await totalAt(chain.web3(0), address) + senders.length;
    await Promise.all(senders.map(sender => send(chain, { to: address, data: calldata('add', 1) }, kStatus.ok, sender)));
    await chain.agree(kTimeoutMs);
    await chain.all(async i => assert.equal(await totalAt(chain.web3(i), address), expected));
  }
}

async function assertServesLiquidClients(chain, index) {
  const { nodeList } = await rpc(`http://127.0.0.1:${chain.status()[index].wasm}`, 'getGroupInfo', 'group0');
  assert.equal(JSON.parse(nodeList[0].iniConfig).isWasm, true);
}

const wasmPort = ['--wasm-port', String(await freePorts(18400, 5))];

await accept('wasm, an existing group', { funded: false, room: 1, args: wasmPort, withoutFeatures: kSinceExecutionV2 }, async chain => {
  chain.start();
  await enableByVote(chain);
  await decide(chain, 'deployers', '2', 'and', 'deployer', stranger.address, '0');
  const deployed = [];
  for (const counter of counters) deployed.push(await deployWithViem(chain, counter));
  for (const check of [checkFailures, checkPermissions, checkProofs, checkTrace]) {
    for (const counter of deployed) {
      console.log(`${check.name}: ${counter.kind}`);
      await check(chain, counter);
    }
  }
  await checkLightClient(chain, deployed);
  await chain.agree(kTimeoutMs);

  await chain.jsonLater('chain', 'stop', chain.dir);
  await chain.jsonLater('chain', 'start', chain.dir);
  await checkHistory(chain.web3(1), deployed);
  await addConcurrently(chain, deployed);

  await chain.jsonLater('node', 'add', chain.dir, '--snapshot');
  chain.count = 5;
  await addConcurrently(chain, deployed);
  await assert.rejects(rpc(chain.web3(4), 'eth_getBlockByNumber', deployed[0].deployedIn, true), /not kept on this node/);
  await assertServesLiquidClients(chain, 4);
});

await accept('wasm, the command line', { nodes: 1, args: ['--group', 'group0', '--group', 'sm:sm', ...wasmPort] }, async chain => {
  checkFiles(chain);
  chain.start();
  await assertServesLiquidClients(chain, 0);
  await checkCommands(chain);
});
