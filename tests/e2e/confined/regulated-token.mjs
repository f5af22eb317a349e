// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A confined customer of the regulated token, with the policy of docs/operate/access-control.md.
import { deepEqual, equal, ok, rejects } from 'node:assert/strict';
import { kAccessDenied, kAdminRole, newKey, writePolicy } from '../harness/access.mjs';
import { accounts, ethers, rpc, until } from '../harness/chain.mjs';
import { deployRegulatedToken } from '../harness/regulated-token.mjs';

const [issuer, customer, neighbour] = accounts;
const [listAddress, tokenAddress] = [0, 1].map(nonce => ethers.getCreateAddress({ from: issuer.address, nonce }));
const customerKey = newKey(), issuerKey = newKey();
const policy = `${kAdminRole}
[contract euro]
address = ${tokenAddress}
functions = myBalance(), decimals(), symbol(), transferWithReference(address,uint256,string)

[contract holders]
address = ${listAddress}
functions = isAdmitted(address)

[role customer]
classes = status, read, send, subscribe
confined = yes
contracts = euro, holders

[client customer]
role = customer
accounts = ${customer.address}
keys = ${customerKey.entry}

[client issuer]
role = admin
keys = ${issuerKey.entry}
`;

/** @param {import('../harness/chain.mjs').Chain} chain */
export async function checkRegulatedToken(chain) {
  writePolicy(chain, 0, policy);
  chain.start();
  const urls = [issuerKey, customerKey].map(({ key }) => `${chain.web3(0)}/key/${key}`);
  await until('the node serves clients', 60_000, () => rpc(urls[0], 'eth_blockNumber'));
  const [full, confined] = urls.map(url => new ethers.JsonRpcProvider(url, undefined, { pollingInterval: 50, cacheTimeout: -1 }));
  try {
    const { token } = await deployRegulatedToken(chain, issuer.connect(full), [issuer, customer, neighbour].map(one => one.address));
    await (await token.mint(issuer.address, 1000, 'SECRET-1')).wait();
    await (await token.transferOnceBatch([[neighbour.address, 70, 'SECRET-2'], [customer.address, 50, 'SALARY']])).wait();
    const own = token.connect(customer.connect(confined));
    await (await own.transferWithReference(neighbour.address, 20, 'RENT')).wait();

    equal(await own.myBalance(), 30n);
    const payments = await own.queryFilter('ReferencedTransfer', 0);
    deepEqual(payments.map((/** @type {any} */ log) => [...log.args]),
      [[issuer.address, customer.address, 50n, 'SALARY'], [customer.address, neighbour.address, 20n, 'RENT']]);
    const secret = Buffer.from('SECRET').toString('hex');
    const [allLogs, ownLogs] = await Promise.all(urls.map(url => rpc(url, 'eth_getLogs', { fromBlock: '0x0' })));
    ok(JSON.stringify(allLogs).includes(secret));
    ok(!JSON.stringify(ownLogs).includes(secret));
    const isDenied = (/** @type {any} */ error) => error.info.error.code === kAccessDenied;
    await rejects(own.balanceOf(neighbour.address), isDenied);
    await rejects(token.connect(confined).myBalance({ from: neighbour.address }), isDenied);
  } finally {
    full.destroy();
    confined.destroy();
  }
}
