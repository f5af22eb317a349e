#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Node CPU time per unit of gas for the slowest known WebAssembly contracts, and for slow EVM code in the same run.
// Fails if a WebAssembly case is more than three times as slow as the slowest EVM case.
//   --gas 4000000: per transaction   --only TEXT: only the WebAssembly cases whose names contain TEXT
import { readFileSync, readdirSync } from 'node:fs';
import { Chain, accounts, assert, ethers, option, rpc, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { assemble, times } from '../tests/e2e/wasm-engines/modules.mjs';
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
let nonce = 0;
let gasUsed = 0;

function cpuNs() {
  const tasks = `/proc/${node.pids[0]}/task`;
  return total(readdirSync(tasks), task => parseInt(readFileSync(`${tasks}/${task}/schedstat`, 'utf8')));
}

// A trap also consumes all gas, so the status is checked on the native port, which tells the two apart.
async function send(to, data, gasLimit, status) {
  const signed = await accounts[0].signTransaction({ type: 0, chainId: 20200, gasPrice: 0, nonce: nonce++, to, data, gasLimit });
  const hash = await rpc(chain.web3(0), 'eth_sendRawTransaction', signed);
  let pauseMs = 2;
  await until('the transaction has a receipt', 120_000, async () => {
    await sleep(pauseMs *= 2);
    return rpc(chain.web3(0), 'eth_getTransactionReceipt', hash);
  });
  const receipt = await rpc(chain.native(0), 'getTransactionReceipt', 'group0', '', hash, false);
  assert(receipt.status === status, `expected status ${status}, got ${receipt.status}: ${Buffer.from(getBytes(receipt.output))}`);
  gasUsed += Number(receipt.gasUsed);
}

async function create(initCode) {
  const address = ethers.getCreateAddress({ from: accounts[0].address, nonce });
  await send(null, initCode, 290_000_000, kSuccess);
  return address;
}

// Adds a custom section that gives every deployment its own code hash, so that its first call misses the cache.
function deploy(module, abi = []) {
  const sized = bytes => concat([toBeHex(ethers.dataLength(bytes), 4), bytes]);
  return create(concat(['0xef5700', sized(concat([module, '0x000500', toBeHex(nonce, 4)])), sized(Buffer.from(JSON.stringify(abi)))]));
}

async function measure(name, action) {
  const before = { cpu: cpuNs(), gas: gasUsed };
  const result = await action();
  const nsPerGas = (cpuNs() - before.cpu) / (gasUsed - before.gas);
  rows.push({ name, nsPerGas });
  console.error(`${name}: ${nsPerGas.toFixed(0)} ns/gas`);
  return result;
}

const burn = (name, to, data = '0x') => measure(name, () => send(to, data, gas, kOutOfGas));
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
    await burn(`EVM: ${name}`, await create(concat(['0x60', toBeHex(ethers.dataLength(code)), '0x8060095f395ff3', code])), input);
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
    const copies = Math.min(30, Math.max(3, Math.ceil(400_000 / module.length)));
    const addresses = await measure(`${name}, deployment`, () => inTurn(copies, () => deploy(module)));
    await measure(`${name}, cache miss`, () => send(callEach, concat(addresses), 100_000_000, kSuccess));
    await burn(`${name}, instantiation`, callForever, addresses[0]);
  }
  for (const [name, text] of selected('module', { 'nested calls': hosts.nested })) await burn(name, callForever, await deploy(assemble(text)));
  for (const [name, text] of selected('cold account', { '900 kB of code': shapes.data })) {
    const inspectEach = await deploy(assemble(hosts.inspectEach));
    const addresses = await inTurn(30, () => deploy(assemble(text)));
    await node.flush();
    await measure(name, () => send(inspectEach, concat(addresses), 100_000_000, kSuccess));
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
    functions: times(1000, i => ({ type: 'function', name: `g${i}`, inputs: [{ type: 'address' }] })),
    values: [{ type: 'event', name: 'e', inputs: [], unused: times(20_000, () => ({})) }],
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
} finally {
  await node.discard();
}
rows.sort((a, b) => b.nsPerGas - a.nsPerGas);
const evm = rows.find(row => row.name.startsWith('EVM')).nsPerGas;
console.log(table(['case', 'CPU ns/gas', 'ratio to the slowest EVM case'], rows.map(row => [row.name, row.nsPerGas.toFixed(0), (row.nsPerGas / evm).toFixed(2)])));
assert(rows[0].nsPerGas <= kRatioMax * evm, `"${rows[0].name}" is more than ${kRatioMax} times as slow as the slowest EVM case`);
