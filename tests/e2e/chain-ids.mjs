#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A signature counts on one chain only. Two chains have default settings, and each rejects what was signed for the other.
import assert from 'node:assert/strict';
import { accept, accounts, rpc } from './harness/chain.mjs';
import { signNative } from './history/native.mjs';
import { chainId as changeChainId } from './payments/chain-id.mjs';

const options = { nodes: 1, funded: false, hasOwnIds: true }, [payer, payee] = accounts;
const sendWeb3 = async (url, chainId) =>
  rpc(url, 'eth_sendRawTransaction', await payer.signTransaction({ type: 0, chainId, to: payee.address, gasLimit: 21_000 }));

// Adds a group, and returns the chain's FISCO BCOS ID and the Ethereum ID of each group.
async function start(chain) {
  chain.start();
  const added = chain.json('group', 'new', chain.dir, 'added');
  const native = await chain.chainId();
  assert.match(native, /^chain0-[0-9a-f]{12}$/);
  assert.equal(await chain.chainId('added'), native);
  return { native, web3: [BigInt(await rpc(chain.web3(0), 'eth_chainId')), BigInt(added.web3_chain_id)] };
}

await accept('chain IDs, the first chain', options, async test => {
  const testIds = await start(test);
  await accept('chain IDs, the second chain', options, async live => {
    const liveIds = await start(live);
    assert.equal(new Set([20200n, ...testIds.web3, ...liveIds.web3]).size, 5);

    await assert.rejects(sendWeb3(live.web3(0), testIds.web3[0]), /chain/i);
    await assert.rejects(sendWeb3(live.web3(0), 0), new RegExp(`RawTransactionManager.*${liveIds.web3[0]}L`));
    await sendWeb3(live.web3(0), liveIds.web3[0]);

    const sendNative = chain => rpc(live.native(0), 'sendTransaction', 'group0', '',
      signNative(payer.signingKey, { chain, blockLimit: 500, nonce: '1', to: payee.address, input: '0x' }).encoded, false);
    await assert.rejects(sendNative(testIds.native), /chain/i);
    assert.equal((await sendNative(liveIds.native)).status, 0);
  });
});

for (const withoutFeatures of [[], ['payment_ids']])
  await accept(`chain IDs, pending payments ${withoutFeatures.length ? 'without' : 'with'} payment IDs`, { nodes: 1, funded: false, withoutFeatures }, changeChainId);
