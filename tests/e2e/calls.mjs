#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls, estimates, simulations, traces and fee suggestions on a chain with a gas price, permissions and a frozen
// account. Predictions are compared with what the transaction then does. `--form pro` and `--form max` run the same
// checks through RPC services and executors.
import { deepEqual, equal, match, ok, rejects } from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { accept, accounts, ethers, freePorts, hanse, rpc, until } from './harness/chain.mjs';

const [admin, user, frozen] = accounts;
const hex = ethers.toQuantity;
const word = value => ethers.toBeHex(value, 32);
const address = value => ethers.toBeHex(value, 20);
const calldata = (signature, ...values) => new ethers.Interface([`function ${signature}`]).encodeFunctionData(signature, values);
const creation = code => `0x60${ethers.toBeHex(code.length / 2).slice(2)}8060095f395ff3${code}`;

const kPrice = 10n ** 9n;
const kFees = { maxFeePerGas: hex(2n * kPrice), maxPriorityFeePerGas: hex(kPrice) };
const kCounter = '5f54600101805f555f5260205ff3'; // increments slot 0 and returns it
const kListedMethod = '0x12345678';

class Endpoint {
  constructor(url) {
    this.ask = (method, ...params) => rpc(url, method, ...params);
  }
  async submit(account, fields) {
    const nonce = Number(await this.ask('eth_getTransactionCount', account.address, 'pending'));
    const signed = await account.signTransaction({ chainId: 20200, nonce, gasLimit: 500_000, ...kFees, ...fields });
    return this.ask('eth_sendRawTransaction', signed);
  }
  async receipt(hash) {
    await until(`a receipt of ${hash}`, 60_000, () => this.ask('eth_getTransactionReceipt', hash));
    return this.ask('eth_getTransactionReceipt', hash);
  }
  async send(account, fields, status = '0x1') {
    const receipt = await this.receipt(await this.submit(account, fields));
    equal(receipt.status, status, receipt.failureReason);
    return receipt;
  }
  async deploy(code) {
    return (await this.send(admin, { data: creation(code) })).contractAddress;
  }
  simulate(...blockStateCalls) {
    return this.ask('eth_simulateV1', { blockStateCalls });
  }
}

async function setUp(chain) {
  const node = new Endpoint(chain.web3(0));
  chain.run('committee', 'new', chain.dir);
  await chain.agree();
  const counter = await node.deploy(kCounter);
  const caller = await node.deploy(`60205f5f5f5f73${counter.slice(2)}5af160205ff3`);
  const modest = ethers.Wallet.createRandom();
  await node.send(admin, { to: modest.address, value: 10n ** 15n });
  await node.send(admin, { to: address(0x1005), data: calldata('setMethodAuthType(address,bytes4,uint8)', counter, kListedMethod, 1) });
  for (const { account } of chain.json('proposal', 'governors', chain.dir).governors) {
    await node.send(admin, { to: account, value: 10n ** 18n });
  }
  for (const change of [['account', frozen.address, 'frozen'], ['setting', 'tx_gas_price', hex(kPrice)]]) {
    const { id, status } = chain.json('proposal', 'new', chain.dir, ...change);
    await chain.agree();
    if (status === 'open') chain.run('proposal', 'vote', chain.dir, String(id));
    await chain.agree();
  }
  return { chain, node, counter, caller, modest };
}

async function withProcess(args, port, use) {
  const child = spawn(hanse, args.map(String), { stdio: 'ignore' });
  const closed = once(child, 'close');
  try {
    const node = new Endpoint(`http://127.0.0.1:${port}`);
    await until(`hanse ${args[0]} responds`, 60_000, () => node.ask('eth_chainId'));
    await use(node);
  } finally {
    child.kill('SIGTERM');
    await closed;
  }
}

async function estimates({ node, counter, modest }) {
  for (const [reason, call] of [
    ['Call permission denied.', { from: user.address, to: counter, data: kListedMethod }],
    ['Account is frozen.', { from: frozen.address, to: counter }],
  ]) {
    const error = { code: 3, message: `execution reverted: ${reason}`, data: calldata('Error(string)', reason) };
    await rejects(node.ask('eth_estimateGas', { ...call, ...kFees }), error);
  }
  const call = { from: modest.address, to: counter };
  for (const method of ['eth_estimateGas', 'eth_call']) {
    equal(await node.ask(method, { ...call, ...kFees }), await node.ask(method, call));
    await rejects(node.ask(method, { ...call, value: hex(10n ** 18n) }), { message: /^insufficient funds/ });
  }
  await rejects(node.ask('eth_estimateGas', { ...call, gas: hex(22_000) }), { message: /^gas required exceeds allowance \(22000\)/ });
}

