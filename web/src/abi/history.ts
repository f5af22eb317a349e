// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes a transaction with the ABIs that were in force when it ran.
import type { LogEntry } from '../api/types';
import { traceOf, type Moment } from '../calls/trace';
import { decodeCall, decodeEvent, withSelector, type Decoded, type Entry } from './coding';
import { abiOf, contractAt, savedEntries, withKnown } from './contracts';

/** Like abiOf(), but follows a proxy to the implementation that it had in the transaction. */
export async function abiAt(address: string | null, at?: Moment): Promise<Entry[]> {
  if (!address || !at?.block) return abiOf(address);
  const now = await contractAt(address);
  if (now.kind && !now.implementation) return withKnown(now);
  const [before, after] = await Promise.all([at.block - 1, at.block].map(block => contractAt(`${address} ${block}`)));
  if (before.isUnavailable || after.isUnavailable)
    return withKnown({ ...now, abi: now.abi.map(entry => ({ ...entry, isGuess: Boolean(now.implementation) })) });
  if (before.implementation === after.implementation) return withKnown(after);
  // The implementation changed within the block, so only the trace shows which one ran.
  const frames = (await traceOf(at).catch(() => undefined))?.items,
    ran = frames?.find(one => one.type === 'DELEGATECALL' && one.from === address)?.to;
  const [first, second] = after.delegate ? [after, before] : [before, after];
  return withKnown({ ...after, abi: [...(ran ? (await contractAt(ran)).abi : []), ...first.abi, ...second.abi] });
}

// The functions below fall back on other contracts' ABIs, whose entries are marked with `isGuess`.

export async function decodeCallAt(
  address: string | null,
  data: string,
  at?: Moment,
  isScale = false,
): Promise<Decoded | undefined> {
  if (!address || data.length < 10) return undefined;
  return (
    decodeCall(await abiAt(address, at), data, { isScale }) ??
    decodeCall(await savedEntries('function', data), data, { isScale })
  );
}

export async function decodeEventAt(event: LogEntry, at?: Moment): Promise<Decoded | undefined> {
  return (
    decodeEvent(await abiAt(event.address, at), event) ??
    decodeEvent(await savedEntries('event', event.topics[0] ?? ''), event)
  );
}

/** Returns a function's name, or else its selector. The name follows from the selector, so any ABI will do. */
export async function methodName(address: string | null, data: string): Promise<string> {
  const entry = withSelector(await abiOf(address), 'function', data)[0] ?? (await savedEntries('function', data))[0];
  return entry?.name ?? data.slice(0, 10);
}
