// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One account's confidential balance. The balance needs only the key and the token's current state. The wallet stores
// just the notes in pending.ts, and takes the outcome of a spend from the state instead of the node's report.
import { concatBytes, equalBytes } from '@noble/curves/utils.js';
import { decrypt, decryptWithAny } from './decryption.ts';
import { BUCKETS_PER_SPEND, ConfidentialError, creditOf, encodeContext, ENCRYPTED_AMOUNT_SIZE } from './formats.ts';
import { ensure, refundOf, sum, toHex, uint64, type Context, type Hex } from './formats.ts';
import type { SecretKey } from './keys.ts';
import { describeSpend, Notes, remainderIdOf, type Note, type NoteStore, type PendingSpend } from './pending.ts';
import { proveKey, proveReencryption, proveTransfer, proveWithdrawal, type Spend } from './prover.ts';
import { createReceipt, type Receipt } from './receipts.ts';
import { HOLD_EVENT, TokenState } from './token.ts';
import type {
  Bucket,
  Connection,
  Decrypted,
  EncryptedPayment,
  Hold,
  MaybeDecrypted,
  SentTransaction,
} from './token.ts';

export interface SpendOptions {
  /** Keeps the note after a success, until `acknowledge`. Set this if the result can be lost on its way to the user. */
  keepsNote?: boolean;
}

export interface HoldTerms {
  to: Hex;
  /** The contract or account that may release or cancel the hold. */
  settler: Hex;
  /** In Unix seconds. After this time, anyone may cancel the hold. */
  deadline: bigint;
  reference?: string;
}

export interface Funds {
  /** Undefined if any bucket is unreadable. */
  total?: bigint;
  /** The sum of all readable buckets, and the part of it that is encrypted for the current key. */
  readable: bigint;
  spendable: bigint;
  /** The number of buckets that none of the wallet's keys can read. */
  unreadable: number;
}

type Terms = Omit<Context, 'account' | 'counter' | 'epoch' | 'bucketIds'>;

interface PreparedSpend {
  spend: Spend;
  bucketIds: bigint[];
  counter: bigint;
  block: bigint;
}

interface ProvenSpend {
  prepared: PreparedSpend;
  payload: Hex;
  note: Pick<Note, 'to' | 'remainder'>;
}

const ACKNOWLEDGE_FIRST = 'To make a further payment, acknowledge this one first';

export class Wallet {
  /** In lower case. */
  readonly account: Hex;
  readonly #connection: Connection;
  readonly #key: SecretKey;
  readonly #keys: SecretKey[];
  readonly #store: NoteStore;
  #lastSpend: Promise<unknown> = Promise.resolve();

  /**
   * `connection` must sign as `account`, and the key's seed must not be that account's signing key. A transfer, hold or
   * withdrawal that throws is safe to repeat with the same `store`: it replaces the first, or throws `earlier_payment`.
   * `earlierKeys` read what the account had before it replaced its key.
   */
  constructor(connection: Connection, account: Hex, key: SecretKey, store: NoteStore, earlierKeys: SecretKey[] = []) {
    this.#connection = connection;
    this.account = account.toLowerCase();
    this.#key = key;
    this.#keys = [key, ...earlierKeys];
    this.#store = store;
  }

