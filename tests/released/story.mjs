// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gives a new chain of two groups, group0 standard and group1 sm, blocks of many kinds, each by a public port or command.
import { createHash, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ConfidentialFixture } from '../e2e/confidential/fixture.mjs';
import { liveWholeLife } from '../e2e/confidential/life.mjs';
import { accounts, assert, ethers, post, rpc, until } from '../e2e/harness/chain.mjs';
import { initCode as counterCode, tagged } from '../e2e/history/counter.mjs';
import { signNative } from '../e2e/history/native.mjs';
import { deployByCommand } from '../e2e/wasm/commands.mjs';
import { calldata, counters, initCode } from '../e2e/wasm/counters.mjs';
import { compiled } from '../conformance/ethereum/web3/contracts.mjs';

const { contracts } = compiled(['Probe.sol']), probe = new ethers.Interface(contracts.Probe.abi);
const { contracts: { Relay: relayed } } = compiled(['Relay.sol'], join(fileURLToPath(new URL('.', import.meta.url)), '../conformance/fisco/contracts')), relay = new ethers.Interface(relayed.abi);
const number = value => ethers.toBeHex(value, 32).slice(2);
export const builtIn = last => ethers.getAddress(ethers.toBeHex(last, 20));
export const probeOf = () => ethers.getCreateAddress({ from: accounts[0].address, nonce: 0 }).toLowerCase();
export const pathOf = counter => `/apps/${counter.kind}`;
// A call of a function, "name(types)". Built-in contracts of an sm group know theirs by another hash.
export const dataOf = (signature, args, hash = ethers.id) =>
  hash(signature).slice(0, 10) + ethers.AbiCoder.defaultAbiCoder().encode(ethers.FunctionFragment.from(`function ${signature}`).inputs, args).slice(2);
export const openTable = async (chain, name) => ethers.dataSlice(await rpc(chain.web3(0), 'eth_call', { to: builtIn(0x1002), data: dataOf('openTable(string)', [name]) }, 'latest'), 12);

// The transactions of one Ethereum account, one after the other.
class Sender {
  constructor(chain, wallet) { Object.assign(this, { chain, wallet, nonce: 0 }); }
  sign(fields) {
    const price = [0, 1].includes(fields.type) ? { gasPrice: 0 } : { maxFeePerGas: 0, maxPriorityFeePerGas: 0 };
    return this.wallet.signTransaction({ type: 2, chainId: 20200, nonce: this.nonce++, gasLimit: 3_000_000, ...price, ...fields });
  }
  async send(fields, succeeds = true) {
    const receipt = await rpc(this.chain.web3(0), 'eth_sendRawTransactionSync', await this.sign(fields), '0x7530');
    assert(receipt.status === (succeeds ? '0x1' : '0x0'), `not as expected: ${JSON.stringify(receipt)}`);
    return receipt;
  }
  // In one request, so that blocks get many of them. → receipts
  async sendTogether(all) {
    const raw = await Promise.all(all.map(fields => this.sign(fields))), url = this.chain.web3(0);
    await post(url, JSON.stringify(raw.map((each, id) => ({ jsonrpc: '2.0', id, method: 'eth_sendRawTransaction', params: [each] }))));
    const receipts = [];
    for (const each of raw) await until('a receipt', 10_000, async () => { receipts.push(await rpc(url, 'eth_getTransactionReceipt', ethers.keccak256(each))); return receipts.at(-1) ?? receipts.pop(); });
    return receipts;
  }
}

async function typedTransactions(chain, other) {
  const to = accounts[9].address, accessList = [{ address: probeOf(), storageKeys: [`0x${number(0)}`] }];
  for (const fields of [{ type: 0 }, { type: 1, accessList }, { type: 2, accessList }]) await other.send({ to, value: 10n ** 15n, ...fields });
  const delegate = accounts[8], authorizationList = [delegate.authorizeSync({ address: probeOf(), chainId: 20200, nonce: 0 })];
  await other.send({ type: 4, to: delegate.address, authorizationList, data: probe.encodeFunctionData('store', [1, 2, 'delegated']) });
  const receipts = await other.sendTogether(Array.from({ length: 60 }, (_, i) => ({ to, value: i })));
  assert(receipts.some(({ transactionIndex }) => Number(transactionIndex) > 32), 'no block is large: rows of a store hold sixteen transactions each');
}

