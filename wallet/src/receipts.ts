// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A receipt discloses one payment to a third party, which checks it offline against the group's genesis.
import { Members, ProofError, type Facts } from '@hanse/verifier';
import { decrypt } from './decryption.ts';
import { ConfidentialError, domainOf, encodeReceiptContext, ensure, fromHex } from './formats.ts';
import { refundOf, toHex, utf8, type Hex } from './formats.ts';
import type { SecretKey } from './keys.ts';
import { isValidDisclosure, proveDisclosure, type Disclosure } from './prover.ts';
import { decodePayment, PAYMENT_EVENT, type Decrypted, type Payment } from './token.ts';

/** The content of a receipt file, as `hanse confidential` also reads and writes it. */
export interface Receipt {
  version: 1;
  domain: Hex;
  token: Hex;
  transaction: Hex;
  /** The position of the event among the transaction's events. */
  log_index: number;
  from: Hex;
  to: Hex;
  /** In base units. */
  amount: string;
  key: Hex;
  proof: Hex;
  inclusion: unknown;
}

export interface ProvenPayment extends Payment {
  token: Hex;
  domain: Uint8Array;
  logIndex: number;
  timeMs: number;
}

// Another contract in the same transaction can emit anything, so only the token's events are decoded.
function readProvenPayments(genesis: string, token: Hex, inclusion: unknown): ProvenPayment[] {
  let members: Members;
  let facts: Facts;
  try {
    members = new Members(genesis);
    facts = members.verify(inclusion);
  } catch (error) {
    if (!(error instanceof ProofError)) throw error;
    throw new ConfidentialError('invalid_receipt', `the proof of the transaction is invalid: ${error.reason}`);
  }
  const { fact, block, chain, group } = facts;
  ensure('logs' in fact && fact.succeeded, 'invalid_receipt', 'the proof does not show a successful transaction');
  const topic = toHex(members.hash(utf8(PAYMENT_EVENT)));
  return fact.logs.flatMap((log, logIndex) => {
    if (log.address !== token.toLowerCase() || log.topics[0] !== topic) return [];
    const domain = domainOf(chain, group, members.web3ChainId, log.address);
    const location = { transaction: fact.hash, block: BigInt(block.number), timeMs: block.time_ms, logIndex };
    return [{ ...decodePayment(log), ...location, token: log.address, domain }];
  });
}

function claimOf({ domain, from, to, ciphertext }: ProvenPayment, amount: bigint): Disclosure {
  return { domain, reader: 'owner', buckets: [refundOf(ciphertext)], amount, context: encodeReceiptContext(from, to) };
}

/** Creates the payer's receipt from a proof of the transaction's receipt, as `hanse_getProof` returns it. */
export function createReceipt(
  key: SecretKey,
  inclusion: unknown,
  wanted: { token: Hex; from: Hex; logIndex?: number },
): Receipt {
  const payments = readProvenPayments((inclusion as { genesis: string }).genesis, wanted.token, inclusion)
    .filter(({ from }) => from === wanted.from.toLowerCase())
    .filter(({ logIndex }) => logIndex === (wanted.logIndex ?? logIndex));
  ensure(payments.length > 0, 'invalid_input', `the transaction has no such payment from ${wanted.from}`);
  const indexes = payments.map(payment => payment.logIndex).join(', ');
  ensure(
    payments.length === 1,
    'invalid_input',
    `the transaction has several payments; choose among events ${indexes}`,
  );
  const [payment] = payments;
  const amount = decrypt(key, 'owner', refundOf(payment.ciphertext));
  return {
    version: 1,
    domain: toHex(payment.domain),
    token: payment.token,
    transaction: payment.transaction,
    log_index: payment.logIndex,
    from: payment.from,
    to: payment.to,
    amount: String(amount),
    key: toHex(key.publicKey),
    proof: toHex(proveDisclosure(claimOf(payment, amount), key)),
    inclusion,
  };
}

const TEXT_MEMBERS = ['domain', 'token', 'transaction', 'from', 'to', 'amount', 'key', 'proof'];
const MEMBERS = ['version', 'log_index', 'inclusion', ...TEXT_MEMBERS];

const countMembers = (value: unknown): number =>
  typeof value === 'object' && value
    ? Object.values(value).reduce(
        (count: number, item) => count + countMembers(item),
        Array.isArray(value) ? 0 : Object.keys(value).length,
      )
    : 0;

/** Rejects duplicate and unknown members, with which a file could show its reader an amount that is not checked. */
export function parseReceipt(text: string): Receipt {
  let receipt;
  let memberCount;
  try {
    receipt = JSON.parse(text.replace(/^\ufeff/, ''));
    memberCount = countMembers(receipt);
  } catch {
    throw new ConfidentialError('invalid_receipt', 'the receipt is not valid JSON');
  }
  ensure(receipt?.version === 1, 'invalid_receipt', 'the file is not a payment receipt of version 1');
  const colonCount = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"/g, '').split(':').length - 1;
  ensure(colonCount === memberCount, 'invalid_receipt', 'the receipt has a duplicate member');
  ensure(
    Object.keys(receipt).every(name => MEMBERS.includes(name)),
    'invalid_receipt',
    'the receipt has an unknown member',
  );
  for (const name of TEXT_MEMBERS)
    ensure(typeof receipt[name] === 'string', 'invalid_receipt', `the receipt's "${name}" must be a string`);
  ensure(/^\d{1,20}$/.test(receipt.amount), 'invalid_receipt', 'the receipt\'s "amount" must be in base units');
  return receipt;
}

/**
 * Returns the payment that a receipt proves, or throws. Never take `genesis` or `token` from the payer: anyone can
 * start a chain, and any contract can emit a payment event.
 */
export function checkReceipt(genesis: string, token: Hex, receipt: Receipt): Decrypted<ProvenPayment> {
  ensure(receipt.token.toLowerCase() === token.toLowerCase(), 'invalid_receipt', 'the receipt is for another token');
  const payments = readProvenPayments(genesis, token, receipt.inclusion);
  const payment = payments.find(({ logIndex }) => logIndex === receipt.log_index);
  ensure(payment, 'invalid_receipt', 'the event that the receipt names is not a confidential payment in this token');
  const proven = { ...payment, domain: toHex(payment.domain) };
  for (const name of ['domain', 'token', 'transaction', 'from', 'to'] as const) {
    const isProven = receipt[name].toLowerCase() === proven[name];
    ensure(isProven, 'invalid_receipt', `the receipt's "${name}" does not match the proven payment`);
  }
  const amount = BigInt(receipt.amount);
  const isValid = isValidDisclosure(claimOf(payment, amount), fromHex(receipt.key, 32), fromHex(receipt.proof, 96));
  ensure(isValid, 'invalid_receipt', "the receipt's proof does not match its amount");
  return { ...payment, amount };
}