  async register(): Promise<SentTransaction> {
    const domain = await (await TokenState.latest(this.#connection)).domain();
    const proof = proveKey(domain, this.#key, encodeContext({ operation: 'register', account: this.account }));
    return this.#connection.send('register(bytes32, bytes)', [toHex(this.#key.publicKey), toHex(proof)]);
  }

  /**
   * Makes the wallet's key the account's key, unless it already is, and moves the buckets of the earlier keys to it.
   * The account's current key must be among those, unless compliance has approved the new one. It is safe to repeat.
   */
  replaceKey(): Promise<void> {
    return this.#enqueue(async () => {
      const domain = await (await TokenState.latest(this.#connection)).domain();
      const { key, counter } = await (await this.#stateForSpending(domain)).account(this.account);
      ensure(key, 'not_registered', `${this.account} has not registered an encryption key with this token`);
      if (!equalBytes(key, this.#key.publicKey)) {
        const terms = encodeContext({ operation: 'replaceKey', account: this.account, counter });
        const prove = (one: SecretKey): Hex => toHex(proveKey(domain, one, concatBytes(terms, this.#key.publicKey)));
        const old = this.#keys.find(one => equalBytes(one.publicKey, key));
        const values = [toHex(this.#key.publicKey), prove(this.#key), old ? prove(old) : '0x'];
        await this.#connection.send('replaceKey(bytes32, bytes, bytes)', values);
      }
      for (const old of this.#keys.slice(1)) await this.#reencrypt(domain, old);
    });
  }

  /** Returns the encrypted balance, without outgoing holds. Throws `not_registered`, or `wrong_key` unless it can read all. */
  async balance(state?: TokenState): Promise<bigint> {
    const { total } = await this.funds(state);
    ensure(
      total !== undefined,
      'wrong_key',
      'part of the balance is encrypted for an earlier key; `funds` returns the rest',
    );
    return total;
  }

  /** Like `balance`, but counts the buckets that it cannot read instead of throwing. */
  async funds(state?: TokenState): Promise<Funds> {
    const buckets = await this.#buckets(state ?? (await TokenState.latest(this.#connection)));
    const readable = buckets.flatMap(({ data, credits }) => decryptWithAny(this.#keys, 'owner', data, credits) ?? []);
    const amount = sum(readable.map(one => one.amount));
    return {
      total: readable.length === buckets.length ? amount : undefined,
      readable: amount,
      spendable: sum(readable.filter(one => one.key === this.#key).map(one => one.amount)),
      unreadable: buckets.length - readable.length,
    };
  }

  /** Returns this account's active holds, both incoming and outgoing. */
  async holds(state?: TokenState): Promise<MaybeDecrypted<Hold>[]> {
    const holds = await (state ?? (await TokenState.latest(this.#connection))).activeHolds(this.account);
    return holds.map(hold => this.tryDecrypt(hold));
  }

  /** Adds the amount to a payment or hold that this account sent or receives. Throws `wrong_key`. */
  decrypt<Item extends EncryptedPayment>(item: Item): Decrypted<Item> {
    const { amount } = this.tryDecrypt(item);
    ensure(amount !== undefined, 'wrong_key', 'the encryption key cannot decrypt this amount');
    return { ...item, amount };
  }

  /** Like `decrypt`, but leaves the amount undefined if it is encrypted for a key that the wallet lacks. */
  tryDecrypt<Item extends EncryptedPayment>(item: Item): MaybeDecrypted<Item> {
    const bucket = item.from === this.account ? refundOf(item.ciphertext) : creditOf(item.ciphertext);
    return { ...item, amount: decryptWithAny(this.#keys, 'owner', bucket)?.amount };
  }

  /** Moves public coins to the encrypted balance. The amount is public. A repeat deposits again. */
  async deposit(amount: bigint): Promise<SentTransaction> {
    uint64(amount);
    await this.#buckets(await TokenState.latest(this.#connection));
    return this.#connection.send('deposit(uint64)', [amount]);
  }

  /** Pays a hidden amount. The parties and the reference are public. */
  transfer(to: Hex, amount: bigint, reference = '', options: SpendOptions = {}): Promise<SentTransaction> {
    return this.#enqueue(async () => {
      const { prepared, payload, note } = await this.#provePayment(to, amount, { operation: 'transfer', reference });
      const signature = 'confidentialTransfer(address, uint64[], bytes, string)';
      const values = [to, prepared.bucketIds, payload, reference];
      const sent = await this.#submit(prepared, { ...note, operation: 'transfer' }, signature, values);
      await this.#finish(prepared, options);
      return sent;
    });
  }

  /** Sets a hidden amount aside until the settler releases it, and returns the hold's ID. */
  hold(
    amount: bigint,
    { to, settler, deadline, reference = '' }: HoldTerms,
    options: SpendOptions = {},
  ): Promise<bigint> {
    return this.#enqueue(async () => {
      const terms: Terms = { operation: 'hold', settler, deadline, reference };
      const { prepared, payload, note } = await this.#provePayment(to, amount, terms);
      const signature = 'hold(address, address, uint64, uint64[], bytes, string)';
      const values = [to, settler, deadline, prepared.bucketIds, payload, reference];
      const { logs } = await this.#submit(prepared, { ...note, operation: 'hold' }, signature, values);
      const topic = this.#connection.topicOf(HOLD_EVENT);
      const event = logs.find(log => log.topics[0] === topic);
      ensure(event, 'earlier_payment', `the hold was created, but its receipt names no hold. ${ACKNOWLEDGE_FIRST}`);
      const id = BigInt(event.topics[1]);
      await this.#finish(prepared, options);
      return id;
    });
  }

  /** Returns a hold's amount to its sender. Before the deadline, only the settler may do this. */
  cancelHold(id: bigint): Promise<SentTransaction> {
    return this.#connection.send('cancel(uint256)', [id]);
  }

  /** Moves a public amount to the public balance. Zero only encrypts the balance again, for the current auditor. */
  withdraw(amount: bigint, options: SpendOptions = {}): Promise<SentTransaction> {
    return this.#enqueue(async () => {
      const prepared = await this.#gather(amount, { operation: 'withdraw' });
      const sent = await this.#sendWithdrawal(prepared);
      await this.#finish(prepared, options);
      return sent;
    });
  }

  /** Returns the spends whose outcome the user has not seen. */
  async pending(state?: TokenState): Promise<PendingSpend[]> {
    state ??= await TokenState.latest(this.#connection);
    const notes = this.#notes(await state.domain());
    return notes.resolve(await notes.load(), state);
  }

  /** Forgets a pending spend after the user has seen its outcome. A spend that can still be executed is kept. */
  async acknowledge(counter: bigint): Promise<void> {
    const state = await TokenState.latest(this.#connection);
    if ((await state.account(this.account)).counter !== counter)
      await this.#notes(await state.domain()).delete(counter);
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

  #notes(domain: Uint8Array): Notes {
    return new Notes(this.#store, domain, this.account);
  }

  #total(buckets: Bucket[]): bigint {
    return sum(buckets.map(bucket => decrypt(this.#key, 'owner', bucket.data, bucket.credits)));
  }

  #encryptedFor(key: SecretKey, buckets: Bucket[]): Bucket[] {
    return buckets.filter(({ data, credits }) => decryptWithAny(this.#keys, 'owner', data, credits)?.key === key);
  }

  async #reencrypt(domain: Uint8Array, key: SecretKey): Promise<void> {
    const state = await TokenState.latest(this.#connection);
    const { account } = this;
    const [epoch, { counter }] = await Promise.all([state.auditorEpoch(), state.account(account)]);
    const auditorKey = await state.auditorKey(epoch);
    const left = this.#encryptedFor(key, await this.#buckets(state));
    while (left.length > 0) {
      const batch = left.splice(0, BUCKETS_PER_SPEND);
      const bucketIds = batch.map(bucket => bucket.id);
      const balance = sum(batch.map(({ data, credits }) => decrypt(key, 'owner', data, credits)));
      const context = encodeContext({
        operation: 'reencrypt',
        account,
        counterparty: account,
        counter,
        epoch,
        bucketIds,
      });
      const spend = { domain, key, auditorKey, buckets: batch.map(bucket => bucket.data), balance, context };
      const values = [toHex(key.publicKey), bucketIds, ...proveReencryption(spend, this.#key.publicKey)];
      await this.#connection.send('reencrypt(bytes32, uint64[], bytes, bytes)', values);
    }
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

  async #provePayment(to: Hex, amount: bigint, terms: Terms): Promise<ProvenSpend> {
    const { key } = await (await TokenState.latest(this.#connection)).account(to);
    ensure(key, 'not_registered', `the recipient ${to} has not registered an encryption key with this token`);
    const prepared = await this.#gather(amount, { ...terms, counterparty: to });
    const payload = proveTransfer(prepared.spend, key);
    const note = { to: to.toLowerCase(), remainder: remainderIdOf(payload.subarray(ENCRYPTED_AMOUNT_SIZE)) };
    return { prepared, payload: toHex(payload), note };
  }

  // Returns a state in which every earlier spend of unseen outcome is still waiting, so that a new one replaces it.
  async #stateForSpending(domain: Uint8Array): Promise<TokenState> {
    // The notes are read first, because another tab deletes a note as soon as the state shows its spend.
    const notes = this.#notes(domain);
    const saved = await notes.load();
    const state = await TokenState.latest(this.#connection);
    const ended = (await notes.resolve(saved, state)).find(spend => spend.status !== 'waiting');
    if (!ended) return state;
    throw new ConfidentialError(
      'earlier_payment',
      `nothing was sent, because ${describeSpend(ended)}. ${ACKNOWLEDGE_FIRST}`,
    );
  }

  // Seals the open bucket and prepares a spend of all closed ones, because using only those that suffice would reveal
  // a bound on the amount. Other accounts can cause more buckets than a spend can name. Then it takes the largest, and
  // merges them first only if they do not suffice, so that nobody can delay a payment indefinitely.
  async #gather(amount: bigint, terms: Terms): Promise<PreparedSpend> {
    // Reject invalid input before any transaction is sent.
    uint64(amount);
    encodeContext(terms);
    const domain = await (await TokenState.latest(this.#connection)).domain();
    let state = await this.#stateForSpending(domain);
    let { counter } = await state.account(this.account);
    const buckets = this.#encryptedFor(this.#key, await this.#buckets(state));
    const isCovered = buckets.length > 0 && amount <= this.#total(buckets);
    ensure(isCovered, 'insufficient_balance', 'the confidential balance is too small');
    if (buckets.some(bucket => bucket.isOpen)) await this.#connection.send('seal()', []);
    for (; ; counter++) {
      state = await TokenState.latest(this.#connection);
      // The other spend could be an earlier attempt at this payment.
      const isUnchanged = (await state.account(this.account)).counter === counter;
      ensure(isUnchanged, 'unconfirmed', 'nothing was paid, because another client has just spent from the account');
      const closed = this.#encryptedFor(this.#key, await state.buckets(this.account)).filter(bucket => !bucket.isOpen);
      if (closed.length <= BUCKETS_PER_SPEND) return this.#prepare(state, domain, closed, amount, terms);
      const batch = this.#largest(closed);
      // Zero is a refresh, which must reach every bucket.
      const isRefresh = amount === 0n && terms.operation === 'withdraw';
      if (!isRefresh && amount <= this.#total(batch)) return this.#prepare(state, domain, batch, amount, terms);
      await this.#sendWithdrawal(await this.#prepare(state, domain, batch, 0n, { operation: 'withdraw' }));
      await this.#notes(domain).delete(counter);
    }
  }

  async #prepare(
    state: TokenState,
    domain: Uint8Array,
    buckets: Bucket[],
    amount: bigint,
    terms: Terms,
  ): Promise<PreparedSpend> {
    const { account } = this;
    const [epoch, { counter }] = await Promise.all([state.auditorEpoch(), state.account(account)]);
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
    return { spend, bucketIds, counter, block: BigInt(state.block) };
  }

  #sendWithdrawal(prepared: PreparedSpend): Promise<SentTransaction> {
    const { spend, bucketIds } = prepared;
    const payload = proveWithdrawal(spend);
    const note = { operation: spend.amount ? 'withdrawal' : 'refresh', remainder: remainderIdOf(payload) } as const;
    return this.#submit(prepared, note, 'withdraw(uint64, uint64[], bytes)', [spend.amount, bucketIds, toHex(payload)]);
  }

  // Returns only if the state shows the spend. The note stays after any failure, because the node may have the signed
  // transaction.
  async #submit(
    { spend, counter, block }: PreparedSpend,
    attempt: Omit<Note, 'counter' | 'block'>,
    signature: string,
    values: unknown[],
  ): Promise<SentTransaction> {
    const notes = this.#notes(spend.domain);
    const note = { ...attempt, counter, block };
    const earlier = (await notes.load()).filter(one => one.counter === counter);
    const readOutcome = async (): Promise<PendingSpend> =>
      (await notes.resolve([note, ...earlier], await TokenState.latest(this.#connection)))[0];
    const contradiction = (report: string, outcome: PendingSpend): ConfidentialError => {
      const message = `the node reported ${report}, but ${describeSpend(outcome)}`;
      if (outcome.status === 'waiting') return new ConfidentialError('unconfirmed', message);
      return new ConfidentialError('earlier_payment', `${message}. ${ACKNOWLEDGE_FIRST}`);
    };
    await notes.save(note);
    let sent: SentTransaction;
    try {
      sent = await this.#connection.send(signature, values);
    } catch (error) {
      const outcome = await readOutcome().catch(() => undefined);
      throw outcome && outcome.status !== 'waiting' ? contradiction('a failure or nothing', outcome) : error;
    }
    const outcome = await readOutcome();
    if (outcome.status !== 'executed' || outcome.remainder !== note.remainder) throw contradiction('success', outcome);
    return sent;
  }

  // The spend has succeeded, so a note that cannot be deleted is no error. It only has to be acknowledged later.
  async #finish({ spend, counter }: PreparedSpend, { keepsNote }: SpendOptions): Promise<void> {
    if (!keepsNote) await Promise.allSettled([this.#notes(spend.domain).delete(counter)]);
  }
}
