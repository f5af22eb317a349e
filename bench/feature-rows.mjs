// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rows of features.mjs. Each title gives the usual size. A row gets the context of feature-chain.mjs.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { post, rpc } from '../tests/e2e/harness/chain.mjs';
import { kSender, word } from './feature-chain.mjs';

async function each(items, request) {
  for (const item of items) assert.notEqual(await request(item), null);
}
const times = (count, request) => each(Array.from({ length: count }, (_, i) => i), request);
const loopCall = (to, gas) => ({ to, data: word(Math.round(gas / 26)) });
const newDirectory = chain => mkdtempSync(join(chain.dir, '../output-'));

async function consoleApi(chain, method, parameters) {
  const { status, text } = await post(`${chain.console(0)}/api/v1/${method}`, JSON.stringify(parameters));
  assert.equal(status, 200, text);
}

export const kRows = {
  'Logs of one contract, in 5,000 transactions': ({ web3, counter }) =>
    times(10, () => web3('eth_getLogs', { fromBlock: '0x0', address: counter, topics: [word(7)] })),
  '`trace_filter` for one sender, in 5,000 transactions': ({ web3 }) => web3('trace_filter', { fromBlock: '0x1', fromAddress: [kSender.address], toAddress: [kSender.address] }),
  'A full block of 100 transactions': ({ web3, block }) => times(10, () => web3('eth_getBlockByNumber', block, true)),
  'Its receipts together': ({ web3, block }) => times(10, () => web3('eth_getBlockReceipts', block)),
  'Its receipts one by one': ({ web3, hashes }) => each(hashes, hash => web3('eth_getTransactionReceipt', hash)),
  'The same with the FISCO BCOS API': ({ chain, hashes }) => each(hashes, hash => rpc(chain.native(0), 'getTransactionReceipt', 'group0', '', hash, false)),
  'The same through the light client': ({ lightUrl, hashes }) => each(hashes, hash => rpc(lightUrl, 'eth_getTransactionReceipt', hash)),
  'The same in the console': ({ chain, hashes }) => each(hashes, hash => consoleApi(chain, 'transaction', { hash })),
  'A proof of each receipt': ({ web3, hashes }) => each(hashes, hash => web3('hanse_getProof', { kind: 'receipt', hash }, 'latest')),
  'A trace of the block': ({ web3, block }) => web3('debug_traceBlockByNumber', block, { tracer: 'callTracer' }),
  'A trace of each transaction': ({ web3, hashes }) => each(hashes, hash => web3('debug_traceTransaction', hash, { tracer: 'callTracer' })),
  'A proof of 10 slots': ({ web3, counter, scale }) =>
    times(10, () => web3('eth_getProof', counter, Array.from({ length: 10 * scale }, (_, i) => word(i)), 'latest')),
  'A call with an inner call of 130,000 gas': ({ web3, proxy, scale }) => times(20, () => web3('eth_call', loopCall(proxy, 130_000 * scale), 'latest')),
  'An estimate for it': ({ web3, proxy, scale }) => times(20, () => web3('eth_estimateGas', loopCall(proxy, 130_000 * scale))),
  'An opcode trace of 130,000 gas': ({ web3, loop, scale }) => web3('debug_traceCall', loopCall(loop, 130_000 * scale), 'latest'),
  'A `vmTrace` of 130,000 gas': ({ web3, loop, scale }) => web3('trace_call', loopCall(loop, 130_000 * scale), ['vmTrace'], 'latest'),
  'A call with 100 kB of input': ({ web3, counter, scale }) => times(5, () => web3('eth_call', { to: counter, data: `0x${'00'.repeat(100_000 * scale)}` }, 'latest')),
  '100 calls of a WASM contract': ({ web3, wasm, scale }) => times(100 * scale, () => web3('eth_call', { to: wasm, data: '0x6d4ce63c' }, 'latest')),
  'An export of 5,000 transactions to SQLite': ({ chain }) =>
    execFileSync(chain.program, ['export', 'run', '--rpc', chain.web3(0), '--to-block', 'latest'], { cwd: newDirectory(chain), stdio: 'pipe' }),
  'A backup of 5,000 transactions': ({ chain }) => chain.run('backup', join(chain.dir, 'node0'), newDirectory(chain)),
};
