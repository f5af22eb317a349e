#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Node CPU time per unit of gas for the slowest known WebAssembly contracts, and for slow EVM code in the same run.
// Fails if a WebAssembly case is more than three times as slow as the slowest EVM computation. Cold code, which is
// slower for both kinds of contract, is compared separately.
//   --gas 4000000: per transaction   --only TEXT: only the WebAssembly cases whose names contain TEXT
import { readFileSync, readdirSync } from 'node:fs';
import { Chain, accounts, assert, ethers, option, rpc, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { signNative } from '../tests/e2e/history/native.mjs';
import { assemble, randomBytes, times } from '../tests/e2e/wasm-engines/modules.mjs';
import { isSelected, table, total } from './figures.mjs';
import { NodeProcesses } from './node-processes.mjs';
import * as hosts from './wasm-gas/hosts.mjs';
import { endless, shapes } from './wasm-gas/modules.mjs';

const { concat, getBytes, toBeHex } = ethers;
const [kSuccess, kOutOfGas] = [0, 12];
const kRatioMax = 3;
const gas = option('gas', 4_000_000);
const chain = await Chain.make({ nodes: 1 });
const node = new NodeProcesses(chain, 1);
const rows = [];
let calls = 0;
let deployments = 0;
let gasUsed = 0;

function cpuNs() {
  const tasks = `/proc/${node.pids[0]}/task`;
  return total(readdirSync(tasks), task => parseInt(readFileSync(`${tasks}/${task}/schedstat`, 'utf8')));
}

const join = (...parts) => Buffer.concat(parts.map(part => getBytes(part)));

// A trap also consumes all gas, so the status is checked on the native port, which tells the two apart.
function record(receipt, status) {
  assert(receipt.status === status, `expected status ${status}, got ${receipt.status}: ${Buffer.from(receipt.output.slice(2), 'hex')}`);
  gasUsed += Number(receipt.gasUsed);
  return receipt;
}

async function send(to, data, status, gasLimit = 100_000_000) {
  const signed = await accounts[0].signTransaction({ type: 0, chainId: 20200, gasPrice: 0, nonce: calls++, to, data, gasLimit });
  const hash = await rpc(chain.web3(0), 'eth_sendRawTransaction', signed);
  let pauseMs = 2;
  await until('the transaction has a receipt', 120_000, async () => {
    pauseMs *= 2;
    await sleep(pauseMs);
    return rpc(chain.web3(0), 'eth_getTransactionReceipt', hash);
  });
  return record(await rpc(chain.native(0), 'getTransactionReceipt', 'group0', '', hash, false), status);
}

// Uses a native transaction, which may store larger EVM contracts.
async function create(initCode) {
  const fields = { blockLimit: calls + deployments + 100, nonce: `${deployments++}`, to: '', input: `0x${initCode.toString('hex')}` };
  const receipt = await rpc(chain.native(0), 'sendTransaction', 'group0', '', signNative(accounts[1].signingKey, fields).encoded, false);
  return ethers.getAddress(record(receipt, kSuccess).contractAddress);
}

// Adds a custom section that gives every deployment its own code hash, so that its first call misses the cache.
function deploy(module, abi = []) {
  const sized = bytes => join(toBeHex(bytes.length, 4), bytes);
  return create(join('0xef5700', sized(join(module, '0x000500', toBeHex(deployments, 4))), sized(Buffer.from(JSON.stringify(abi)))));
}

async function measure(name, action) {
  const before = { cpu: cpuNs(), gas: gasUsed };
  const result = await action();
  const nsPerGas = (cpuNs() - before.cpu) / (gasUsed - before.gas);
  rows.push({ name, nsPerGas });
  console.error(`${name}: ${nsPerGas.toFixed(0)} ns/gas`);
  return result;
}

const burn = (name, to, data = '0x') => measure(name, () => send(to, data, kOutOfGas, gas));
const selected = (prefix, cases) => Object.entries(cases).map(([name, value]) => [`${prefix}: ${name}`, value]).filter(([name]) => isSelected(name));
const abiOf = (...signatures) => JSON.parse(new ethers.Interface(signatures.map(text => `function ${text}`)).formatJson());
const selectorOf = signature => ethers.id(signature).slice(0, 10);

async function inTurn(count, action) {
  const results = [];
  for (let i = 0; i < count; i++) results.push(await action());
  return results;
}

async function measureEvm() {
  const { r, s, v } = accounts[0].signingKey.sign(ethers.id(''));
  const cases = {
    ecrecover: ['5a5f525f5f365f60015afa50', concat([ethers.ZeroHash, toBeHex(v, 32), r, s])], // The hash is the gas left.
    KECCAK256: ['60205f205f52', '0x'],
    MULMOD: [`5f51602051${'8181800950'.repeat(20)}5050`, concat([r, s])],
  };
  for (const [name, [body, input]] of Object.entries(cases)) {
    const code = `0x365f5f375b${body}600456`; // Copies the input to memory, then repeats the body.
    await burn(`EVM: ${name}`, await create(join('0x60', toBeHex(ethers.dataLength(code)), '0x8060095f395ff3', code)), input);
  }
}

async function measureLoops() {
  for (const [name, text] of [...selected('code', endless), ...selected('Stylus', hosts.stylusHosts)])
    await burn(name, await deploy(assemble(text)));
  for (const [name, text] of selected('Liquid', hosts.liquidHosts))
    await burn(name, await deploy(assemble(text), abiOf('f()')), selectorOf('f()'));
}

async function measureShapes(callForever) {
  const callEach = await deploy(assemble(hosts.callEach));
  for (const [name, text] of selected('module', shapes)) {
    const module = assemble(text);
    const copies = Math.min(20, Math.max(3, Math.ceil(200_000 / module.length)));
    const addresses = await measure(`${name}, deployment`, () => inTurn(copies, () => deploy(module)));
    await measure(`${name}, cache miss`, () => send(callEach, concat(addresses), kSuccess));
    await burn(`${name}, instantiation`, callForever, addresses[0]);
  }
  for (const [name, text] of selected('module', { 'nested calls': hosts.nested })) await burn(name, callForever, await deploy(assemble(text)));
}

// Reading an account's code from disk has a flat price, so the largest module is compared with the largest EVM contract.
async function measureColdCode() {
  const copies = 12;
  const inspectEach = await deploy(assemble(hosts.inspectEach));
  // A custom section of 1,040,384 random bytes, and init code that returns the 256 KiB after it.
  const module = () => join(assemble(shapes['smallest module']), '0x0080c03f00', randomBytes(deployments, 1_040_383));
  const evmCode = () => join('0x6204000080600b5f395ff300', randomBytes(deployments, (256 << 10) - 1));
  const cases = { 'EVM: cold code, 256 KiB': () => create(evmCode()), 'cold code, 1 MiB': () => deploy(module()) };
  for (const [name, createOne] of Object.entries(cases)) {
    const addresses = await inTurn(copies, createOne);
    await node.flush();
    await send(inspectEach, inspectEach, kSuccess);
    const overhead = Number((await send(inspectEach, inspectEach, kSuccess)).gasUsed);
    await measure(name, async () => {
      await send(inspectEach, concat(addresses), kSuccess);
      gasUsed -= overhead;
    });
  }
}

async function measureConversions(callForever) {
  const count = 1000;
  const nest = (value, depth) => (depth === 0 ? value : nest([value], depth - 1));
  // The element types of a list. Each value is a single zero byte in SCALE.
  const elements = { 'bool': ['bool', false], 'string': ['string', ''], 'nested tuple': [`${'('.repeat(13)}bool${')'.repeat(13)}`, nest(false, 13)] };
  const callFromLiquid = async (name, callee, input) =>
    burn(name, await deploy(assemble(hosts.liquidCaller(callee, getBytes(input))), abiOf('f()')), selectorOf('f()'));
  const empty = assemble(shapes['smallest module']);
  for (const [name, [type, value]] of selected('transcoder', elements)) {
    const signature = `f(${type}[])`;
    const encoded = new ethers.Interface(abiOf(signature)).encodeFunctionData('f', [times(count, () => value)]);
    await burn(`${name} to SCALE`, callForever, concat([await deploy(assemble(hosts.liquid('')), abiOf(signature)), encoded]));
    const length = getBytes(toBeHex(4 * count + 1, 2)).reverse();
    await callFromLiquid(`${name} to ABI`, await deploy(empty, abiOf(signature)), concat([selectorOf(signature), length, new Uint8Array(count)]));
  }
  // Passing an address as a string makes the node search the callee's whole ABI.
  const abis = {
    functions: times(100, i => ({ type: 'function', name: `g${i}`, inputs: [{ type: 'address' }] })),
    values: [{ type: 'event', name: 'e', inputs: [], unused: times(2000, () => ({})) }],
  };
  for (const [name, abi] of selected('ABI parsing', abis))
    await callFromLiquid(name, await deploy(empty, [...abi, ...abiOf('f(address)')]), concat([selectorOf('f(string)'), '0x00']));
}

try {
  await node.start();
  const callForever = await deploy(assemble(hosts.callForever));
  await measureEvm();
  await measureLoops();
  await measureConversions(callForever);
  await measureShapes(callForever);
  if (isSelected('cold code')) await measureColdCode();
} finally {
  await node.discard();
}
rows.sort((a, b) => b.nsPerGas - a.nsPerGas);
const isCold = row => row.name.includes('cold code');
const ratio = row => row.nsPerGas / rows.find(other => other.name.startsWith('EVM') && isCold(other) === isCold(row)).nsPerGas;
console.log(table(['case', 'CPU ns/gas', 'ratio to EVM'], rows.map(row => [row.name, row.nsPerGas.toFixed(0), ratio(row).toFixed(2)])));
for (const row of rows) assert(ratio(row) <= kRatioMax, `"${row.name}" is more than ${kRatioMax} times as slow as EVM code`);
