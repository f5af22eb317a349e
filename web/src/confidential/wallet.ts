// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One account's confidential balance. The wallet stores nothing: it needs only the key and the token's current state.
import { equalBytes } from '@noble/curves/abstract/utils';
import { decrypt } from './decryption.ts';
import { BUCKETS_PER_SPEND, creditOf, encodeContext, ensure, refundOf, sum, toHex, uint64 } from './formats.ts';
import type { Context, Hex } from './formats.ts';
import type { SecretKey } from './keys.ts';
import { proveKey, proveTransfer, proveWithdrawal, type Spend } from './prover.ts';
import { createReceipt, type Receipt } from './receipts.ts';
import { HOLD_EVENT, TokenState } from './token.ts';
import type { Bucket, Connection, Decrypted, EncryptedPayment, Hold, SentTransaction } from './token.ts';

export interface HoldTerms {
  to: Hex;
  /** The contract or account that may release or cancel the hold. */
  settler: Hex;
  /** In Unix seconds. After this time, anyone may cancel the hold. */
  deadline: bigint;
  reference?: string;
}

type Terms = Omit<Context, 'account' | 'counter' | 'epoch' | 'bucketIds'>;

interface PreparedSpend {
  spend: Spend;
  bucketIds: bigint[];
}

export class Wallet {
  /** In lower case. */
  readonly account: Hex;
  readonly #connection: Connection;
  readonly #key: SecretKey;
  #lastSpend: Promise<unknown> = Promise.resolve();

  /** `connection` must sign as `account`, and the key's seed must not be that account's signing key. */
  constructor(connection: Connection, account: Hex, key: SecretKey) {
    this.#connection = connection;
    this.account = account.toLowerCase();
    this.#key = key;
  }

