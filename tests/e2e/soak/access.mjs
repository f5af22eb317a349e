// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Enables access control on running nodes (docs/operate/access-control.md), and keeps checking what restricted clients see.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { callWith } from '../harness/access.mjs';
import { sleep } from '../harness/chain.mjs';
import { editFile } from './consortium.mjs';

const customerRole = token => `
[contract token]
address = ${token}
functions = transfer(address,uint256)

[role customer]
classes = status, read
confined = yes
contracts = token
`;

async function addClient(network, node, name, ...options) {
  const file = network.newPath('key');
  await network.run('client', 'add', node.dir, name, '--key-file', file, ...options);
  return readFileSync(file, 'utf8').trim();
}

export async function secureNode(network, node) {
  const { address, holders } = network.tokenLoad;
  await network.run('certificate', 'web3', node.dir, '--host', node.host);
  await network.run('client', 'init', node.dir);
  editFile(join(node.dir, 'conf/access.ini'), text =>
    text.replace(/^certificates = .*\n/m, '').replace('[access]\n', '[access]\ncertificates = app\n') + customerRole(address));
  node.keys = {
    payments: await addClient(network, node, 'payments', '--role', 'app'),
    customer: await addClient(network, node, 'customer', '--role', 'customer', '--account', holders[0].wallet.address),
    former: await addClient(network, node, 'former', '--role', 'app'),
  };
  await network.run('client', 'revoke', node.dir, 'former');
}

// A process may be down at any time, so a failed request is not an error. Returns whether the customer saw its own data.
async function probeWeb3(node, url, { acknowledged, holders }) {
  const query = (client, ...request) => callWith(url, node.web3Options(client), ...request).then(({ json }) => json?.result, () => undefined);
  const [own, foreign] = acknowledged[0];
  for (const client of ['anonymous', 'former', 'customer'])
    assert(!await query(client, 'eth_getTransactionReceipt', foreign.hash), `${url} shows another account's receipt to the ${client} client`);
  const logs = await query('customer', 'eth_getLogs', { blockHash: foreign.blockHash });
  const account = holders[0].wallet.address.slice(2).toLowerCase();
  for (const { topics } of logs ?? []) assert(topics.some(topic => topic.endsWith(account)), `${url} shows another account's log to the customer`);
  return Boolean(logs && await query('customer', 'eth_getTransactionReceipt', own.hash));
}

// Probes a node until `signal` aborts, including while its processes start. Returns the number of complete probes.
export async function watchAccess(network, node, signal) {
  let count = 0;
  for (; !signal.aborted; await sleep(1000)) {
    // A site's directories change while it gains or loses a service.
    const urls = await Promise.resolve().then(() => node.web3Urls).catch(() => []);
    for (const url of urls) count += Number(await probeWeb3(node, url, network.tokenLoad));
    const { ok } = await node.page('api/v1/blocks?group=group0').catch(() => ({ ok: false }));
    assert(!ok, `the console of ${node.dir} shows blocks without a login`);
  }
  return count;
}
