// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { watch } from 'vue';
import { generation } from './client';
import { group } from './node';

const LIFETIME_MS = 10_000;

/** Shares the result of `read` among the components that ask for the same key of the current group at about the same time. */
export function groupCache<Value>(read: (key: string) => Promise<Value>): {
  get: (key: string) => Promise<Value>;
  clear: () => void;
} {
  const entries = new Map<string, { at: number; value: Promise<Value> }>();
  const clear = (): void => entries.clear();
  function get(key: string): Promise<Value> {
    if (Date.now() - (entries.get(key)?.at ?? 0) > LIFETIME_MS) entries.set(key, { at: Date.now(), value: read(key) });
    return entries.get(key)!.value;
  }
  watch([group, generation], clear, { flush: 'sync' });
  return { get, clear };
}
