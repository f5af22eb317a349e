#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Random programs and random sequences of transactions, on Hanse and on anvil: every difference is shown with what repeats it.
import { accept, accounts, assert, option } from './harness/chain.mjs';
import { Ground } from '../conformance/ethereum/web3/differential/ground.mjs';
import { Peer, startAnvil } from '../conformance/ethereum/web3/differential/peers.mjs';
import { comparePrograms, perTransaction } from '../conformance/ethereum/web3/differential/programs.mjs';
import { compareSequences } from '../conformance/ethereum/web3/differential/sequences.mjs';
import { Account } from '../conformance/ethereum/web3/differential/signing.mjs';

const seed = option('seed', 1), from = option('from', 0), programs = option('programs', 100_000), sequences = option('sequences', 20_000), shownMax = 10;

await accept('differential', { nodes: 1 }, async chain => {
  chain.start();
  const anvil = await startAnvil();
  let differing = 0;
  const report = (repeat, lines) => {
    if (++differing <= shownMax) console.log(`differs: ./dev accept differential --seed ${seed} ${repeat}\n  ${lines.join('\n  ')}`);
  };
  const timed = async (what, run) => {
    const started = performance.now(), seen = await run();
    console.log(`${what} in ${((performance.now() - started) / 1000).toFixed(0)} s: ${Object.entries(seen).map(([name, count]) => `${count} ${name}`).join(', ')}`);
  };
  try {
    const ground = new Ground([new Peer('hanse', chain.web3(0)), anvil], new Account(accounts[0].privateKey));
    await ground.prepare();
    await timed(`${programs} programs`, () => comparePrograms({ ground, seed, from, count: Math.ceil(programs / perTransaction), report }));
    await timed(`${sequences} sequences`, () => compareSequences({ ground, seed, from, count: sequences, report }));
  } finally {
    anvil.stop();
  }
  assert(differing === 0, `${differing} differ`);
});