async function failures({ node, counter }) {
  const forbidden = { from: user.address, to: counter, data: kListedMethod };
  equal((await node.ask('eth_createAccessList', forbidden)).error, 'execution reverted');
  const receipt = await node.send(user, forbidden, '0x0');
  equal(receipt.revertReason, calldata('Error(string)', 'Call permission denied.'));
  match((await node.send(user, { to: counter, gasLimit: 22_000 }, '0x0')).failureReason, /out of gas/);
  for (const method of ['eth_createAccessList', 'debug_traceCall', 'eth_fillTransaction']) {
    await rejects(node.ask(method, { from: address(0xdead), to: counter, ...kFees }), { message: /insufficient funds/ });
  }
  await rejects(node.ask('eth_call', { to: counter, blobVersionedHashes: [word(1)] }), { message: /not supported/ });
}

async function fees({ node, counter, modest }) {
  // The range includes blocks from before the price, and the empty genesis block.
  const { reward } = await node.ask('eth_feeHistory', '0x80', 'latest', [0, 50]);
  deepEqual(new Set(reward.flat()), new Set([hex(kPrice)]));
  equal(await node.ask('eth_baseFee'), '0x0');
  for (const type of ['0x0', '0x1', '0x2']) {
    const { tx, raw } = await node.ask('eth_fillTransaction', { from: modest.address, to: counter, type });
    equal(tx.hash, ethers.keccak256(raw));
    const { chainId, to, gas, gasPrice, maxFeePerGas, maxPriorityFeePerGas } = tx;
    const fields = { chainId, to, gasLimit: gas, gasPrice, maxFeePerGas, maxPriorityFeePerGas };
    const receipt = await node.send(modest, { ...fields, type: Number(tx.type), nonce: Number(tx.nonce) });
    deepEqual([receipt.type, receipt.gasUsed, receipt.effectiveGasPrice], [type, gas, hex(kPrice)]);
  }
}

async function authorizations({ node, counter }) {
  const sign = (signer, fields) => signer.authorizeSync({ chainId: 20200, address: counter, nonce: 0, ...fields });
  const asJson = ({ chainId, nonce, signature: { yParity, r, s } }) =>
    ({ chainId: hex(chainId), address: counter, nonce: hex(nonce), yParity: hex(yParity), r, s });
  for (const [sender, signer, entries, output] of [
    [user, accounts[3], [{ nonce: 7 }, { chainId: 1 }], '0x'],
    [user, accounts[3], Array.from({ length: 17 }, (_, nonce) => ({ nonce })), word(1)],
    [accounts[4], accounts[4], [{ nonce: 0 }], '0x'], // the transaction itself uses nonce 0
    [accounts[5], accounts[5], [{ nonce: 1 }], word(1)],
  ]) {
    const authorizationList = entries.map(fields => sign(signer, fields));
    const call = { from: sender.address, to: signer.address, authorizationList: authorizationList.map(asJson) };
    equal(await node.ask('eth_call', call), output);
    const gasLimit = await node.ask('eth_estimateGas', call);
    const [{ calls: [simulated] }] = await node.simulate({ calls: [call] });
    const traced = await node.ask('debug_traceCall', call, 'latest', { tracer: 'callTracer' });
    const { gasUsed } = await node.send(sender, { to: call.to, gasLimit, authorizationList });
    deepEqual([simulated.gasUsed, traced.gasUsed, simulated.maxUsedGas], [gasUsed, gasUsed, gasLimit]);
  }
  const authorizationList = [{ address: counter, r: '0x0', s: '0x0' }];
  equal(await node.ask('eth_estimateGas', { to: user.address, authorizationList }), hex(46_000));
}

async function overrides({ node }) {
  const [identity, elsewhere] = [address(4), address(0x123456)];
  const stateOverrides = { [identity]: { movePrecompileToAddress: elsewhere, code: `0x${kCounter}` } };
  const calls = [elsewhere, identity].map(to => ({ to, input: '0x1234' }));
  const blockOverrides = { gasLimit: hex(1_500_000), feeRecipient: elsewhere };
  const [first, second] = await node.simulate({ stateOverrides, blockOverrides, calls }, { calls });
  deepEqual([...first.calls, ...second.calls].map(call => call.returnData), ['0x1234', word(1), '0x', '0x1234']);
  deepEqual([second.gasLimit, second.miner], Object.values(blockOverrides));
  equal((await node.ask('debug_traceCall', calls[0], 'latest', { stateOverrides })).returnValue, '0x1234');
  equal(await node.ask('eth_call', calls[1], 'latest', stateOverrides), word(1));
  await rejects(node.simulate({ stateOverrides: { [elsewhere]: { movePrecompileToAddress: identity } } }), { message: /not a precompile/ });
  await rejects(node.simulate({ stateOverrides: { ...stateOverrides, [elsewhere]: {} } }), { message: /already overridden/ });
  await rejects(node.simulate({ calls: [{ to: elsewhere, gas: '0x0' }] }), { code: -38013 });
}

