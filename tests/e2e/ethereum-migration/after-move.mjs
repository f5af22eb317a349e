// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What applications and monitoring tools do on a moved group, and old nodes that cannot answer every query.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { accounts, ethers, rpc } from '../harness/chain.mjs';
import { migrate } from './move.mjs';
import { kChainId } from './old-network.mjs';

export const kCodeSizeLimit = 30_000, kDeclaredGasLimit = 2 ** 53 - 1;

/**
 * The group must have the two limits above.
 * @param {string} url
 */
export async function checkRaisedLimits(url) {
  const sender = accounts[2], nextNonce = async () => Number(await rpc(url, 'eth_getTransactionCount', sender.address, 'latest'));
  const sign = fields => sender.signTransaction({ type: 0, chainId: kChainId, gasLimit: kDeclaredGasLimit, ...fields });
  const send = async fields => rpc(url, 'eth_sendRawTransactionSync', await sign({ nonce: await nextNonce(), ...fields }));
  const returning = size => ethers.concat(['0x61', ethers.toBeHex(size, 2), '0x5ff3']);
  const { contractAddress } = await send({ data: returning(kCodeSizeLimit) });
  assert.equal(ethers.dataLength(await rpc(url, 'eth_getCode', contractAddress, 'latest')), kCodeSizeLimit);
  await rpc(url, 'eth_estimateGas', { data: returning(kCodeSizeLimit) });
  const tooLarge = await send({ data: returning(kCodeSizeLimit + 1) });
  assert.deepEqual([tooLarge.status, Number(tooLarge.gasUsed)], ['0x0', 300_000_000], 'a failure uses up tx_gas_limit');
  await assert.rejects(send({ to: sender.address, gasLimit: BigInt(kDeclaredGasLimit) + 1n }), /gas limit/);

  // Each of these uses up tx_gas_limit, so a block has room for only some. The first nonce releases them all.
  const nonce = await nextNonce(), count = 8, hashes = [];
  for (let i = count - 1; i >= 0; i--) hashes.unshift(await rpc(url, 'eth_sendRawTransaction', await sign({ nonce: nonce + i, data: '0xfe' })));
  await rpc(url, 'eth_sendRawTransactionSync', await sign({ nonce: nonce + count, to: sender.address }));
  const receipts = await Promise.all(hashes.map(hash => rpc(url, 'eth_getTransactionReceipt', hash)));
  assert.ok(new Set(receipts.map(({ blockNumber }) => blockNumber)).size > 1, 'the block gas limit was exceeded');
}

/**
 * @param {string} url of a sealer
 * @param {number} lastOldBlock
 */
export async function checkMonitoring(url, lastOldBlock) {
  const head = await rpc(url, 'eth_getBlockByNumber', 'latest', false), newBlocks = Number(head.number) - lastOldBlock - 1;
  const validators = await rpc(url, 'qbft_getValidatorsByBlockNumber', 'latest');
  assert.ok(validators.includes(head.miner));
  assert.deepEqual(await rpc(url, 'ibft_getValidatorsByBlockHash', head.hash), validators);
  assert.deepEqual(await rpc(url, 'clique_getSigners'), validators);
  await assert.rejects(rpc(url, 'clique_getSigners', ethers.toQuantity(lastOldBlock)), /was imported/);
  const metrics = await rpc(url, 'qbft_getSignerMetrics');
  assert.deepEqual(metrics.map(({ address }) => address), validators);
  assert.equal(metrics.reduce((sum, { proposedBlockCount }) => sum + Number(proposedBlockCount), 0), newBlocks - 1);
  assert.equal(Math.max(...metrics.map(({ lastProposedBlockNumber }) => Number(lastProposedBlockNumber))), head.number - 1);
  const none = await rpc(url, 'qbft_getSignerMetrics', 'latest');
  assert.deepEqual(none.map(({ proposedBlockCount }) => proposedBlockCount), validators.map(() => '0x0'));
  assert.equal((await rpc(url, 'clique_status')).numBlocks, newBlocks);
  const nodes = [await rpc(url, 'admin_nodeInfo'), ...await rpc(url, 'admin_peers')];
  const nodeAccounts = nodes.map(({ id }) => ethers.computeAddress(`0x04${id}`).toLowerCase());
  assert.equal(await rpc(url, 'istanbul_nodeAddress'), nodeAccounts[0]);
  assert.deepEqual(nodeAccounts.sort(), validators);
}

/**
 * The moved group's first node, with some methods replaced, acts as the old node.
 * @param {import('./move.mjs').Move} move
 * @param {number} lastOldBlock
 */
export async function checkUnansweredQueries(move, lastOldBlock) {
  const url = move.chain.web3(0), failure = { error: { code: -32603, message: 'Internal error' } };
  let replaced = {};
  const answer = async ({ id, method, params }) => {
    const isLater = method === 'eth_getBlockByNumber' && Number(params[0]) > lastOldBlock;
    const forward = () => rpc(url, method, ...params).then(result => ({ result }), ({ message }) => ({ error: { code: -32000, message } }));
    return { jsonrpc: '2.0', id, ...isLater ? { result: null } : replaced[method] ?? await forward() };
  };
  const answerAll = body => Array.isArray(body) ? Promise.all(body.map(answer)) : answer(body);
  const server = createServer(async (request, response) => response.end(JSON.stringify(await answerAll(await json(request)))));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const run = (verb, ...args) => move.chain.jsonLater(...migrate(verb, move.dir, '--rpc', `http://127.0.0.1:${server.address().port}`, ...args));
  try {
    replaced = { eth_call: failure };
    const { findings, repeated_calls: repeated } = await run('check', '--skip', 'call,rpc_methods');
    assert.equal(repeated, 0);
    assert.ok(findings.some(({ severity, text }) => severity === 'unchecked' && /^transaction 0x.*Internal error/.test(text)));

    replaced = { eth_getTransactionReceipt: { result: null } };
    const compared = await run('compare', '--with', url);
    assert.deepEqual([compared.difference_count, compared.unanswered_count], [0, 0]);
    replaced.eth_getBlockReceipts = failure;
    await assert.rejects(run('compare', '--with', url), ({ code, stdout }) => code === 1 && JSON.parse(stdout).unanswered_count === compared.transactions);
  } finally {
    server.close();
  }
}
