// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds token transfers in events.
import { decodeEvent, entriesOf, withKind } from '../abi/coding';
import { TRANSFER_EVENTS } from '../abi/contracts';
import type { LogEntry } from '../api/types';
import type { Standard } from './metadata';

export interface Holding {
  token: string;
  standard: Standard;
  amount: bigint;
  id?: bigint;
}
export interface Transfer extends Holding {
  from: string;
  to: string;
}

// Stylus contracts use Keccak topics in SM groups too.
const EVENTS = [...entriesOf(TRANSFER_EVENTS), ...withKind(entriesOf(TRANSFER_EVENTS), 'stylus')];

export function transfersIn(event: LogEntry): Transfer[] {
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