async function blocks({ node, counter }) {
  const receipt = await node.send(user, { to: counter });
  const header = await node.ask('eth_getHeaderByHash', receipt.blockHash);
  equal((await node.ask('eth_getTransactionByHash', receipt.transactionHash)).blockTimestamp, header.timestamp);
  equal(ethers.keccak256(await node.ask('debug_getRawHeader', header.number)), header.hash);
  const [rawHeader, [transaction]] = ethers.decodeRlp(await node.ask('debug_getRawBlock', header.number));
  deepEqual([ethers.encodeRlp(rawHeader), transaction].map(ethers.keccak256), [header.hash, receipt.transactionHash]);
  const [rawReceipt] = await node.ask('debug_getRawReceipts', header.number);
  equal(ethers.keccak256(ethers.encodeRlp(['0x2080', rawReceipt])), header.receiptsRoot); // a trie of one leaf
  const { head, state, stateproofs } = await node.ask('eth_capabilities');
  deepEqual([head.hash, state.oldestBlock, state.deleteStrategy.retentionBlocks], [header.hash, '0x0', hex(10_001)]);
  ok(await node.ask('eth_getProof', counter, [], stateproofs.oldestBlock));
  const genesis = await node.ask('eth_getHeaderByNumber', 'earliest');
  const crc32 = gzipSync(ethers.getBytes(genesis.hash)).subarray(-8).readUInt32LE(); // from gzip's trailer
  const { current } = await node.ask('eth_config');
  deepEqual([Number(current.forkId), current.precompiles.P256VERIFY], [crc32, address(0x100)]);
}

async function storage({ node, counter }) {
  const { storageProof } = await node.ask('eth_getProof', counter, ['0x00', word(0)], 'latest');
  deepEqual(storageProof.map(slot => slot.key), ['0x0', word(0)]);
  const values = await node.ask('eth_getStorageValues', { [address(9)]: [word(0)], [counter]: [word(1), word(0)] });
  deepEqual(values, { [address(9)]: [word(0)], [counter]: [word(0), word(storageProof[0].value)] });
  await rejects(node.ask('eth_getStorageValues', { [counter]: Array(1025).fill(word(0)) }), { code: -38026 });
}

async function traces({ node, counter, caller }) {
  const types = ['trace', 'stateDiff', 'vmTrace'];
  const count = BigInt(await node.ask('eth_getStorageAt', counter, '0x0'));
  const predicted = await node.ask('trace_call', { from: user.address, to: caller, gas: hex(500_000), ...kFees }, types);
  const { transactionHash, blockNumber, from } = await node.send(user, { to: caller });
  const replay = await node.ask('trace_replayTransaction', transactionHash, types);
  deepEqual([predicted.trace, predicted.vmTrace, predicted.stateDiff[from]], [replay.trace, replay.vmTrace, replay.stateDiff[from]]);
  deepEqual(await node.ask('trace_replayBlockTransactions', blockNumber, types), [{ ...replay, transactionHash }]);
  const slot = { '*': { from: word(count), to: word(count + 1n) } };
  deepEqual(replay.stateDiff[counter], { balance: '=', code: '=', nonce: '=', storage: { [word(0)]: slot } });
  const { sub, ex } = replay.vmTrace.ops.find(op => op.sub);
  deepEqual([sub.code, ex.push, ex.mem], [`0x${kCounter}`, ['0x1'], { data: replay.output, off: 0 }]);
  deepEqual(sub.ops.flatMap(op => op.ex.store ?? []), [{ key: '0x0', val: hex(count + 1n) }]);
  const again = await node.ask('trace_rawTransaction', await node.ask('debug_getRawTransaction', transactionHash), []);
  deepEqual(again, { output: word(count + 2n), stateDiff: null, trace: [], vmTrace: null });

  const [, inner] = await node.ask('trace_transaction', transactionHash);
  const filter = fields => node.ask('trace_filter', { fromBlock: 'earliest', ...fields });
  deepEqual(await node.ask('trace_get', transactionHash, ['0x0']), inner);
  deepEqual(await filter({ fromAddress: [caller], toAddress: [counter] }), [inner]);
  deepEqual((await filter({ toAddress: [caller] })).map(call => call.type), ['create', 'call']);
  deepEqual(await filter({ after: 2, count: 3 }), (await filter({})).slice(2, 5));
  await rejects(filter({ toBlock: '0xffff' }), { code: -32602 });
}

