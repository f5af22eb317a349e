// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds token transfers in events, and in the calls that ask for them.
import { decodeEvent, entriesOf, isTruncated, withKind } from '../abi/coding';
import { TRANSFER_EVENTS } from '../abi/contracts';
import { web3 } from '../api/node';
import type { LogEntry, TransactionSummary } from '../api/types';
import { unitOf, type Standard } from './metadata';

export interface Holding {
  token: string;
  standard: Standard;
  amount: bigint;
  id?: bigint;
}
export interface Transfer extends Holding {
  from: string;
  to: string;
  reference?: string;
  place?: number; // The index of its event in the transaction.
}

// Stylus contracts use Keccak topics in SM groups too.
const EVENTS = [...entriesOf(TRANSFER_EVENTS), ...withKind(entriesOf(TRANSFER_EVENTS), 'stylus')];

// Each describes the transfer directly before it, in its last parameter.
const REFERENCE_EVENTS = entriesOf([
  'event PaymentReference(string ref)',
  'event ForcedTransfer(address indexed from, address indexed to, uint256 amount, string reason)',
]);

function decodeTransfers(event: LogEntry): Transfer[] {
  const decoded = decodeEvent(EVENTS, event),
    token = event.address;
  if (!decoded) return [];
  if (decoded.entry.name === 'Transfer') {
    const [from, to, number] = decoded.raw as [string, string, bigint];
    return [
      event.topics.length === 4
        ? { token, from, to, standard: 'ERC-721', amount: 1n, id: number }
        : { token, from, to, standard: 'ERC-20', amount: number },
    ];
  }
  const [, from, to] = decoded.raw as string[];
  const [ids, amounts] = (decoded.raw.slice(3) as (bigint | bigint[])[]).map(one => [one].flat());
  return ids.length === amounts.length
    ? ids.map((id, i) => ({ token, from, to, standard: 'ERC-1155', amount: amounts[i], id }))
    : [];
}

export function transfersIn(events: LogEntry[]): Transfer[] {
  return events.flatMap(({ address, place }, i) => {
    const next = events[i + 1],
      described =
        next?.address === address && next.place === place + 1 ? decodeEvent(REFERENCE_EVENTS, next) : undefined;
    return decodeTransfers(events[i]).map(one => ({ ...one, place, reference: described?.raw.at(-1) as string }));
  });
}

/** Whether the node has left out or shortened some of the transaction's events. */
export const isPartial = (tx: TransactionSummary): boolean =>
  Boolean(tx.omitted_events || tx.events?.some(isTruncated));

/** Reads the whole receipt if it has to. */
export async function allTransfersOf(tx: TransactionSummary): Promise<Transfer[]> {
  if (!isPartial(tx)) return transfersIn(tx.events ?? []);
  const { logs } = await web3<{ logs: LogEntry[] }>('eth_getTransactionReceipt', tx.hash);
  return transfersIn(logs.map((log, place) => ({ ...log, place })));
}

/** Returns nothing if the contract has no decimals, because ERC-721's `transferFrom` looks like a payment too. */
export async function requestedTransfersOf({ to, requested_payments }: TransactionSummary): Promise<Transfer[]> {
  if (!to || !requested_payments || (await unitOf(to)).decimals === undefined) return [];
  return requested_payments.map(one => ({ ...one, token: to, standard: 'ERC-20', amount: BigInt(one.amount) }));
}
