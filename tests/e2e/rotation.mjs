#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A committee rotates while clients work, also with a working sealer killed, and no transaction is lost. The dead node leaves,
// misses its turn and gets no seat until it is back. An idle chain stays idle. `--switch` begins as a PBFT group.
//   --nodes 7 --working 4 --period 10 --rounds 20 --gap-ms 10000        a large group: --nodes 40 --working 7
const { accept, accounts, assert, ethers, option, rpc, sleep, until } = await import('./harness/chain.mjs');
const { Client } = await import('./harness/load.mjs');

const nodes = option('nodes', 7), seats = option('working', 4), period = option('period', 10), rounds = option('rounds', 20);
const switches = process.argv.includes('--switch');
const kPatienceMs = 40_000 * nodes;   // a missed turn counts for two rotations a node
const systemConfig = new ethers.Interface(['function setValueByKey(string,string)']);
const genesis = switches ? { consensus: 'pbft' } : { consensus: 'rpbft', args: ['--epoch-sealers', String(seats), '--epoch-blocks', String(period)] };

await accept('rotation', { nodes, ...genesis }, async chain => {
  chain.start();
  await until('all are connected', kPatienceMs, () => chain.status().every(node => node.peers === nodes - 1));
  const ask = (method, ...params) => rpc(chain.native(0), method, 'group0', '', ...params);
  const status = async (i = 0) => JSON.parse(await rpc(chain.native(i), 'getConsensusStatus', 'group0', ''));
  const rotation = async () => (await status()).rotation;
  const listed = async type => (await ask('getNodeListByType', type)).map(one => one.nodeID);
  const working = () => listed('consensus_sealer');
  const ids = await chain.all(async i => (await status(i)).nodeID);
  let nonce = 0;
  const set = async (key, value) => {
    const data = ethers.concat([systemConfig.encodeFunctionData('setValueByKey', [key, String(value)]), ethers.encodeBytes32String('accept:irreversible')]);
    const tx = { type: 2, chainId: 20200, nonce: nonce++, to: ethers.toBeHex(0x1000, 20), data, gasLimit: 1_000_000 };
    const hash = await rpc(chain.web3(0), 'eth_sendRawTransaction', await accounts[8].signTransaction(tx));
    await until(`${key} is set`, kPatienceMs, () => rpc(chain.web3(0), 'eth_getTransactionReceipt', hash));
    assert((await ask('getSystemConfigByKey', key)).value === String(value), `${key} was refused`);
  };
  const underLoad = async (what, work) => {
    const clients = [0, 1, 2].map(i => new Client(chain.web3(i), accounts[i]));
    try {
      await Promise.race([work(), ...clients.map(client => client.running)]);
    } finally {
      await Promise.all(clients.map(client => client.stop()));
    }
    await chain.agree(kPatienceMs, node => node.running);
    for (const client of clients) await client.checkAt(chain.web3(3));
    const gap = Math.round(Math.max(...clients.map(client => client.longestReceiptMs)));
    console.log(`${what}: round ${(await rotation()).round}, ${clients.flatMap(client => client.receipts).length} transfers, the longest took ${gap} ms`);
    assert(gap < option('gap-ms', 10_000), `a client waited ${gap} ms`);
  };

  if (switches) {
    const settings = { allow_rpbft: 1, feature_rpbft_epoch_sealer_num: seats, feature_rpbft_epoch_block_num: period, feature_rpbft: 1 };
    for (const [key, value] of Object.entries(settings)) await set(key, value);
    await chain.agree(kPatienceMs);
  }
  assert((await ask('getSystemConfigByKey', 'feature_rpbft')).value === '1', 'feature_rpbft is off');
  assert(String(await listed('consensus_candidate_sealer')) === String(ids.slice(seats)), 'the first nodes should work, and the others wait');
  const shown = chain.status();
  assert(shown.every((node, i) => node.consensus === 'rpbft' && node.role === (i < seats ? 'sealer' : 'candidate')), JSON.stringify(shown));

  await underLoad('all run', () => until(`${rounds} rotations`, kPatienceMs, async () => (await rotation()).round >= rounds));

  const victim = nodes - 1, pid = chain.pids()[victim], works = async () => (await working()).includes(ids[victim]);
  await underLoad('one is killed', async () => {
    await set(`term_weight.${ids[victim]}`, 1_000_000);
    await until('the favourite of the draw works', kPatienceMs, works);
    process.kill(pid, 'SIGKILL');
    await set('rpbft_turn_ms', 2000);
    await until('it has left and missed its next turn', kPatienceMs, async () => (await rotation()).missedTurns.some(one => one.nodeID === ids[victim]));
    const { round } = await rotation();
    await until('the others rotate on', kPatienceMs, async () => await works() || (await rotation()).round >= round + 2);
    assert(!await works(), 'a dead node has a seat');
  });

  chain.start();
  await underLoad('it is back, and another one goes', async () => {
    await until('it works again', kPatienceMs, works);
    const leaver = (await working()).find(id => id !== ids[victim]);
    const demoted = (await chain.jsonLater('node', 'demote', chain.dir, `node${ids.indexOf(leaver)}`)).groups[0];
    assert(demoted.sealers === nodes - 1, JSON.stringify(demoted));
    await until('its seat is taken', kPatienceMs, async () => (await working()).filter(id => id !== leaver).length === seats);
  });

  await set('feature_rpbft_epoch_block_num', 1);
  await until('the chain comes to rest after a rotation', 60_000, async () => {
    const { blockNumber } = await rotation();
    await sleep(2000);
    return await ask('getBlockNumber') === blockNumber;
  });
});
