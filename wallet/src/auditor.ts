// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The auditor's view of a token. It only reads and proves; other accounts send the transactions that use its proofs.
import { equalBytes } from '@noble/curves/utils.js';
import { decrypt, decryptWithAny } from './decryption.ts';
import { BUCKETS_PER_SPEND, creditOf, encodeContext, ensure, sum, swapReaders, toHex, type Hex } from './formats.ts';
import type { SecretKey } from './keys.ts';
import { proveDisclosure, proveKey, proveReencryption } from './prover.ts';
import { TokenState } from './token.ts';
import type { Bucket, Connection, Decrypted, EncryptedPayment, Hold, MaybeDecrypted } from './token.ts';

export interface Audit {
  /** `isLagging` means that the account still has buckets or outgoing holds that only an earlier auditor can read. */
  accounts: { address: Hex; balance: bigint; isLagging: boolean }[];
  holds: Decrypted<Hold>[];
  /** The sum of all balances and holds. It must equal `pool`, the token's own balance. */
  total: bigint;
  pool: bigint;
}

export interface PartialAudit {
  /**
   * `unreadable` counts the buckets and outgoing holds for which a key is missing. `readable` is the sum of the other
   * buckets, and `balance` is undefined unless those are all of them.
   */
  accounts: { address: Hex; balance?: bigint; readable: bigint; isLagging: boolean; unreadable: number }[];
  holds: MaybeDecrypted<Hold>[];
  /** The sum of the readable balances and holds. */
  readable: bigint;
  /** Undefined if anything is unreadable. */
  total?: bigint;
  pool: bigint;
}

/** The arguments of `seize` that the auditor supplies. */
export interface Seizure {
  amount: bigint;
  bucketIds: bigint[];
  proof: Hex;
}

/** The arguments of `recover` that the auditor supplies. They reveal no amount. */
export interface Recovery {
  bucketIds: bigint[];
  payload: Hex;
  zeroProof: Hex;
}

export class Auditor {
  readonly #connection: Connection;
  readonly #keys: SecretKey[];
  readonly #publicKeys = new Map<number, Uint8Array>();

  /** `keys` are the auditor's current and earlier keys, in any order. */
  constructor(connection: Connection, keys: SecretKey[]) {
    this.#connection = connection;
    this.#keys = keys;
  }

