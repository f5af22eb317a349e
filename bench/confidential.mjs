#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Confidential transfers that all conflict: one bank pays another, and each transfer spends the previous one's remainder.
// The proofs are created before the clock starts.
//   --txs 200   --rounds 3   --nodes 4   --form air
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { client } from '../tests/confidential/client.mjs';
import { Chain, accounts, ethers, now, option, post, root, rpc, until } from '../tests/e2e/harness/chain.mjs';
import { cpuUs, summary, table, total } from './figures.mjs';

const { BUCKET_SIZE, ENCRYPTED_AMOUNT_SIZE, SecretKey, encodeContext, fromHex, proveKey, proveTransfer } = client;
const [txs, rounds, nodes] = [option('txs', 200), option('rounds', 3), option('nodes', 4)];
const kDeposit = 1_000_000_000n;
const [admin, payer, payee] = accounts;
const [auditorKey, payerKey, payeeKey] = [1, 2, 3].map(byte => new SecretKey(Buffer.alloc(32, byte)));

const chain = await Chain.make({ nodes });
const nonces = new Map();

/** @param {ethers.HDNodeWallet} account @param {string | null} to @param {string} data */
function sign(account, to, data) {
  const nonce = nonces.get(account) ?? 0;
  nonces.set(account, nonce + 1);
  return account.signTransaction({ type: 2, chainId: 20200, nonce, to, data, gasLimit: to ? 3_000_000 : 10_000_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 });
}

/** Sends signed transactions, and returns the last one's receipt once every node has it. @param {string[]} raws */
async function submit(raws) {
  const requests = raws.map((raw, id) => ({ jsonrpc: '2.0', id, method: 'eth_sendRawTransaction', params: [raw] }));
  await post(chain.web3(0), JSON.stringify(requests), 600_000);
  const hash = ethers.keccak256(raws[raws.length - 1]);
  const receiptAt = (/** @type {number} */ node) => rpc(chain.web3(node), 'eth_getTransactionReceipt', hash);
  await chain.all(node => until('the last receipt', 600_000, () => receiptAt(node)));
  const receipt = await receiptAt(0);
  assert.equal(receipt.status, '0x1');
  return receipt;
}

/** @param {string} name @param {unknown[]} args */
async function deploy(name, ...args) {
  const directory = join(chain.dir, 'artifacts');
  chain.run('contract', 'compile', join(root, `contracts/src/finance/${name}.sol`), '--out', directory);
  const artifact = JSON.parse(readFileSync(join(directory, `${name}.json`), 'utf8'));
  const factory = ethers.ContractFactory.fromSolidity(artifact), abi = factory.interface;
  const { contractAddress: to } = await submit([await sign(admin, null, (await factory.getDeployTransaction(...args)).data)]);
  /** @type {(account: ethers.HDNodeWallet, method: string, ...values: unknown[]) => Promise<string>} */
  const signCall = (account, method, ...values) => sign(account, to, abi.encodeFunctionData(method, values));
  /** @type {(method: string, ...values: unknown[]) => Promise<any>} */
  const call = async (method, ...values) =>
    abi.decodeFunctionResult(method, await rpc(chain.web3(0), 'eth_call', { to, data: abi.encodeFunctionData(method, values) }, 'latest'))[0];
  return { address: to, signCall, call, send: async (/** @type {Parameters<typeof signCall>} */ ...values) => submit([await signCall(...values)]) };
}

async function deployToken() {
  const holders = await deploy('HolderList', admin.address);
  const token = await deploy('ConfidentialToken', 'Cash', 'EUR', 2, admin.address, holders.address);
  const domain = fromHex(await token.call('domain'));
  await holders.send(admin, 'setAdmitted', [payer.address, payee.address], true);
  await token.send(admin, 'grantRole', await token.call('ISSUER_ROLE'), admin.address);
  await token.send(admin, 'setAuditor', auditorKey.publicKey, proveKey(domain, auditorKey, encodeContext({ operation: 'setAuditor', epoch: 1 })));
  for (const [account, key] of [[payer, payerKey], [payee, payeeKey]])
    await token.send(account, 'register', key.publicKey, proveKey(domain, key, encodeContext({ operation: 'register', account: account.address })));
  await token.send(admin, 'mint', payer.address, kDeposit, '');
  await token.send(payer, 'deposit', kDeposit);
  await token.send(payer, 'seal');
  return { token, domain };
}

try {
  chain.start();
  const { token, domain } = await deployToken();
  let bucket = fromHex((await token.call('bucketsOf', payer.address, 0, 1))[0].data), counter = 0n;
  const signTransfer = () => {
    const bucketIds = [counter + 1n];
    const context = encodeContext({ operation: 'transfer', account: payer.address, counterparty: payee.address, counter, epoch: 1, bucketIds });
    const spend = { domain, key: payerKey, auditorKey: auditorKey.publicKey, buckets: [bucket], balance: kDeposit - counter, amount: 1n, context };
    const payload = proveTransfer(spend, payeeKey.publicKey);
    bucket = payload.subarray(ENCRYPTED_AMOUNT_SIZE, ENCRYPTED_AMOUNT_SIZE + BUCKET_SIZE);
    counter++;
    return token.signCall(payer, 'confidentialTransfer', payee.address, bucketIds, payload, '');
  };
  const pids = chain.allPids(), rates = [], cpuMs = [];
  let gas = 0;
  for (let round = 0; round < rounds; round++) {
    const raws = await Promise.all(Array.from({ length: txs }, signTransfer));
    const cpuBefore = total(pids, cpuUs), began = now();
    // The last transfer succeeds only if all before it did.
    gas = Number((await submit(raws)).gasUsed);
    rates.push(1000 * txs / (now() - began));
    cpuMs.push((total(pids, cpuUs) - cpuBefore) / 1000 / txs / nodes);
  }
  console.log(table(['Nodes', 'Throughput (tx/s)', 'CPU per transfer and node (ms)', 'Gas per transfer'],
    [[nodes, summary(rates, 0), summary(cpuMs, 1), gas.toLocaleString('en')]]));
} finally {
  chain.end();
}
