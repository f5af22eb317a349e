#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The pool and fees on a governed chain that starts without coins: docs/develop/transactions.md.
//   --stages variants,paced    only these stages
import { deepStrictEqual as same, match, rejects, throws } from 'node:assert';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, assert, ethers, kSinceExecutionV2, now, rpc, until } from './harness/chain.mjs';
import { selectStages } from './harness/stages.mjs';
import { signNative } from './history/native.mjs';

const GWEI = 10n ** 9n, COIN = 10n ** 18n, payee = accounts[9].address;
const sign = (account, fields) => account.signTransaction({ type: 0, chainId: 20200, nonce: 0, to: payee, gasLimit: 21_000, gasPrice: 0, ...fields });
const send = async (chain, account, fields, node = 0) => rpc(chain.web3(node), 'eth_sendRawTransaction', await sign(account, fields));
const find = (chain, hash, node = 0) => rpc(chain.web3(node), 'eth_getTransactionByHash', hash);
const isEverywhere = async (chain, hash) => (await chain.all(node => find(chain, hash, node))).every(Boolean);
const dropped = (chain, hash) => until('all pools drop it', 20_000, async () => !(await chain.all(node => find(chain, hash, node))).some(Boolean));
const head = chain => rpc(chain.native(0), 'getBlockNumber', 'group0', '');
const agree = chain => chain.agree(30_000, node => (node.group ?? 'group0') === 'group0');
const connected = chain => until('all are connected', 30_000, () => chain.status().every(node => node.peers === chain.count - 1));

async function mined(chain, hash) {
  await until('a receipt', 30_000, () => rpc(chain.web3(0), 'eth_getTransactionReceipt', hash));
  same((await rpc(chain.web3(0), 'eth_getTransactionReceipt', hash)).status, '0x1');
}

async function sendNative(chain, account, blockLimit) {
  const order = { chain: await chain.chainId(), blockLimit: blockLimit ?? await head(chain) + 100, nonce: `${now()}`, to: payee.toLowerCase(), input: '0x' };
  return rpc(chain.native(0), 'sendTransaction', 'group0', '', signNative(account.signingKey, order).encoded, false);
}

async function decide(chain, ...change) {
  const { id } = chain.json('proposal', 'new', chain.dir, ...change.map(String), '--accept', 'irreversible');
  chain.run('proposal', 'vote', chain.dir, String(id), '--accept', 'irreversible');
  await agree(chain);
}

async function stopNode(child) {
  assert(child.kill(), `the node has already ended: ${child.signalCode ?? child.exitCode}`);
  await once(child, 'exit');
}

// Sends variants of one signed deployment to different sealers at the same time. Exactly one must execute.
async function sendVariants(chain) {
  const kDuplicate = [10000, 10004, 10005];
  const { block_number: before } = await agree(chain);
  // The highest valid block limit is the first to get a version 2 identity.
  const order = { chain: await chain.chainId(), blockLimit: before + 1000, nonce: `variant-${before}`, to: '' };
  const variants = [
    { input: '0x5b00', abi: '[]' },
    { input: '0x5b005b5d' },
    { nonce: `${order.nonce}[`, input: '0x00', abi: '[]' },
    { nonce: `${order.nonce}[`, input: '0x005b5d' },
  ].map(fields => signNative(accounts[5].signingKey, { ...order, ...fields }));
  const { hash } = variants[0];
  assert(variants.every(variant => variant.hash === hash), 'the variants must share a hash');
  await Promise.all(variants.map(({ encoded }, node) => rpc(chain.native(node), 'sendTransaction', 'group0', '', encoded, false)
    .catch(error => assert(kDuplicate.includes(error.code), error.message))));
  await mined(chain, hash);
  const { block_number: after } = await agree(chain);
  same(after, before + 1);
  same((await rpc(chain.web3(0), 'eth_getBlockByNumber', ethers.toQuantity(after), false)).transactions, [hash]);
}