  /** Returns the arguments with which the token's administrator calls `setAuditor` for this key. */
  async proveAppointment(key: SecretKey): Promise<[key: Hex, proof: Hex]> {
    const state = await TokenState.latest(this.#connection);
    const context = encodeContext({ operation: 'setAuditor', epoch: (await state.auditorEpoch()) + 1 });
    return [toHex(key.publicKey), toHex(proveKey(await state.domain(), key, context))];
  }

  /** Adds the amount to any payment or hold. Throws `wrong_key` if the key of its epoch is missing. */
  async decrypt<Item extends EncryptedPayment>(state: TokenState, item: Item): Promise<Decrypted<Item>> {
    return { ...item, amount: decrypt(await this.#keyOf(state, item.epoch), 'auditor', creditOf(item.ciphertext)) };
  }

  /** Like `decrypt`, but leaves the amount undefined if the key is missing. */
  tryDecrypt<Item extends EncryptedPayment>(item: Item): MaybeDecrypted<Item> {
    return { ...item, amount: decryptWithAny(this.#keys, 'auditor', creditOf(item.ciphertext))?.amount };
  }

  /** Decrypts every balance and active hold. Throws `wrong_key` if the key of any of their epochs is missing. */
  async audit(state: TokenState): Promise<Audit> {
    const { accounts, holds, total, pool } = await this.partialAudit(state);
    ensure(total !== undefined, 'wrong_key', "an auditor's key is missing; `partialAudit` returns what can be read");
    return {
      accounts: accounts.map(({ address, readable, isLagging }) => ({ address, balance: readable, isLagging })),
      holds: holds.map(hold => ({ ...hold, amount: hold.amount! })),
      total,
      pool,
    };
  }

  /** Like `audit`, but reports what the keys cannot read instead of throwing. */
  async partialAudit(state: TokenState): Promise<PartialAudit> {
    const epoch = await state.auditorEpoch();
    const holds = (await state.activeHolds()).map(hold => this.tryDecrypt(hold));
    const accounts: PartialAudit['accounts'] = [];
    for (const address of await state.registeredAccounts()) {
      const buckets = await state.buckets(address);
      const readable = await this.#readable(state, buckets);
      const outgoing = holds.filter(hold => hold.from === address);
      const amount = await this.#total(state, readable);
      accounts.push({
        address,
        balance: readable.length === buckets.length ? amount : undefined,
        readable: amount,
        isLagging: [...buckets, ...outgoing].some(funds => funds.epoch !== epoch),
        unreadable: buckets.length - readable.length + outgoing.filter(hold => hold.amount === undefined).length,
      });
    }
    const readable = sum(accounts.map(account => account.readable)) + sum(holds.map(hold => hold.amount ?? 0n));
    const total = accounts.every(account => account.unreadable === 0) ? readable : undefined;
    return { accounts, holds, readable, total, pool: await state.publicBalance(this.#connection.token) };
  }

  /**
   * Discloses the sum of up to 16 closed buckets of one epoch. Call `sealFrozen` first, and repeat after each `seize`
   * until this returns undefined. If only unreadable buckets remain, it throws `wrong_key` instead.
   */
  async proveSeizure(account: Hex, to: Hex, reason: string): Promise<Seizure | undefined> {
    const state = await TokenState.latest(this.#connection);
    const closed = (await state.buckets(account)).filter(bucket => !bucket.isOpen);
    if (closed.length === 0) return undefined;
    const readable = await this.#readable(state, closed);
    const { epoch } = readable[0] ?? closed[0];
    const batch = closed.filter(bucket => bucket.epoch === epoch).slice(0, BUCKETS_PER_SPEND);
    const bucketIds = batch.map(bucket => bucket.id);
    const { counter } = await state.account(account);
    const terms = { account, counterparty: to, counter, epoch, reference: reason, bucketIds };
    const context = encodeContext({ operation: 'seize', ...terms });
    const amount = await this.#total(state, batch);
    const claim = { domain: await state.domain(), buckets: batch.map(bucket => bucket.data), amount, context };
    const proof = proveDisclosure({ ...claim, reader: 'auditor' }, await this.#keyOf(state, epoch));
    return { amount, bucketIds, proof: toHex(proof) };
  }

  /**
   * Encrypts an account's closed buckets for the current key of `to`, which can be the same account. Call `recover` once
   * for each item. It leaves out the buckets that the keys cannot read, which `partialAudit` counts.
   */
  async proveRecovery(account: Hex, to: Hex, reason: string): Promise<Recovery[]> {
    const state = await TokenState.latest(this.#connection);
    const [domain, epoch, recipient] = await Promise.all([state.domain(), state.auditorEpoch(), state.account(to)]);
    ensure(recipient.key, 'not_registered', `${to} has not registered an encryption key with this token`);
    const auditorKey = await state.auditorKey(epoch);
    const recoveries: Recovery[] = [];
    let left = (await this.#readable(state, await state.buckets(account))).filter(bucket => !bucket.isOpen);
    while (left.length > 0) {
      const batch = left.filter(bucket => bucket.epoch === left[0].epoch).slice(0, BUCKETS_PER_SPEND);
      left = left.filter(bucket => !batch.includes(bucket));
      const bucketIds = batch.map(bucket => bucket.id);
      const spend = {
        domain,
        key: await this.#keyOf(state, batch[0].epoch),
        auditorKey,
        buckets: batch.map(bucket => swapReaders(bucket.data)),
        balance: await this.#total(state, batch),
        context: encodeContext({
          operation: 'recover',
          account,
          counterparty: to,
          epoch,
          reference: reason,
          bucketIds,
        }),
      };
      const [payload, zeroProof] = proveReencryption(spend, recipient.key);
      recoveries.push({ bucketIds, payload, zeroProof });
    }
    return recoveries;
  }

  async #readable(state: TokenState, buckets: Bucket[]): Promise<Bucket[]> {
    const readable: Bucket[] = [];
    for (const bucket of buckets) if (await this.#findKey(state, bucket.epoch)) readable.push(bucket);
    return readable;
  }

  async #findKey(state: TokenState, epoch: number): Promise<SecretKey | undefined> {
    if (!this.#publicKeys.has(epoch)) this.#publicKeys.set(epoch, await state.auditorKey(epoch));
    return this.#keys.find(key => equalBytes(key.publicKey, this.#publicKeys.get(epoch)!));
  }

  async #keyOf(state: TokenState, epoch: number): Promise<SecretKey> {
    const key = await this.#findKey(state, epoch);
    ensure(key, 'wrong_key', `the auditor's key for epoch ${epoch} is missing`);
    return key;
  }

  async #total(state: TokenState, buckets: Bucket[]): Promise<bigint> {
    let total = 0n;
    for (const { epoch, data, credits } of buckets)
      total += decrypt(await this.#keyOf(state, epoch), 'auditor', data, credits);
    return total;
  }
}
