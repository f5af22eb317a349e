// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the public state of a ConfidentialToken. Nothing here needs a key.
import { bytesToNumberBE } from '@noble/curves/utils.js';
import { ENCRYPTED_AMOUNT_SIZE, ensure, fromHex, toHex, type Hex } from './formats.ts';

export interface Log {
  address: Hex;
  topics: readonly Hex[];
  data: Hex;
}

export interface SentTransaction {
  hash: Hex;
  logs: readonly Log[];
}

/**
 * The link to one token on a node, which the application implements with its Ethereum library.
 * The group's hash function and signatures appear only behind this interface, so the client also works in SM groups.
 * A signature is a human-readable ABI line without the word `function`. Results are arrays, also for structs.
 */
export interface Connection {
  token: Hex;
  /** Sends a read-only Ethereum JSON-RPC request. */
  request(method: string, params: unknown[]): Promise<unknown>;
  call(signature: string, values: unknown[], block: string): Promise<unknown[]>;
  /** Signs and sends a transaction, and waits until it is final. Throws if it reverts. */
  send(signature: string, values: unknown[]): Promise<SentTransaction>;
  /** Hashes an event's signature with the group's hash function. */
  topicOf(signature: string): Hex;
}

export interface Bucket {
  id: bigint;
  epoch: number;
  credits: number;
  isOpen: boolean;
  data: Uint8Array;
}

export interface Account {
  /** The public encryption key, or undefined if the account has not registered. */
  key?: Uint8Array;
  counter: bigint;
  bucketCount: bigint;
}

/** A payment or a hold. `epoch` identifies the auditor's key that can decrypt it. */
export interface EncryptedPayment {
  from: Hex;
  to: Hex;
  epoch: number;
  ciphertext: Uint8Array;
  reference: string;
}

export interface Hold extends EncryptedPayment {
  id: bigint;
  settler: Hex;
  /** In Unix seconds. */
  deadline: bigint;
}

export interface Payment extends EncryptedPayment {
  transaction: Hex;
  block: bigint;
}

export type Decrypted<Item> = Item & { amount: bigint };
/** The amount is undefined if none of the keys can read it. */
export type MaybeDecrypted<Item> = Item & { amount: bigint | undefined };

export const PAYMENT_EVENT = 'ConfidentialTransfer(address,address,uint32,bytes,string)';
export const HOLD_EVENT = 'HoldCreated(uint256,address,address)';

const BUCKET_PAGE_SIZE = 32;
const ID_PAGE_SIZE = 500;
const HOLDS_SCANNED_MAX = 16;
const SPAN_FACTOR = 16;
const WORD_SIZE = 32;

type Integer = bigint | number;
type MinedLog = Log & { transactionHash: Hex; blockNumber: Hex; logIndex: Hex };

const newestFirst = (a: MinedLog, b: MinedLog): number =>
  Number(b.blockNumber) - Number(a.blockNumber) || Number(b.logIndex) - Number(a.logIndex);

const addressIn = (topic: Hex): Hex => toHex(fromHex(topic, WORD_SIZE).subarray(12));

/** Decodes a ConfidentialTransfer event. The caller has checked its address and its first topic. */
export function decodePayment({ topics, data }: Log): EncryptedPayment {
  const bytes = fromHex(data);
  const slice = (start: number, size: number): Uint8Array => {
    ensure(start + size <= bytes.length, 'invalid_input', 'the payment event is truncated');
    return bytes.subarray(start, start + size);
  };
  const word = (start: number): number => Number(bytesToNumberBE(slice(start, WORD_SIZE)));
  const dynamic = (index: number): Uint8Array => {
    const start = word(index * WORD_SIZE);
    return slice(start + WORD_SIZE, word(start));
  };
  const ciphertext = dynamic(1);
  const isPayment = topics.length === 3 && ciphertext.length === ENCRYPTED_AMOUNT_SIZE;
  ensure(isPayment, 'invalid_input', 'the event is not a confidential payment');
  const reference = new TextDecoder('utf-8', { ignoreBOM: true }).decode(dynamic(2));
  return { from: addressIn(topics[1]), to: addressIn(topics[2]), epoch: word(0), ciphertext, reference };
}

/** The token's state at one block, so that several reads are consistent. Addresses are returned in lower case. */
export class TokenState {
  readonly block: Hex;
  readonly #connection: Connection;

  constructor(connection: Connection, block: Hex) {
    this.#connection = connection;
    this.block = block;
  }

  /** Throws if the node is stale: it would still tell its block number, but rejects a call at `latest`. */
  static async latest(connection: Connection): Promise<TokenState> {
    await connection.call('auditorEpoch() returns (uint32)', [], 'latest');
    return new TokenState(connection, (await connection.request('eth_blockNumber', [])) as Hex);
  }