// Enables the feature under native load. node3 is stopped meanwhile, and then fetches blocks with both identity versions.
async function enableIdentityV2(chain) {
  const { id } = chain.json('proposal', 'new', chain.dir, 'setting', 'feature_tx_identity_v2', '1', '--accept', 'irreversible');
  await stopNode(chain.children[3]);
  let hasPassed = false;
  async function vote() {
    same((await chain.jsonLater('proposal', 'vote', chain.dir, String(id), '--accept', 'irreversible')).status, 'passed');
    hasPassed = true;
  }
  async function load() {
    for (let roundsLeft = 3; roundsLeft > 0; roundsLeft -= Number(hasPassed))
      for (const window of [100, 1000]) same((await sendNative(chain, accounts[5], await head(chain) + window)).status, 0);
  }
  await Promise.all([vote(), load()]);
  chain.children[3] = chain.startNode(3);
  await connected(chain);
}

const stages = {
  async variants(chain) {
    for (let round = 0; round < 4; round++) await sendVariants(chain);
  },

  async replacement(chain) {
    const sender = accounts[0], payment = { nonce: 1 };
    await rejects(send(chain, sender, { nonce: 1001 }), /nonce too high/);
    const paid = await send(chain, sender, payment);
    await until('all pools have the payment', 20_000, () => isEverywhere(chain, paid));
    await stopNode(chain.children[3]);
    const cancelled = await send(chain, sender, { nonce: 1, to: sender.address }, 1);
    chain.children[3] = chain.startNode(3);
    await until('all pools have the cancellation', 30_000, () => isEverywhere(chain, cancelled));
    await chain.all(node => rejects(send(chain, sender, payment, node), /replacement transaction underpriced/));
    await send(chain, sender, {});
    await mined(chain, cancelled);
  },

  async overdraft(chain) {
    const sender = accounts[1];
    await decide(chain, 'mint', sender.address, 10);
    await send(chain, sender, { nonce: 1, value: 6 });
    await rejects(send(chain, sender, { nonce: 2, value: 6 }), /insufficient funds/);
    const follower = await send(chain, sender, { nonce: 3, value: 1 });
    await mined(chain, await send(chain, sender, {}));
    await send(chain, sender, { nonce: 2, value: 3 });
    await mined(chain, follower);
  },

  // The pool cannot foresee that the sender's delegated code spends the balance, so execution skips the next nonce.
  async drained(chain) {
    const sender = accounts[2], sweep = '5f5f5f5f475f5af1';
    await decide(chain, 'mint', sender.address, 10);
    await mined(chain, await send(chain, sender, { to: null, data: `0x67${sweep}5f5260086018f3`, gasLimit: 200_000 }));
    const authorizationList = [sender.authorizeSync({ chainId: 20200, nonce: 2, address: ethers.getCreateAddress({ from: sender.address, nonce: 0 }) })];
    await mined(chain, await send(chain, sender, { type: 4, nonce: 1, gasPrice: null, gasLimit: 100_000, authorizationList }));
    const unpaid = await send(chain, sender, { nonce: 4, value: 5 }), follower = await send(chain, sender, { nonce: 5 });
    await until('all pools have both', 20_000, () => isEverywhere(chain, follower));
    await mined(chain, await send(chain, sender, { nonce: 3, to: sender.address, gasLimit: 100_000 }));
    await dropped(chain, unpaid);
    await decide(chain, 'mint', sender.address, 5);
    same(await send(chain, sender, { nonce: 4, value: 5 }), unpaid);
    await mined(chain, follower);
  },

  async frozen(chain) {
    const sender = accounts[3], waiting = await send(chain, sender, { nonce: 1 });
    await decide(chain, 'account', sender.address, 'frozen');
    await dropped(chain, waiting);
    await rejects(send(chain, sender, {}), /Account is frozen/);
    await rejects(sendNative(chain, sender), { code: 22 });
    const authorizationList = [sender.authorizeSync({ chainId: 20200, nonce: 0, address: payee })];
    await mined(chain, await send(chain, accounts[4], { type: 4, gasPrice: null, gasLimit: 100_000, authorizationList }));
    same(await rpc(chain.web3(0), 'eth_getCode', sender.address, 'latest'), '0x');
    await decide(chain, 'account', sender.address, 'normal');
    await mined(chain, await send(chain, sender, {}));
  },

  // Caches the block limit as FISCO BCOS's Python SDK does.
  async paced(chain) {
    let limit, expires = 0;
    for (let i = 0; i < 510; i++) {
      if (now() >= expires) [limit, expires] = [await head(chain) + 500, now() + 30_000];
      same((await sendNative(chain, accounts[5], limit)).status, 0);
    }
  },

  async priced(chain) {
    const sender = accounts[6], waiting = await send(chain, sender, { nonce: 5 });
    await decide(chain, 'setting', 'tx_gas_price', ethers.toQuantity(GWEI));
    await dropped(chain, waiting);
    await rejects(sendNative(chain, sender), { code: 10015 });
    await decide(chain, 'mint', sender.address, 3n * 21_000n * GWEI, 'and', 'mint', accounts[7].address, COIN / 1000n);
    await rejects(send(chain, sender, { gasPrice: GWEI - 1n }), /transaction underpriced/);
    await rejects(send(chain, sender, { type: 2, gasPrice: null, maxFeePerGas: 2n * GWEI, maxPriorityFeePerGas: 0 }), /transaction underpriced/);
    await mined(chain, await send(chain, sender, { gasPrice: GWEI }));
    same((await sendNative(chain, sender)).status, 0);
    for (const port of [['--rpc', chain.web3(0)], ['--rpc', chain.native(0), '--group', 'group0']]) {
      const save = from => chain.run('contract', 'send', ethers.toBeHex(0x100c, 20), 'userSave(string,uint256)', 'a', '1', '--from', from, ...port);
      save('test7');
      throws(() => save('test8'), /insufficient funds/);
    }
    await connected(chain);
    chain.run('node', 'suspend', chain.dir, 'node3', '--blocks', '2');
    await decide(chain, 'setting', 'tx_gas_price', '0x0');
  },
};

