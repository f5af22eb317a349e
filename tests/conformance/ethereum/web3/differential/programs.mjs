// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Many random contracts a transaction: it creates them, calls them, and logs of each call whether it succeeded, what gas it
// took and the hash of its output. Afterwards balances, codes and slots are read.
import { ethers } from '../../../../e2e/harness/chain.mjs';
import { Assembler } from './assembler.mjs';
import { hex } from './ground.mjs';
import { differences } from './peers.mjs';
import { randomContract } from './program.mjs';
import { Random } from './random.mjs';
import { Account } from './signing.mjs';

export const perTransaction = 32;
const callsEach = 48, callGas = 120_000, gasLimit = 16_000_000, batch = 25;

function world(seed, number) {
  const random = new Random(seed, number);
  const account = new Account(BigInt(ethers.id(`program ${seed} ${number}`)) >> 8n);
  const harness = ethers.getCreateAddress({ from: account.address, nonce: 0 });
  const contracts = Array.from({ length: perTransaction }, (_, i) => ethers.getCreateAddress({ from: harness, nonce: i + 1 }));
  return { random, account, names: { sender: account.address, harness, contracts } };
}

// The transaction's code: creates, calls, and creates the last one.
function harness(random, names) {
  const code = new Assembler(), pieces = [];
  const copy = bytes => {
    pieces.push(bytes);
    code.push(bytes.length), code.pushLabel(`piece${pieces.length - 1}`).put(0, 'CODECOPY');
  };
  const create = busy => {
    const contract = randomContract(random, names, busy);
    copy(contract);
    code.put(contract.length, 0, random.chance(30) ? 5 : 0, 'CREATE POP');
  };
  for (let i = 1; i < perTransaction; i++) create(false);
  for (let i = 0; i < callsEach; i++) {
    const size = random.pick([0, 4, 36, 68]);
    if (size) copy(random.bytes(size));
    code.put('GAS', 0, 0, size, 0, random.chance(80) ? 0 : 1, names.contracts[i % (perTransaction - 1)], callGas, 'CALL');
    // success, gas: topics of a log, with the output's hash
    code.put('GAS SWAP1 SWAP2 SUB RETURNDATASIZE', 0, 0, 'RETURNDATACOPY RETURNDATASIZE', 0, 'KECCAK256', 0, 0, 'LOG3');
  }
  create(true);
  code.put('STOP');
  pieces.forEach((bytes, i) => code.label(`piece${i}`).data(bytes));
  return code.code();
}

async function observe(peer, worlds, txs, ground) {
  const sent = await peer.send(txs.map(tx => tx.raw));
  const receipts = await peer.receipts(txs.map(tx => tx.hash));
  const states = await ground.inspect(peer, worlds.map(({ names }) => [...names.contracts, names.harness, names.sender]));
  const nonces = await peer.ask(worlds.map(({ names }, i) => ['eth_getTransactionCount', names.contracts[i % perTransaction], 'latest']));
  return worlds.map((_, i) => ({ refused: Boolean(sent[i].error), receipt: receipts[i], state: states[i], nonce: nonces[i] }));
}

// Compares transactions `from` to `from + count`; `report` hears of each that differs.
export async function comparePrograms({ ground, seed, from, count, report }) {
  const seen = { calls: 0, succeeded: 0, gas: 0 };
  for (let first = from; first < from + count; first += batch) {
    const worlds = Array.from({ length: Math.min(batch, from + count - first) }, (_, i) => world(seed, first + i));
    const txs = worlds.map(({ random, account, names }) =>
      account.transaction({ type: 0, nonce: 0, to: null, value: 200, gasLimit, data: hex(harness(random, names)) }));
    await ground.run(worlds.map(({ names }) => ({ to: names.sender, value: 300 })));
    const [ours, theirs] = await Promise.all(ground.peers.map(peer => observe(peer, worlds, txs, ground)));
    ours.forEach((mine, i) => {
      const wrong = differences(mine, theirs[i]);
      if (wrong.length) report(`--sequences 0 --programs ${perTransaction} --from ${first + i}`, wrong);
      const results = (mine.receipt?.logs ?? []).filter(log => log.address === worlds[i].names.harness.toLowerCase());
      seen.calls += results.length;
      seen.succeeded += results.filter(log => BigInt(log.topics[2]) === 1n).length;
      seen.gas += Number(mine.receipt?.gasUsed ?? 0);
    });
  }
  return seen;
}
