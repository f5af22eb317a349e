// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Notes of the spends whose outcome the user has not seen. Each is saved before its spend is sent, so a payment that is
// repeated after a timeout or a crash is not made twice. A note contains only public data.
//
// A proof is valid only for the account's counter, which every spend increments. While the counter is unchanged,
// another attempt is safe, because at most one can be executed. Each attempt has its own entry, which is never
// rewritten, so tabs and processes can share a store without a lock.
import { ensure, POINT_SIZE, toHex, type Hex } from './formats.ts';
import type { TokenState } from './token.ts';

/** Named texts that outlive the wallet. A `Map` also fits, but then a restart can cause a second payment. */
export interface NoteStore {
  keys(): Iterable<string> | Promise<Iterable<string>>;
  get(name: string): string | undefined | Promise<string | undefined>;
  /** The text must be durable when this returns, or when its promise resolves. A name is also a valid file name. */
  set(name: string, text: string): unknown;
  delete(name: string): unknown;
}

/** The store for pages. All tabs of an origin share it. */
export const localStorageNotes: NoteStore = {
  keys: () => Object.keys(localStorage),
  get: name => localStorage.getItem(name) ?? undefined,
  set: (name, text) => localStorage.setItem(name, text),
  delete: name => localStorage.removeItem(name),
};

export interface Note {
  operation: 'transfer' | 'hold' | 'withdrawal' | 'refresh';
  to?: Hex;
  counter: bigint;
  /** The spend was sent after this block. */
  block: bigint;
  /** The first commitment of the bucket that the spend creates. */
  remainder: Hex;
}

export interface PendingSpend extends Note {
  /** A spend that is `waiting` can still be executed. `unknown`: the account has spent since, or the node is behind. */
  status: 'waiting' | 'executed' | 'unknown';
}

const OUTCOMES = {
  waiting: "has not been executed; the account's next spend replaces it",
  executed: 'was executed',
  unknown: "may have been executed; look for it in the account's transactions",
};

export const describeSpend = ({ operation, to, block, status }: PendingSpend): string =>
  `the ${operation}${to ? ` to ${to}` : ''} (sent after block ${block}) ${OUTCOMES[status]}`;

export const remainderIdOf = (bucket: Uint8Array): Hex => toHex(bucket.subarray(0, POINT_SIZE));

function parseNote(text: string): Note | undefined {
  try {
    const { operation, to, counter, block, remainder } = JSON.parse(text);
    return { operation, to, counter: BigInt(counter), block: BigInt(block), remainder };
  } catch {
    return undefined;
  }
}

/** The notes of one account in one token. */
export class Notes {
  readonly #store: NoteStore;
  readonly #account: Hex;
  readonly #prefix: string;

  constructor(store: NoteStore, domain: Uint8Array, account: Hex) {
    this.#store = store;
    this.#account = account;
    this.#prefix = `spend-${toHex(domain)}-${account}-`;
  }

  async load(): Promise<Note[]> {
    const notes: Note[] = [];
    for (const name of [...(await this.#store.keys())].filter(one => one.startsWith(this.#prefix))) {
      const text = await this.#store.get(name);
      if (text === undefined) continue;
      const note = parseNote(text);
      const advice = 'check whether your last payment was executed, then delete the note';
      ensure(note && name === this.#prefix + note.remainder, 'invalid_input', `the note ${name} is damaged; ${advice}`);
      notes.push(note);
    }
    return notes;
  }

  async save(note: Note): Promise<void> {
    const text = JSON.stringify({ ...note, counter: String(note.counter), block: String(note.block) });
    await this.#store.set(this.#prefix + note.remainder, text);
  }

  /** Deletes all attempts with this counter. The account must have passed it. */
  async delete(counter: bigint): Promise<void> {
    for (const note of await this.load())
      if (note.counter === counter) await this.#store.delete(this.#prefix + note.remainder);
  }

  /** Finds each outcome in the account's state. It omits attempts that an executed one is known to have replaced. */
  async resolve(notes: Note[], state: TokenState): Promise<PendingSpend[]> {
    if (notes.length === 0) return [];
    const [{ counter }, buckets] = await Promise.all([state.account(this.#account), state.buckets(this.#account)]);
    const executed = notes.filter(note => buckets.some(bucket => remainderIdOf(bucket.data) === note.remainder));
    return notes.flatMap((note): PendingSpend[] => {
      if (note.counter === counter) return [{ ...note, status: 'waiting' }];
      if (executed.includes(note)) return [{ ...note, status: 'executed' }];
      return executed.some(other => other.counter === note.counter) ? [] : [{ ...note, status: 'unknown' }];
    });
  }
}
