// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A back office receives one customer's payments by webhook, through a node's failure, and has them sent again.
import { deepStrictEqual as same, match } from 'node:assert';
import { join } from 'node:path';
import { accept, accounts, ethers, until } from '../harness/chain.mjs';
import { deployRegulatedToken } from '../harness/regulated-token.mjs';

const [issuer, customer, neighbour] = accounts;

async function checkReceiver(context, chain, token) {
  const pay = async (to, reference) => (await token.mint(to.address, 100, reference)).wait();
  const target = await context.newExport('webhook',
    { source: `url = ${chain.web3(0)}, ${chain.web3(1)}`, mapping: `[token.euro]\naddress = ${token.target}` });
  const sink = target.sections.sink;
  target.configure({ sink: [sink, `accounts = ${customer.address}`] });
  const references = async () => (await target.rows('euro_payments')).map(row => row.reference);
  const awaitReference = reference => until(`${reference} arrives`, 60_000, async () => (await references()).includes(reference));

  await pay(neighbour, 'OTHER');
  const { blockNumber } = await pay(customer, 'A');
  const exporter = target.start();
  await awaitReference('A');
  await chain.jsonLater('chain', 'stop', join(chain.dir, 'node0'));
  await pay(customer, 'B');
  await awaitReference('B');
  same(await references(), ['A', 'B']);
  same((await target.rows('logs')).length, 5, 'the admission, and two logs of each payment');
  same(await target.rows('blocks'), []);
  same((await target.json('status')).source, chain.web3(1));
  match(exporter.stderr, new RegExp(`reading from ${chain.web3(1)}`));

  await target.json('replay', '--from-block', String(blockNumber + 1));
  same(await references(), ['A', 'B', 'B']);
  target.configure({ sink: [sink, `accounts = ${neighbour.address}`] });
  await target.json('replay', '--from-block', '0', '--to-block', String(blockNumber));
  await pay(customer, 'C');
  await awaitReference('C');
  same(await references(), ['A', 'B', 'B', 'OTHER', 'C']);
  same((await exporter.stop()).status, 0);
}

export default async function (context) {
  if (!context.sinks.includes('webhook')) return;
  await accept('a webhook gets only the rows of its accounts, from any node, and again in a replay',
    { nodes: 3, form: 'air', consensus: 'raft' }, async chain => {
      chain.start();
      const provider = new ethers.JsonRpcProvider(chain.web3(2), undefined, { pollingInterval: 100, cacheTimeout: -1 });
      try {
        const { token } = await deployRegulatedToken(chain, issuer.connect(provider), [customer.address, neighbour.address]);
        await checkReceiver(context, chain, token);
      } finally {
        provider.destroy();
      }
    });
}
