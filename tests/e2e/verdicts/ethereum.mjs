// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands that check the move of a recorded Ethereum chain. The moved group, without its new blocks, acts as the old node.
import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { Move } from '../ethereum-migration/move.mjs';
import { Chain, root, rpc } from '../harness/chain.mjs';

/** @type {import('./commands.mjs').Row[]} */
export const kRows = [
  { line: 'migrate ethereum check {move} --rpc {old}', files: ['{move}'] },
  { line: 'migrate ethereum compare {move} --rpc {old} --with {new}', files: ['{move}'] },
  {
    line: 'migrate ethereum verify --genesis genesis.json --file blocks.rlp --manifest {manifest} --proof {proof} {signatures}',
    files: ['genesis.json', 'blocks.rlp', '{manifest}', '{proof}'],
    passesOn: ['pruned', 'stopped'],
  },
];

const kPrunedMethods = ['eth_call', 'eth_getBalance', 'eth_getTransactionReceipt', 'eth_getBlockReceipts'];

/** @param {import('./commands.mjs').Crossing} cross */
export async function run(cross) {
  for (const name of ['genesis.json', 'blocks.rlp']) copyFileSync(join(root, 'tests/e2e/ethereum-migration/recorded', name), name);
  const chain = await Chain.make({ nodes: 1, funded: false, form: 'air', consensus: 'pbft' });
  let lastBlock, isPruned = false;
  const answer = async ({ id, method, params }) => {
    if (method === 'eth_getBlockByNumber' && Number(params[0]) > lastBlock) return { jsonrpc: '2.0', id, result: null };
    if (method === 'rpc_modules') return { jsonrpc: '2.0', id, result: { eth: '1.0' } };
    const forwarded = isPruned && kPrunedMethods.includes(method) ? Promise.reject(new Error('missing trie node')) : rpc(chain.web3(0), method, ...params);
    return { jsonrpc: '2.0', id, ...await forwarded.then(result => ({ result }), ({ code = -32000, message, data }) => ({ error: { code, message, data } })) };
  };
  const answerAll = body => Array.isArray(body) ? Promise.all(body.map(answer)) : answer(body);
  const server = createServer(async (request, response) => response.end(JSON.stringify(await answerAll(await json(request)))));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    const move = new Move(chain, 'genesis.json');
    lastBlock = move.importBlocks('--file', 'blocks.rlp').last_block;
    move.sign();
    chain.run(...move.switchCommand());
    chain.start();
    chain.run('transfer', 'test3', '1', '--from', 'test2', '--rpc', chain.web3(0));
    const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
    const values = {
      move: move.dir, manifest: move.manifest, signatures: move.signatures.join(' '), proof: move.proveLatestBlock()[1],
      old: `http://127.0.0.1:${port}`, new: chain.web3(0),
    };
    await cross.whole(values);
    isPruned = true;
    await cross.lacking('pruned', values);
    chain.stop();
    await cross.lacking('stopped', { ...values, old: chain.web3(0) });
  } finally {
    server.close();
    chain.end();
  }
}