async function contractsOf(sender) {
  const to = probeOf(), call = (name, ...args) => ({ to, data: probe.encodeFunctionData(name, args) });
  await sender.send({ data: contracts.Probe.bytecode + number(7), value: 5n });
  await sender.send(call('store', 1, 11, 'eleven'));
  await sender.send(call('storeMany', 2, 20));
  await sender.send({ to, value: 3n });
  for (const fails of [call('storeThenFail', 5), call('refuseWithReason'), { ...call('burn'), gasLimit: 60_000 }, { ...call('storeMany', 1, 90), gasLimit: 90_000 }])
    await sender.send(fails, false);
  await sender.send({ data: '0x60006000fd' }, false);                                          // a constructor that reverts
  for (let topics = 0; topics <= 4; topics++)                                                 // LOG0 to LOG4 of 32 bytes
    await sender.send({ data: `0x602a600052${'6007'.repeat(topics)}60206000a${topics}00` });
  await sender.send({ data: '0x33ff' });                                                       // SELFDESTRUCT at once
  const made = (await sender.send({ data: relayed.bytecode + relay.encodeDeploy([to, probe.encodeFunctionData('store', [3, 33, 'inner'])]).slice(2) })).contractAddress;
  const inner = probe.encodeFunctionData('store', [4, 44, 'relayed']);
  for (const how of ['call', 'callDelegated']) await sender.send({ to: made, data: relay.encodeFunctionData(how, [to, inner]) });
  await sender.send({ to: made, data: relay.encodeFunctionData('callThenFail', [to, inner]) }, false);
  await sender.send({ data: counterCode });
}

// Tables, folders, balances of DagTransfer and settings, as a contract or a wallet reaches them.
async function builtIns(chain, sender) {
  const call = (to, signature, ...args) => ({ to: typeof to === 'number' ? builtIn(to) : to, data: dataOf(signature, args) }), send = (...what) => sender.send(call(...what));
  await send(0x100e, 'mkdir(string)', '/apps/fleet');
  await send(0x1002, 'createTable(string,(uint8,string,string[]))', 'ships', [0, 'name', ['port', 'tons']]);
  const ships = await openTable(chain, 'ships');
  for (const name of ['adler', 'bunte kuh', 'lisa']) await send(ships, 'insert((string,string[]))', [name, ['lübeck', '200']]);
  await send(ships, 'update(string,(string,string)[])', 'lisa', [['tons', '240']]);
  await send(ships, 'remove(string)', 'adler');
  await sender.sendTogether(Array.from({ length: 40 }, (_, i) => call(ships, 'insert((string,string[]))', [`cog ${i}`, ['wismar', String(i)]])));   // more keys than a page has
  await send(0x1002, 'appendColumns(string,string[])', 'ships', ['master']);
  await send(0x100e, 'link(string,string,string,string)', 'probe', '1.0', probeOf(), '[]');
  await send(0x100c, 'userAdd(string,uint256)', 'ann', 100);
  await send(0x100c, 'userAdd(string,uint256)', 'bob', 1);
  await send(0x100c, 'userTransfer(string,string,uint256)', 'ann', 'bob', 30);
}

// Stylus and Liquid contracts with each outcome of a call, an invalid module, contracts at paths, and one in the sm group.
async function wasmContracts(chain, sender) {
  const inGroup = group => ['--rpc', chain.native(0), '--group', group];
  for (const counter of counters) {
    const { contractAddress: to } = await sender.send({ data: counter.deployment(300) });
    await sender.send({ to, data: calldata('add', 2) });
    for (const name of ['fail', 'spin']) await sender.send({ to, data: calldata(name), gasLimit: 100_000 }, false);
    deployByCommand(chain, counter, '300', '--path', pathOf(counter), ...inGroup('group0'));
    const addTwoInScale = ethers.concat([ethers.dataSlice(calldata('add', 2), 0, 4), '0x02000000']);
    const { encoded } = signNative(sender.wallet.signingKey, { blockLimit: 400, to: pathOf(counter), nonce: randomBytes(16).toString('hex'), input: addTwoInScale });
    const receipt = await rpc(chain.native(0), 'sendTransaction', 'group0', '', encoded, false);
    assert(receipt.status === 0, `a call to a path failed: ${JSON.stringify(receipt)}`);
  }
  const [stylus] = counters;
  await sender.send({ data: initCode(stylus.kind, stylus.module.subarray(0, -5)) }, false);
  deployByCommand(chain, stylus, '300', ...inGroup('group1'));
}