// The chain must not commit blocks meanwhile. Returns the hash of the last transaction that it sent.
async function checkPendingState(node) {
  const sender = accounts[6];
  const to = ethers.getCreateAddress({ from: sender.address, nonce: 0 }).toLowerCase();
  equal(await node.ask('eth_getCode', to, 'pending'), '0x');
  await node.submit(sender, { data: creation(kCounter) });
  equal(await node.ask('eth_getCode', to, 'pending'), `0x${kCounter}`);
  await node.submit(sender, { to, value: 100, nonce: 3 }); // queued behind a gap
  const hash = await node.submit(sender, { to, value: 5 });
  equal(await node.ask('eth_getBalance', to, 'pending'), '0x5');
  equal(await node.ask('eth_getStorageAt', to, '0x0', 'pending'), word(1));
  deepEqual(await node.ask('eth_getStorageValues', { [to]: [word(0)] }, 'pending'), { [to]: [word(1)] });
  equal(await node.ask('eth_call', { to }, 'pending'), word(2));
  equal((await node.ask('debug_traceCall', { to }, 'pending')).returnValue, word(2));
  equal((await node.ask('eth_createAccessList', { to }, 'pending')).accessList.length, 1);
  const [{ calls: [simulated] }] = await node.ask('eth_simulateV1', { blockStateCalls: [{ calls: [{ to }] }] }, 'pending');
  equal(simulated.returnData, word(2));
  equal(await node.ask('eth_estimateGas', { to }, 'pending'), simulated.gasUsed);
  equal(await node.ask('eth_getCode', to, 'latest'), '0x');
  return hash;
}

async function pendingState({ chain, node }) {
  // Its services are paused too, so that a standby cannot take over.
  const others = [chain.pids()[1], ...chain.services(1).map(service => service.pid)].filter(Boolean);
  const signal = name => others.forEach(pid => process.kill(pid, name));
  signal('SIGSTOP');
  await node.receipt(await checkPendingState(node).finally(() => signal('SIGCONT')));
  // A payment is counted exactly once all the way from the pool to the ledger.
  const to = address(0xbeef);
  for (let total = 1; total <= 20; total++) {
    await node.submit(user, { to, value: 1 });
    do {
      equal(await node.ask('eth_getBalance', to, 'pending'), hex(total));
    } while ((await node.ask('eth_getBalance', to, 'latest')) !== hex(total));
  }
}

async function lightClient(context) {
  const port = await freePorts(19000, 1);
  const genesis = join(context.chain.dir, 'node0/groups/group0/genesis');
  await withProcess(['light', 'run', '--genesis', genesis, '--from', context.chain.web3(0), '--port', port], port, async node => {
    await estimates({ ...context, node });
    await storage({ ...context, node });
  });
}

// The pool holds more than one block, and the sender's first nonce arrives last. Automining must be off.
async function checkPendingBacklog(node) {
  await node.submit(admin, { to: address(0x1000), data: calldata('setValueByKey(string,string)', 'tx_count_limit', '2') });
  await node.ask('evm_mine');
  const to = address(0xbeef);
  for (const nonce of [1, 2, 0]) await node.submit(accounts[7], { to, nonce, value: 1 });
  const { transactions } = await node.ask('eth_getBlockByNumber', 'pending', true);
  deepEqual(transactions.map(transaction => transaction.nonce), ['0x0', '0x1']);
  equal(await node.ask('eth_getBalance', to, 'pending'), '0x2');
}

async function developmentNode() {
  const port = await freePorts(19000, 4);
  const ports = ['web3', 'rpc', 'p2p', 'console'].flatMap((name, i) => [`--${name}-port`, port + i]);
  await withProcess(['dev', '--no-open', ...ports], port, async node => {
    await node.send(admin, { to: address(0x1000), data: calldata('setValueByKey(string,string)', 'tx_gas_price', hex(kPrice)) });
    const receipt = await node.receipt(await node.ask('eth_sendTransaction', { from: user.address, to: admin.address }));
    deepEqual([receipt.status, receipt.effectiveGasPrice], ['0x1', hex(kPrice)]);
    await node.ask('evm_setAutomine', false);
    await checkPendingState(node);
    await checkPendingBacklog(node);
  });
}

await accept('calls', { nodes: 2, args: ['--fisco-permissions'] }, async chain => {
  chain.start();
  const context = await setUp(chain);
  const stages = [estimates, failures, fees, authorizations, overrides, blocks, storage, traces, lightClient, developmentNode, pendingState];
  const failed = [];
  for (const stage of stages) {
    await stage(context).catch(error => {
      console.log(`${stage.name}: ${error.stack}`);
      failed.push(stage.name);
    });
  }
  equal(failed.join(), '');
});
