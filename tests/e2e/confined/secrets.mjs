// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A ledger that holds secrets, the policy of its two readers, and a search for the secrets in responses.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { compiled } from '../../conformance/ethereum/web3/contracts.mjs';
import { kAdminRole, newKey } from '../harness/access.mjs';
import { accounts, assert, ethers, root, until } from '../harness/chain.mjs';
import { accessListOf } from '../payments/fixture.mjs';

// The FISCO BCOS 2.x API serves only groups whose ID is a number.
export const kGroup = '1';
export const kPaymentId = 'invoice-1';
export const [owner, customer, victim] = accounts;
export const { contracts } = compiled(
  ['e2e/confined/Vault.sol', 'conformance/ethereum/web3/contracts/Multicall.sol'], join(root, 'tests'));
export const [vault, multicall, unlisted] = [0, 1, 2].map(nonce => ethers.getCreateAddress({ from: owner.address, nonce }));
export const vaultAbi = new ethers.Interface(contracts.Vault.abi), multicallAbi = new ethers.Interface(contracts.Multicall.abi);
export const tableAbi = new ethers.Interface([
  'function createKVTable(string, string, string)', 'function openTable(string) view returns (address)',
  'function set(string, string)', 'function get(string) view returns (bool, string)']);
const kTableManager = '0x0000000000000000000000000000000000001002';

export const confinedKey = newKey(), fullKey = newKey();
export const policy = `${kAdminRole}
[contract vault]
address = ${vault}
functions = myBalance(), transfer(address,uint256), attempt(address,bytes)

[contract multicall]
address = ${multicall}
functions = aggregate3((address,bool,bytes)[])

[role customer]
classes = *
confined = yes
contracts = vault, multicall

[client customer]
role = customer
accounts = ${customer.address}
keys = ${confinedKey.entry}

[client auditor]
role = admin
keys = ${fullKey.entry}
`;

// Each is 32 characters of text, so that it fits both a string and a bytes32.
const texts = Object.fromEntries(['storage', 'input', 'logTopic', 'logData', 'revertReason', 'table', 'pool', 'code']
  .map(name => [name, randomBytes(16).toString('hex')]));
/** @param {string} name */
export const secretWord = name => ethers.hexlify(Buffer.from(texts[name]));
const secretBalance = BigInt(`0xa${randomBytes(7).toString('hex')}`);
export const richAccount = ethers.Wallet.createRandom().address;

/** @param {string} url */
export const providerFor = url => new ethers.JsonRpcProvider(url, undefined, { pollingInterval: 50, cacheTimeout: -1 });

/**
 * @typedef {object} Planted
 * @property {string} table The address of the user table.
 * @property {any[]} receipts Of the transactions that hold or return a secret.
 * @property {string} pooled The hash of a transaction that stays in the pool.
 * @property {Record<string, string[]>} secrets The spellings of each secret, in lower case.
 */

/** Plants the secrets through a URL that has full access. @param {string} url @returns {Promise<Planted>} */
export async function plantSecrets(url) {
  const provider = providerFor(url);
  /** @param {any} wallet @param {object} transaction */
  const send = async (wallet, transaction) => {
    const { hash } = await wallet.connect(provider).sendTransaction({ gasLimit: 3_000_000, ...transaction });
    // provider.waitForTransaction() can miss the block, and an idle chain creates no other.
    await until(`${hash} has a receipt`, 60_000, () => provider.getTransactionReceipt(hash));
    return provider.getTransactionReceipt(hash);
  };
  /** @param {any} wallet @param {string} name @param {unknown[]} args */
  const sendToVault = (wallet, name, ...args) => send(wallet, { to: vault, data: vaultAbi.encodeFunctionData(name, args) });

  await send(owner, { data: contracts.Vault.bytecode });
  await send(owner, { data: contracts.Multicall.bytecode });
  await send(owner, { data: contracts.Unlisted.bytecode + secretWord('code').slice(2) });
  await send(owner, { to: kTableManager, data: tableAbi.encodeFunctionData('createKVTable', ['secrets', 'key', 'value']) });
  const table = await new ethers.Contract(kTableManager, tableAbi, provider).openTable('/tables/secrets');
  const hidden = await send(victim, { to: richAccount, value: secretBalance, data: secretWord('input'), type: 1, accessList: accessListOf(kPaymentId) });
  const receipts = [
    hidden,
    await send(owner, { to: table, data: tableAbi.encodeFunctionData('set', ['key', texts.table]) }),
    await sendToVault(owner, 'plant', secretWord('storage'), secretWord('logTopic'), secretWord('logData'), texts.revertReason),
    await sendToVault(owner, 'transfer', customer.address, 1000),
    // The customer's key could also have sent these through another node.
    await sendToVault(customer, 'transfer', victim.address, 1),
    await sendToVault(customer, 'peek'),
    await sendToVault(customer, 'complain'),
  ];
  assert(receipts.map(receipt => receipt.status).join('') === '1111110', 'a transaction has an unexpected status');
  const stuck = await victim.connect(provider).sendTransaction({ to: customer.address, value: 1, nonce: 5, gasLimit: 50_000, data: secretWord('pool') });
  provider.destroy();

  const secrets = Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, [text, secretWord(name).slice(2)]]));
  secrets.balance = [secretBalance.toString(16), secretBalance.toString()];
  secrets.transactionHash = [hidden.hash.slice(2)];
  const funded = accounts[7].address.slice(2).toLowerCase();
  secrets.genesisAccount = [funded, Buffer.from(funded).toString('hex')];
  return { table, receipts, pooled: stuck.hash, secrets };
}

/** Returns the names of the secrets that a response contains. @param {Planted} planted @param {string} response */
export function secretsIn({ secrets }, response) {
  const text = response.toLowerCase();
  return Object.keys(secrets).filter(name => secrets[name].some(spelling => text.includes(spelling)));
}
