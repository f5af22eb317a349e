// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The auditor's view of a token. It only reads and proves; other accounts send the transactions that use its proofs.
import { equalBytes } from '@noble/curves/abstract/utils';
import { decrypt } from './decryption.ts';
import { BUCKETS_PER_SPEND, creditOf, encodeContext, ensure, sum, toHex, type Hex } from './formats.ts';
import type { SecretKey } from './keys.ts';
import { proveDisclosure, proveKey } from './prover.ts';
import { TokenState, type Bucket, type Connection, type Decrypted, type EncryptedPayment, type Hold } from './token.ts';

export interface Audit {
  /** `isLagging` means that the account still has buckets or outgoing holds that only an earlier auditor can read. */
  accounts: { address: Hex; balance: bigint; isLagging: boolean }[];
  holds: Decrypted<Hold>[];
  /** The sum of all balances and holds. It must equal `pool`, the token's own public balance. */
  total: bigint;
  pool: bigint;
}

/** The arguments of `seize` that the auditor supplies. */
export interface Seizure {
  amount: bigint;
  bucketIds: bigint[];
  proof: Hex;
}

export class Auditor {
  readonly #connection: Connection;
  readonly #keys: SecretKey[];
  readonly #keysByEpoch = new Map<number, SecretKey>();

  /** `keys` are the auditor's current and earlier keys, in any order. A method that needs another throws `wrong_key`. */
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

  /** Adds the amount to any payment or hold. */
  async decrypt<Item extends EncryptedPayment>(state: TokenState, item: Item): Promise<Decrypted<Item>> {
    return { ...item, amount: decrypt(await this.#keyOf(state, item.epoch), 'auditor', creditOf(item.ciphertext)) };
  }

  /** Decrypts every balance and active hold. */
  async audit(state: TokenState): Promise<Audit> {
    const epoch = await state.auditorEpoch();
    const holds = await Promise.all((await state.activeHolds()).map(hold => this.decrypt(state, hold)));
    const accounts: Audit['accounts'] = [];
    for (const address of await state.registeredAccounts()) {
      const buckets = await state.buckets(address);
      const isLagging = [...buckets, ...holds.filter(hold => hold.from === address)].some(
        funds => funds.epoch !== epoch,
      );
      accounts.push({ address, balance: await this.#total(state, buckets), isLagging });
    }
    const total = sum(accounts.map(account => account.balance)) + sum(holds.map(hold => hold.amount));
    return { accounts, holds, total, pool: await state.publicBalance(this.#connection.token) };
  }

  /**
   * Discloses the sum of up to 16 closed buckets of one epoch. Call `sealFrozen` first, and repeat after each `seize`
   * until this returns undefined.
   */
  async proveSeizure(account: Hex, to: Hex, reason: string): Promise<Seizure | undefined> {
    const state = await TokenState.latest(this.#connection);
    const closed = (await state.buckets(account)).filter(bucket => !bucket.isOpen);
    if (closed.length === 0) return undefined;
    const { epoch } = closed[0];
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

  async #keyOf(state: TokenState, epoch: number): Promise<SecretKey> {
    let key = this.#keysByEpoch.get(epoch);
    if (key) return key;
    const publicKey = await state.auditorKey(epoch);
    key = this.#keys.find(candidate => equalBytes(candidate.publicKey, publicKey));
    ensure(key, 'wrong_key', `the auditor's key for epoch ${epoch} is missing`);
    this.#keysByEpoch.set(epoch, key);
    return key;
  }

  async #total(state: TokenState, buckets: Bucket[]): Promise<bigint> {
    let total = 0n;
    for (const { epoch, data, credits } of buckets)
      total += decrypt(await this.#keyOf(state, epoch), 'auditor', data, credits);
    return total;
  }
}