// By commands on the native port, so in either suite, whose hash is `hash`.
function native(chain, group, hash) {
  const where = ['--rpc', chain.native(0), '--group', group], from = ['--from', 'test2', ...where], probeFile = join(chain.dir, 'probe.json');
  const send = (to, signature, ...args) => chain.json('contract', 'send', to, '--data', dataOf(signature, args, to === made ? ethers.id : hash), ...from);
  writeFileSync(probeFile, JSON.stringify(contracts.Probe));
  const made = chain.json('contract', 'deploy', probeFile, '--constructor', '(uint256)', '7', ...from).contract;
  send(made, 'store(uint256,uint256,string)', 1, 11, 'elf');
  try { send(made, 'storeThenFail(uint256)', 5); } catch { /* it is in a block, with its failure */ }
  send(builtIn(0x1002), 'createKVTable(string,string,string)', 'cargo', 'good', 'amount');
  const opened = chain.json('contract', 'call', builtIn(0x1002), 'openTable(string)(address)', 'cargo', ...where).values[0];
  for (const amount of ['90', '70']) send(opened, 'set(string,string)', 'herring', amount);
  send(builtIn(0x1000), 'setValueByKey(string,string)', 'tx_count_limit', '900');
  const observer = randomBytes(64).toString('hex');
  send(builtIn(0x1003), 'addObserver(string)', observer);
  send(builtIn(0x1003), 'remove(string)', observer);
  chain.run('node', 'demote', chain.dir, 'node3', '--group', group);
  chain.run('node', 'promote', chain.dir, 'node3', '--group', group);
}

// Signed as clients of version 0 of the native form do.
const olderClient = (nonce, data) => ['sendTransaction', 'group0', '',
  signNative(new ethers.SigningKey(accounts[7].privateKey), { blockLimit: 400, to: probeOf(), nonce, input: data }).encoded, false];
const olderClients = [olderClient('one', probe.encodeFunctionData('store', [9, 99, 'v0'])), olderClient('two', probe.encodeFunctionData('refuseWithReason'))];
// They are refused for ever, and so is another one with their nonce.
export const replays = [...olderClients, olderClient('one', probe.encodeFunctionData('store', [9, 100, 'v0']))];

// Node 3 ends in the middle of its work: its store has a log to read, and votes on what it does not know to be decided. When its
// turn to lead comes, the others change the view, and remember that.
async function crash(chain, sender) {
  const pid = chain.pids()[3], transfers = [1, 2, 3, 4, 5, 6].map(value => ({ to: accounts[9].address, value })), last = transfers.map(fields => sender.send(fields));
  await last[2];
  process.kill(pid, 'SIGKILL');
  await Promise.all(last);
  for (const fields of transfers) await sender.send(fields);
  assert(await rpc(chain.native(0), 'getPbftView', 'group0', '') > 0, 'node 3 is gone, and the view is as it was');
}

export async function tell(chain) {
  const [first, second] = accounts.map(wallet => new Sender(chain, wallet));
  await contractsOf(first);
  await typedTransactions(chain, second);
  await builtIns(chain, second);
  await wasmContracts(chain, second);
  native(chain, 'group0', ethers.id);
  for (const question of olderClients) await rpc(chain.native(0), ...question);
  native(chain, 'group1', text => `0x${createHash('sm3').update(text).digest('hex')}`);
  await first.send({ to: probeOf(), data: probe.encodeFunctionData('store', [1, 12, tagged(1)]) });
  liveWholeLife(ConfidentialFixture.deploy(chain), join(chain.dir, 'node0/groups/group0/genesis'));
  first.nonce = Number(await rpc(chain.web3(0), 'eth_getTransactionCount', first.wallet.address, 'latest')); // It administers the token.
  await crash(chain, first);
}
