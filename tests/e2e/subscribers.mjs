#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum clients that take and do not give back: filters that nobody asks again, subscribers that never read, traces and
// simulations without end. The node answers with an error, keeps its memory, and serves the others.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
const { accept, accounts, assert, ethers, post, rpc, until } = await import('./harness/chain.mjs');
const { compiled } = await import('../conformance/ethereum/web3/contracts.mjs');

const kFilters = 20_000,
  kSilent = 200,
  kTransactions = 40,
  kLogs = 500;
const memory = pid => Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/VmHWM:\s+(\d+)/)[1]) / 1024;
const body = (method, ...params) => ({ jsonrpc: '2.0', id: 1, method, params });
const ask = async (url, method, ...params) =>
  JSON.parse((await post(url, JSON.stringify(body(method, ...params)), 120_000)).text);

let nonce = 0;
async function run(url, fields) {
  const common = { type: 2, chainId: 20200, gasLimit: 20_000_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 };
  const raw = await accounts[0].signTransaction({ ...common, nonce: nonce++, ...fields });
  const hash = await rpc(url, 'eth_sendRawTransaction', raw);
  let receipt;
  await until(
    'a transaction is decided',
    30_000,
    async () => (receipt = await rpc(url, 'eth_getTransactionReceipt', hash)),
  );
  return receipt;
}

// A text message as a client has to send it (RFC 6455: masked).
function frame(text) {
  const payload = Buffer.from(text),
    mask = randomBytes(4),
    head = Buffer.alloc(4);
  head[0] = 0x81;
  head[1] = 0x80 | 126;
  head.writeUInt16BE(payload.length, 2);
  return Buffer.concat([head, mask, payload.map((byte, i) => byte ^ mask[i % 4])]);
}

// Subscribes to all logs and never reads again.
function silent(port) {
  return new Promise((done, failed) => {
    const key = randomBytes(16).toString('base64');
    const socket = connect(port, '127.0.0.1').on('error', failed);
    socket.write(
      'GET / HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n' +
        `Sec-WebSocket-Key: ${key}\r\nSec-WebSocket-Version: 13\r\n\r\n`,
    );
    socket.once('data', head => {
      if (!/^HTTP\/1.1 101/.test(head)) return failed(new Error(`no WebSocket: ${head}`));
      socket.pause().on('error', () => {});
      socket.write(frame(JSON.stringify(body('eth_subscribe', 'logs', {}))));
      done(socket);
    });
  });
}

async function filters(url) {
  const batch = JSON.stringify(Array(500).fill(body('eth_newFilter', {})));
  let made = 0,
    refused = 0;
  for (let i = 0; i < kFilters / 500; i++) {
    for (const { result, error } of JSON.parse((await post(url, batch, 60_000)).text)) {
      assert(result || (error.code < 0 && error.message), 'neither a filter nor an error');
      result ? made++ : refused++;
    }
  }
  console.log(`${kFilters} filters that nobody asks: ${made} made, ${refused} refused`);
}

async function subscribers(chain, probe, address) {
  const url = chain.web3(0),
    sockets = await Promise.all(Array.from({ length: kSilent }, () => silent(chain.ports.web3)));
  const reader = new ethers.WebSocketProvider(url.replace('http', 'ws')),
    seen = [];
  await reader.on({ address }, log => seen.push(log.index));
  await reader.getBlockNumber();
  for (let i = 0; i < kTransactions; i++)
    await run(url, { to: address, data: probe.encodeFunctionData('storeMany', [i * kLogs, kLogs]) });
  await until('who reads sees every log', 30_000, () => seen.length === kTransactions * kLogs);
  await reader.destroy();
  for (const socket of sockets) socket.destroy();
  console.log(`${kSilent} subscribers that never read, ${kTransactions * kLogs} logs: one that reads saw all`);
}

async function heavy(url) {
  const loop = { to: null, data: '0x5b600056', gas: '0xffffffffffff' };
  const burnt = await run(url, { to: null, data: '0x5b600056' });
  assert(burnt.status === '0x0', 'an endless loop ended well');
  const asked = {
    'a trace of each step': ask(url, 'debug_traceTransaction', burnt.transactionHash),
    'a trace of an endless call': ask(url, 'debug_traceCall', loop, 'latest'),
    'a simulation of many': ask(
      url,
      'eth_simulateV1',
      { blockStateCalls: Array(200).fill({ calls: Array(50).fill(loop) }) },
      'latest',
    ),
    'blocks without end': ask(
      url,
      'eth_simulateV1',
      { blockStateCalls: [{ blockOverrides: { number: '0xffffffffff' }, calls: [] }] },
      'latest',
    ),
  };
  for (let i = 0; i < 5; i++) await run(url, { to: accounts[1].address });
  for (const [what, asking] of Object.entries(asked)) {
    const { error } = await asking;
    assert(error === undefined || (error.code < 0 && error.message), `${what}: ${JSON.stringify(error)}`);
    console.log(`${what}: ${error ? `refused: ${error.message}` : 'answered'}`);
  }
}

await accept('subscribers', {}, async chain => {
  chain.start();
  const url = chain.web3(0),
    pid = chain.pids()[0],
    { abi, bytecode } = compiled(['Probe.sol']).contracts.Probe,
    probe = new ethers.Interface(abi);
  const { contractAddress } = await run(url, { to: null, data: bytecode + probe.encodeDeploy([1]).slice(2) });
  const before = memory(pid);
  for (const part of [() => filters(url), () => subscribers(chain, probe, contractAddress), () => heavy(url)]) {
    await part();
    await run(url, { to: accounts[1].address });
  }
  await chain.agree();
  const grown = memory(pid) - before;
  console.log(`memory grew by ${grown.toFixed(0)} MB at most`);
  assert(chain.pids()[0] === pid, 'the node was restarted');
  assert(grown < 700, 'memory grew');
});
