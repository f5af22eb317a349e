// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Payments that are pending while a vote changes the group's Ethereum chain ID.
import assert from 'node:assert/strict';
import { accounts, rpc, until } from '../harness/chain.mjs';
import { balanceOf, command, payee, Signer, startProxy } from './fixture.mjs';

/** @param {import('../harness/chain.mjs').Chain} chain */
export async function chainId(chain) {
  chain.start();
  for (const { address } of accounts.slice(0, 2)) chain.run('proposal', 'new', chain.dir, 'mint', address, '10');
  const url = chain.web3(0), lost = new Set();
  let isLosing = true;
  const proxy = await startProxy(url, body => {
    if (!isLosing || !body.includes('sendRaw')) return 'pass';
    for (const n of [1, 2, 3]) if (body.includes(payee(n).slice(2))) lost.add(n);
    return 'lose request';
  });
  // One signer keeps running. The other, and a command, start again after the vote.
  const running = await Signer.make(chain, [proxy]), restarted = await Signer.make(chain, [proxy], { name: 'restarted' });
  const transfer = ['transfer', payee(3), '1', '--id', 'c', '--from', 'test1', '--rpc', proxy];
  try {
    await Promise.all([running.start(), restarted.start()]);
    for (const [n, signer] of [running, restarted].entries()) signer.batch([signer.payment(`id${n}`, payee(n + 1))]).catch(() => undefined);
    const interrupted = command(chain, ...transfer);
    await until('all payments are signed', 30_000, () => lost.size === 3);
    interrupted.interrupt();
    await Promise.all([interrupted, restarted.kill()]);

    chain.run('proposal', 'new', chain.dir, 'setting', 'web3_chain_id', '777');
    await until('the chain ID changes', 30_000, async () => Number(await rpc(url, 'eth_chainId')) === 777);
    assert.equal(Number(await rpc(url, 'hanse_getGenesisChainId')), 20200);
    isLosing = false;
    await restarted.start();
    await until('the signers finish their payments', 30_000, async () => await balanceOf(url, payee(1)) + await balanceOf(url, payee(2)) === 2);
    for (let repeat = 0; repeat < 2; repeat++) {
      const { status, stderr } = await command(chain, ...transfer);
      assert.equal(status, 0, stderr);
      for (const [n, signer] of [running, restarted].entries()) assert((await signer.batch([signer.payment(`id${n}`, payee(n + 1))]))[0].result);
    }
    assert.deepEqual(await Promise.all([1, 2, 3].map(n => balanceOf(url, payee(n)))), [1, 1, 1]);
  } finally {
    await Promise.all([running, restarted].map(signer => signer.process && signer.kill()));
  }
}
