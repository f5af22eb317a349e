// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a component reads and does, with the state that it draws meanwhile.
import { onScopeDispose, ref, shallowReactive, watch, type Ref, type WatchSource } from 'vue';
import { messageOf } from '../text/format';
import { generation, type Arguments } from './client';
import { callGroup, head, indexProgress } from './node';
import type { Cursor, Page } from './types';

export interface Query<Value> {
  value?: Value;
  error: string;
  reload: () => Promise<void>;
}

/** Reads at once, whenever a source changes, and every `everyMs` while the tab is seen. One read runs at a time. */
export function useQuery<Value>(read: () => Promise<Value>, sources: WatchSource[] = [], everyMs = 0): Query<Value> {
  let isReading = false,
    isWanted = false;
  const query: Query<Value> = shallowReactive({ value: undefined, error: '', reload });
  async function reload(): Promise<void> {
    isWanted = true;
    if (isReading) return;
    isReading = true;
    while (isWanted) {
      isWanted = false;
      Object.assign(
        query,
        await read().then(
          value => ({ value, error: '' }),
          error => ({ error: messageOf(error) }),
        ),
      );
    }
    isReading = false;
  }
  watch([generation, ...sources], reload, { immediate: true });
  const timer = everyMs ? setInterval(() => document.hidden || isReading || reload(), everyMs) : undefined;
  onScopeDispose(() => clearInterval(timer));
  return query;
}

export interface Pages<Item> {
  query: Query<Page<Item>>;
  trail: Ref<Cursor[]>;
  read: (more: Arguments) => Promise<Page<Item>>;
}

/** A list, the newest first. Its first page follows the chain; `trail` has the places of those that were turned to. */
export function usePages<Item>(method: string, given: () => Arguments, ask = callGroup, everyMs = 0): Pages<Item> {
  const wanted = (): string => JSON.stringify(given());
  // Going back in the browser finds the page that was left.
  const trail = ref<Cursor[]>([...(history.state?.[method + wanted()] ?? [])]);
  watch(
    () => [...trail.value],
    places => history.replaceState({ ...history.state, [method + wanted()]: places }, ''),
  );
  watch(wanted, () => {
    trail.value = [];
    query.value = undefined;
  });
  const read = (more: Arguments): Promise<Page<Item>> => ask(method, { ...given(), ...more });
  const query = useQuery(
    () => read({ before: trail.value.at(-1) }),
    [wanted, () => trail.value.at(-1) ?? head.value, indexProgress],
    everyMs,
  );
  return { query, trail, read };
}

export interface Action {
  isBusy: boolean;
  isDone: boolean;
  error: string;
  run: (work: () => Promise<unknown>) => Promise<void>;
}

export function useAction(): Action {
  const action: Action = shallowReactive({ isBusy: false, isDone: false, error: '', run });
  async function run(work: () => Promise<unknown>): Promise<void> {
    if (action.isBusy) return;
    Object.assign(action, { isBusy: true, isDone: false, error: '' });
    try {
      await work();
      action.isDone = true;
    } catch (error) {
      action.error = messageOf(error);
    }
    action.isBusy = false;
  }
  return action;
}
