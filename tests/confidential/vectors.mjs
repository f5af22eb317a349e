// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates valid and invalid operations with the JavaScript client. To record them for the node's tests:
//   node vectors.mjs > vectors-js.json
import { fileURLToPath } from 'node:url';
import { client } from './client.mjs';

const { G, SecretKey, toHex, uint64 } = client;

export const [sender, recipient, auditor] = [1, 2, 3].map(byte => new SecretKey(Buffer.alloc(32, byte)));
export const domain = client.domainOf('chain0', 'group0', 20200n, `0x${'11'.repeat(20)}`);

/** Returns the bucket of public deposits whose chunks add up to these values. */
export const publicBucket = chunks => Buffer.concat(chunks.map(chunk => Buffer.concat([G.multiplyUnsafe(chunk).toBytes()], 96)));

export function createVectors() {
  const context = Buffer.from('context');
  const common = { domain, auditorKey: auditor.publicKey, context };
  const full = publicBucket(client.chunksOf(client.AMOUNT_MAX));
  const received = client.proveTransfer({ ...common, key: recipient, buckets: [full], balance: client.AMOUNT_MAX, amount: 2n ** 63n + 70_000n }, sender.publicKey);
  const list = [client.creditOf(received.subarray(0, 512)), publicBucket([131_070n, 0n, 0n, 0n])];
  const balance = 2n ** 63n + 201_070n;
  const buckets = Buffer.concat(list);
  const spend = { ...common, key: sender, buckets: list, balance };
  const disclose = (reader, key) => client.proveDisclosure({ domain, reader, buckets: list, amount: balance, context }, key);

  const key = { key: sender.publicKey, context, proof: client.proveKey(domain, sender, context) };
  const transfer = { senderKey: sender.publicKey, recipientKey: recipient.publicKey, auditorKey: auditor.publicKey, buckets, context,
    payload: client.proveTransfer({ ...spend, amount: 123_456_789_012_345n }, recipient.publicKey) };
  const withdrawal = { ownerKey: sender.publicKey, auditorKey: auditor.publicKey, buckets, amount: uint64(balance), context,
    payload: client.proveWithdrawal({ ...spend, amount: balance }) };
  const byOwner = { key: sender.publicKey, reader: Uint8Array.of(0), buckets, amount: uint64(balance), context, proof: disclose('owner', sender) };
  const byAuditor = { ...byOwner, key: auditor.publicKey, reader: Uint8Array.of(1), proof: disclose('auditor', auditor) };
  const foreignRange = Buffer.concat([transfer.payload.subarray(0, 1600), received.subarray(1600, 2336), transfer.payload.subarray(2336)]);

  return [
    ['possession of a key', 'verifyKey', key, true],
    ['a key in another context', 'verifyKey', { ...key, context: Buffer.from('other') }, false],
    ['a transfer from two buckets', 'verifyTransfer', transfer, true],
    ['a transfer to another recipient', 'verifyTransfer', { ...transfer, recipientKey: auditor.publicKey }, false],
    ['a transfer with another transfer\'s range proof', 'verifyTransfer', { ...transfer, payload: foreignRange }, false],
    ['a withdrawal of everything', 'verifyWithdrawal', withdrawal, true],
    ['a withdrawal of more than was proven', 'verifyWithdrawal', { ...withdrawal, amount: uint64(balance + 1n) }, false],
    ['a disclosure by the owner', 'verifyDisclosure', byOwner, true],
    ['a disclosure by the auditor', 'verifyDisclosure', byAuditor, true],
    ['a disclosure of a false amount', 'verifyDisclosure', { ...byAuditor, amount: uint64(balance - 1n) }, false],
  ].map(([name, method, values, valid]) => ({
    name,
    function: method,
    domain: toHex(domain),
    arguments: Object.fromEntries(Object.entries(values).map(([parameter, bytes]) => [parameter, toHex(bytes)])),
    valid,
  }));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) console.log(JSON.stringify(createVectors(), null, 2));