const chosen = selectStages(Object.keys(stages));
await accept('pool', { funded: false }, async chain => {
  chain.children = await chain.all(node => chain.startNode(node));
  await connected(chain);
  for (const name of chosen) await stages[name](chain);
  await chain.agree(30_000);
});

// Returns the text of the genesis of a new group.
function foundGroup(chain, id) {
  chain.run('group', 'new', chain.dir, id);
  return readFileSync(join(chain.dir, `${id}.genesis`), 'utf8');
}

await accept('pool, a gas price under the rules v1', { nodes: 1, funded: false, withoutFeatures: kSinceExecutionV2 }, async chain => {
  const genesis = join(chain.dir, 'node0/groups/group0/genesis'), text = readFileSync(genesis, 'utf8');
  writeFileSync(genesis, text.replace('[alloc]', `[alloc]\n${text.match(/^governor.0 = (\w+)/m)[1]} = ${COIN}`));
  chain.start();
  match(chain.run('proposal', 'new', chain.dir, 'setting', 'tx_gas_price', '0x1'), /governors without coins cannot vote/);
});

await accept('pool, a group that votes for the rules v2', { funded: false, withoutFeatures: kSinceExecutionV2 }, async chain => {
  const enable = ['setting', 'feature_execution_v2', '1'];
  chain.children = await chain.all(node => chain.startNode(node));
  await connected(chain);
  await rejects(decide(chain, 'mint', payee, 1), /feature_execution_v2/);
  await stopNode(chain.children[3]);
  await until('node3 is gone', 20_000, async () => Number(await rpc(chain.web3(0), 'net_peerCount')) === 2);
  await rejects(decide(chain, ...enable), /version of node \w+ is unknown/);
  chain.children[3] = chain.startNode(3);
  await connected(chain);
  await decide(chain, ...enable);
  await stages.drained(chain);
  await enableIdentityV2(chain);
  await stages.variants(chain);
  match(foundGroup(chain, 'later'), /execution_v2 = 1/);
});
