// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A transaction's call trace, shared by the components of its page.
import { groupCache } from '../api/cache';
import { callGroup } from '../api/node';

/** A transaction whose block determines the ABIs to use. */
export interface Moment {
  hash: string;
  block: number | null;
}

/** `input` and `output` are truncated to 2 KiB. */
export interface Frame {
  place: number;
  depth: number;
  type: string;
  from: string;
  to: string | null;
  value: string;
  gas_used: number;
  input: string;
  input_size: number;
  output: string;
  error: string;
  is_undone: boolean;
}
export interface Trace {
  items: Frame[];
  count: number;
  caught_failures: number;
}

export const TRACE_PAGE_SIZE = 1_000;

const { get } = groupCache(key => {
  const [hash, , from] = key.split(' ');
  return callGroup<Trace>('trace', { hash, from: Number(from), count: TRACE_PAGE_SIZE });
});

export const traceOf = ({ hash, block }: Moment, from = 0): Promise<Trace> => get(`${hash} ${block} ${from}`);

/** Returns the frames that ran inside `frame`, as far as the trace's first page has them. */
export function framesInside({ items }: Trace, frame: Frame): Frame[] {
  let end = frame.place + 1;
  while (items[end]?.depth > frame.depth) end++;
  return items.slice(frame.place + 1, end);
}