  async domain(): Promise<Uint8Array> {
    return fromHex(await this.#read('domain() returns (bytes32)'));
  }

  /** Returns 0 until an auditor is appointed. */
  async auditorEpoch(): Promise<number> {
    return Number(await this.#read('auditorEpoch() returns (uint32)'));
  }

  async auditorKey(epoch: number): Promise<Uint8Array> {
    return fromHex(await this.#read('auditorKey(uint32) returns (bytes32)', epoch));
  }

  /** The token's own public balance is the pool, which backs all encrypted balances and holds. */
  publicBalance(address: Hex): Promise<bigint> {
    return this.#read('balanceOf(address) returns (uint256)', address);
  }

  async account(address: Hex): Promise<Account> {
    const signature = 'accountOf(address) returns (bytes32, uint64, uint256)';
    const results = await this.#connection.call(signature, [address], this.block);
    const [key, counter, bucketCount] = results as [Hex, bigint, bigint];
    return { key: BigInt(key) ? fromHex(key) : undefined, counter, bucketCount };
  }

  async buckets(address: Hex): Promise<Bucket[]> {
    const signature = 'bucketsOf(address, uint256, uint256) returns ((uint64, uint32, uint32, bool, bytes)[])';
    const rows = await this.#readPages<[bigint, Integer, Integer, boolean, Hex]>(signature, BUCKET_PAGE_SIZE, address);
    return rows.map(([id, epoch, credits, isOpen, data]) => {
      return { id, epoch: Number(epoch), credits: Number(credits), isOpen, data: fromHex(data) };
    });
  }

  async registeredAccounts(): Promise<Hex[]> {
    const addresses = await this.#readPages<Hex>(
      'registeredAccounts(uint256, uint256) returns (address[])',
      ID_PAGE_SIZE,
    );
    return addresses.map(address => address.toLowerCase());
  }

  /** Returns undefined if the hold has ended or never existed. */
  async hold(id: bigint): Promise<Hold | undefined> {
    // The reference is read as bytes, because another account can store text that is not UTF-8.
    const signature = 'holdOf(uint256) returns ((address, address, address, uint64, uint32, bytes, bytes))';
    const row = await this.#read<[Hex, Hex, Hex, bigint, Integer, Hex, Hex]>(signature, id);
    const [from, to, settler, deadline, epoch, amount, reference] = row;
    if (!BigInt(from)) return undefined;
    return {
      id,
      from: from.toLowerCase(),
      to: to.toLowerCase(),
      settler: settler.toLowerCase(),
      deadline,
      epoch: Number(epoch),
      ciphertext: fromHex(amount),
      reference: new TextDecoder('utf-8', { ignoreBOM: true }).decode(fromHex(reference)),
    };
  }

  /** Returns the oldest block whose events the node has. Above 1, lists of payments can be incomplete. */
  async oldestBlock(): Promise<number> {
    const { logs } = (await this.#connection.request('eth_capabilities', [])) as { logs: { oldestBlock: Hex } };
    return Number(logs.oldestBlock);
  }

  /** With `account`, returns only the holds from and to that account. */
  async activeHolds(account?: Hex): Promise<Hold[]> {
    let ids = await this.#readPages<bigint>('activeHolds(uint256, uint256) returns (uint256[])', ID_PAGE_SIZE);
    // Each hold takes a request, and any holder can create many. Events narrow the list, but need the chain's history.
    if (account && ids.length > HOLDS_SCANNED_MAX && (await this.oldestBlock()) <= 1) {
      const own = new Set<bigint>();
      for await (const log of this.#readEvents(HOLD_EVENT, 2, account)) own.add(BigInt(log.topics[1]));
      ids = ids.filter(id => own.has(id));
    }
    const holds: Hold[] = [];
    for (const id of ids) holds.push((await this.hold(id))!);
    return holds.filter(({ from, to }) => !account || [from, to].includes(account.toLowerCase()));
  }

  /** Returns up to `count` payments since `oldestBlock`, newest first. With `account`, returns only that account's payments. */
  async latestPayments(count: number, account?: Hex): Promise<Payment[]> {
    const payments: Payment[] = [];
    for await (const log of this.#readEvents(PAYMENT_EVENT, 1, account)) {
      payments.push({ ...decodePayment(log), transaction: log.transactionHash, block: BigInt(log.blockNumber) });
      if (payments.length >= count) break;
    }
    return payments;
  }

  // Yields events, newest first. The sender is the topic at `senderIndex`, and the recipient is the next one.
  // A node limits the results of a query, so the range of blocks grows after a success and shrinks after a failure.
  async *#readEvents(signature: string, senderIndex: number, account?: Hex): AsyncGenerator<MinedLog> {
    const { token: address } = this.#connection;
    const prefix = [this.#connection.topicOf(signature), ...Array<null>(senderIndex - 1).fill(null)];
    const party = account && `0x${account.slice(2).toLowerCase().padStart(64, '0')}`;
    const filters = party
      ? [
          [...prefix, party],
          [...prefix, null, party],
        ]
      : [prefix];
    const oldest = await this.oldestBlock();
    for (let last = Number(this.block), span = SPAN_FACTOR ** 2; last >= oldest;) {
      const first = Math.max(oldest, last - span + 1);
      const range = { address, fromBlock: `0x${first.toString(16)}`, toBlock: `0x${last.toString(16)}` };
      const queries = filters.map(topics => this.#connection.request('eth_getLogs', [{ ...range, topics }]));
      const results = await Promise.all(queries).catch(error => (first === last ? Promise.reject(error) : undefined));
      if (!results) {
        span = Math.ceil((last - first + 1) / SPAN_FACTOR);
        continue;
      }
      const [sent, received = []] = results as MinedLog[][];
      yield* [...sent, ...received.filter(log => log.topics[senderIndex] !== party)].sort(newestFirst);
      last = first - 1;
      span *= SPAN_FACTOR;
    }
  }

  async #read<Result>(signature: string, ...values: unknown[]): Promise<Result> {
    return (await this.#connection.call(signature, values, this.block))[0] as Result;
  }

  async #readPages<Row>(signature: string, pageSize: number, ...values: unknown[]): Promise<Row[]> {
    const rows: Row[] = [];
    for (let start = 0; rows.length === start; start += pageSize)
      rows.push(...(await this.#read<Row[]>(signature, ...values, start, pageSize)));
    return rows;
  }
}