  async register(): Promise<SentTransaction> {
    const domain = await (await TokenState.latest(this.#connection)).domain();
    const proof = proveKey(domain, this.#key, encodeContext({ operation: 'register', account: this.account }));
    return this.#connection.send('register(bytes32, bytes)', [toHex(this.#key.publicKey), toHex(proof)]);
  }

  /** Returns the encrypted balance, without outgoing holds. Throws `not_registered` or `wrong_key`. */
  async balance(state?: TokenState): Promise<bigint> {
    return this.#total(await this.#buckets(state ?? (await TokenState.latest(this.#connection))));
  }

  /** Returns this account's active holds, both incoming and outgoing. */
  async holds(state?: TokenState): Promise<Decrypted<Hold>[]> {
    const holds = await (state ?? (await TokenState.latest(this.#connection))).activeHolds(this.account);
    return holds.map(hold => this.decrypt(hold));
  }

  /** Adds the amount to a payment or hold that this account sent or receives. */
  decrypt<Item extends EncryptedPayment>(item: Item): Decrypted<Item> {
    const bucket = item.from === this.account ? refundOf(item.ciphertext) : creditOf(item.ciphertext);
    return { ...item, amount: decrypt(this.#key, 'owner', bucket) };
  }

  /** Moves public coins to the encrypted balance. The amount is public. */
  async deposit(amount: bigint): Promise<SentTransaction> {
    uint64(amount);
    await this.#buckets(await TokenState.latest(this.#connection));
    return this.#connection.send('deposit(uint64)', [amount]);
  }

  /** Pays a hidden amount. The parties and the reference are public. */
  transfer(to: Hex, amount: bigint, reference = ''): Promise<SentTransaction> {
    return this.#enqueue(async () => {
      const { bucketIds, payload } = await this.#provePayment(to, amount, { operation: 'transfer', reference });
      const signature = 'confidentialTransfer(address, uint64[], bytes, string)';
      return this.#connection.send(signature, [to, bucketIds, payload, reference]);
    });
  }

  /** Sets a hidden amount aside until the settler releases it, and returns the hold's ID. */
  hold(amount: bigint, { to, settler, deadline, reference = '' }: HoldTerms): Promise<bigint> {
    return this.#enqueue(async () => {
      const terms: Terms = { operation: 'hold', settler, deadline, reference };
      const { bucketIds, payload } = await this.#provePayment(to, amount, terms);
      const signature = 'hold(address, address, uint64, uint64[], bytes, string)';
      const { logs } = await this.#connection.send(signature, [to, settler, deadline, bucketIds, payload, reference]);
      const topic = this.#connection.topicOf(HOLD_EVENT);
      return BigInt(logs.find(log => log.topics[0] === topic)!.topics[1]);
    });
  }

  /** Returns a hold's amount to its sender. Before the deadline, only the settler may do this. */
  cancelHold(id: bigint): Promise<SentTransaction> {
    return this.#connection.send('cancel(uint256)', [id]);
  }

  /** Moves a public amount to the public balance. Zero only encrypts the balance again, for the current auditor. */
  withdraw(amount: bigint): Promise<SentTransaction> {
    return this.#enqueue(async () => this.#sendWithdrawal(await this.#gather(amount, { operation: 'withdraw' })));
  }

  /** Discloses one of this account's payments. `logIndex` selects among several payments in the transaction. */
  async receipt(transaction: Hex, logIndex?: number): Promise<Receipt> {
    const inclusion = await this.#connection.request('hanse_getProof', [{ kind: 'receipt', hash: transaction }]);
    return createReceipt(this.#key, inclusion, { token: this.#connection.token, from: this.account, logIndex });
  }

  // Each proof names the account's counter and buckets, so spends must not overlap.
  #enqueue<Result>(spend: () => Promise<Result>): Promise<Result> {
    const result = this.#lastSpend.then(spend, spend);
    this.#lastSpend = result;
    return result;
  }

  #total(buckets: Bucket[]): bigint {
    return sum(buckets.map(bucket => decrypt(this.#key, 'owner', bucket.data, bucket.credits)));
  }

  // The result is sorted by ID, so that its order reveals nothing.
  #largest(buckets: Bucket[]): Bucket[] {
    const values = new Map(buckets.map(bucket => [bucket, this.#total([bucket])]));
    const byValue = [...buckets].sort((a, b) => Number(values.get(b)! - values.get(a)!));
    return byValue.slice(0, BUCKETS_PER_SPEND).sort((a, b) => Number(a.id - b.id));
  }

  async #buckets(state: TokenState): Promise<Bucket[]> {
    const { key } = await state.account(this.account);
    ensure(key, 'not_registered', `${this.account} has not registered an encryption key with this token`);
    ensure(equalBytes(key, this.#key.publicKey), 'wrong_key', `${this.account} registered a different encryption key`);
    return state.buckets(this.account);
  }

  async #provePayment(to: Hex, amount: bigint, terms: Terms): Promise<{ bucketIds: bigint[]; payload: Hex }> {
    const { key } = await (await TokenState.latest(this.#connection)).account(to);
    ensure(key, 'not_registered', `the recipient ${to} has not registered an encryption key with this token`);
    const { spend, bucketIds } = await this.#gather(amount, { ...terms, counterparty: to });
    return { bucketIds, payload: toHex(proveTransfer(spend, key)) };
  }

  // Seals the open bucket and prepares a spend of all closed ones, because using only those that suffice would reveal
  // a bound on the amount. Other accounts can cause more buckets than a spend can name. Then it takes the largest, and
  // merges them first only if they do not suffice, so that nobody can delay a payment indefinitely.
  async #gather(amount: bigint, terms: Terms): Promise<PreparedSpend> {
    // Reject invalid input before any transaction is sent.
    uint64(amount);
    encodeContext(terms);
    let state = await TokenState.latest(this.#connection);
    const buckets = await this.#buckets(state);
    const isCovered = buckets.length > 0 && amount <= this.#total(buckets);
    ensure(isCovered, 'insufficient_balance', 'the confidential balance is too small');
    if (buckets.some(bucket => bucket.isOpen)) await this.#connection.send('seal()', []);
    for (;;) {
      state = await TokenState.latest(this.#connection);
      const closed = (await state.buckets(this.account)).filter(bucket => !bucket.isOpen);
      if (closed.length <= BUCKETS_PER_SPEND) return this.#prepare(state, closed, amount, terms);
      const batch = this.#largest(closed);
      // Zero is a refresh, which must reach every bucket.
      const isRefresh = amount === 0n && terms.operation === 'withdraw';
      if (!isRefresh && amount <= this.#total(batch)) return this.#prepare(state, batch, amount, terms);
      await this.#sendWithdrawal(await this.#prepare(state, batch, 0n, { operation: 'withdraw' }));
    }
  }

  async #prepare(state: TokenState, buckets: Bucket[], amount: bigint, terms: Terms): Promise<PreparedSpend> {
    const { account } = this;
    const [domain, epoch, { counter }] = await Promise.all([
      state.domain(),
      state.auditorEpoch(),
      state.account(account),
    ]);
    const bucketIds = buckets.map(bucket => bucket.id);
    const spend = {
      domain,
      key: this.#key,
      auditorKey: await state.auditorKey(epoch),
      buckets: buckets.map(bucket => bucket.data),
      balance: this.#total(buckets),
      amount,
      context: encodeContext({ ...terms, account, counter, epoch, bucketIds }),
    };
    return { spend, bucketIds };
  }

  #sendWithdrawal({ spend, bucketIds }: PreparedSpend): Promise<SentTransaction> {
    const payload = toHex(proveWithdrawal(spend));
    return this.#connection.send('withdraw(uint64, uint64[], bytes)', [spend.amount, bucketIds, payload]);
  }
}
