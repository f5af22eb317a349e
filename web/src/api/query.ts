// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every read of a component is a query, and everything that it does is an action. The result of either belongs to the
// inputs, the user and the connection that produced it. Other inputs, another user or another group clear it. While it
// may be out of date, the whole page is grey and shows no green (see `greyPageWhile`).
import { onScopeDispose, ref, shallowReactive, toValue, watch, watchSyncEffect, type Ref, type WatchSource } from 'vue';
import { messageOf } from '../text/format';
import { ApiError, generation, isOffline, restarts, userChanges, type Arguments } from './client';
import { callGroup, group, head, indexProgress, isHidden } from './node';
import type { Cursor, Page } from './types';

const RETRY_MS = 2_000;

/** The queries whose value has not been confirmed since the connection was interrupted or the tab was hidden. */
const outdated = shallowReactive(new Set<object>());

/** What the page shows may be out of date, so it must not claim that all is well or that something does not exist. */
export const isGrey = ref(false);

/** Greys the page while the server is offline or any query is out of date, and while the condition is true. */
export function greyPageWhile(condition = () => false): void {
  watchSyncEffect(() => {
    isGrey.value = document.documentElement.toggleAttribute(
      'data-outdated',
      isOffline.value || outdated.size > 0 || condition(),
    );
  });
}

export interface Query<Value> {
  /** Undefined until it is read for the present inputs, and after the node has rejected a read. */
  value?: Value;
  error: string;
  isBusy: boolean;
  /** Reads again, and shows the present value meanwhile. */
  reload: () => Promise<void>;
}

/** When to read again for the same inputs. */
export interface Refresh<Value> {
  on?: WatchSource[];
  /** The pause between reads. With 0, there is no polling. */
  everyMs?: number | ((value?: NoInfer<Value>) => number);
  whileHidden?: boolean;
}

/**
 * Reads immediately, and again when an input or the connection changes. One read runs at a time. A long read can stop
 * early once `isWanted` returns false, because its result is then dropped.
 */
export function useQuery<Value>(
  read: (isWanted: () => boolean) => Promise<Value>,
  inputs: WatchSource[] = [],
  { on = [], everyMs = 0, whileHidden = false }: Refresh<Value> = {},
): Query<Value> {
  const query: Query<Value> = shallowReactive({ value: undefined, error: '', isBusy: false, reload });
  const pauseMs = (): number => (typeof everyMs === 'number' ? everyMs : everyMs(query.value));
  let origin = 0, // Counts the changes that invalidate a read under way.
    isDue = false,
    isInterrupted = false,
    isDisposed = false,
    reading = Promise.resolve(),
    timer: ReturnType<typeof setTimeout> | undefined;

  function markOutdated(): void {
    if (query.value !== undefined) outdated.add(query);
  }

  function show(value: Value | undefined, error = ''): void {
    Object.assign(query, { value, error });
    outdated.delete(query);
  }

  async function readOnce(): Promise<void> {
    const startedAt = origin,
      isWanted = (): boolean => startedAt === origin;
    isInterrupted = false;
    try {
      const value = await read(isWanted);
      if (isWanted()) show(value);
    } catch (error) {
      if (!isWanted()) return;
      isInterrupted = error instanceof ApiError && error.isInterruption;
      show(isInterrupted ? query.value : undefined, messageOf(error));
      markOutdated();
    }
  }

  async function readWhileDue(): Promise<void> {
    query.isBusy = true;
    while (isDue && !isDisposed) {
      isDue = false;
      await readOnce();
    }
    query.isBusy = false;
    // In a hidden tab, browsers slow an interval to one run a minute, but not a timer that is set after a response.
    const ms = isInterrupted ? Math.min(RETRY_MS, pauseMs() || RETRY_MS) : pauseMs();
    if (ms && !isDisposed) timer = setTimeout(poll, ms);
  }

  function reload(): Promise<void> {
    clearTimeout(timer);
    isDue = true;
    if (!query.isBusy) reading = readWhileDue();
    return reading;
  }

  function poll(): void {
    if (whileHidden || !isHidden.value) void reload();
    else markOutdated();
  }

  function restart(): void {
    origin++;
    void reload();
  }

  watch([userChanges, group, ...inputs], () => {
    show(undefined);
    restart();
  });
  watch(generation, () => {
    markOutdated();
    restart();
  });
  watch(on, reload);
  watch(isHidden, hides => {
    if (!hides && (pauseMs() || isInterrupted)) void reload();
  });
  watch(pauseMs, ms => (ms ? reload() : clearTimeout(timer)));
  onScopeDispose(() => {
    isDisposed = true;
    origin++;
    clearTimeout(timer);
    outdated.delete(query);
  });
  void reload();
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
  });
  const read = (more: Arguments): Promise<Page<Item>> => ask(method, { ...given(), ...more });
  const query = useQuery(() => read({ before: trail.value.at(-1) }), [wanted, () => trail.value.at(-1)], {
    on: [() => trail.value.length > 0 || head.value, indexProgress],
    everyMs,
  });
  return { query, trail, read };
}

export interface Action<Value = unknown> {
  readonly isBusy: boolean;
  /** The last run succeeded, and its inputs, user and connection still apply. */
  readonly isDone: boolean;
  /** What that run returned. */
  readonly value?: Value;
  readonly error: string;
  /** Does nothing while another run is under way. Never throws. */
  run: (work: () => Promise<Value>) => Promise<void>;
  /** Does what a change of the inputs does. */
  clear: () => void;
}

/**
 * A change of an input also drops the result of a run under way, but not its error, which may say that a change was
 * partly made. For the same reason, an error outlives a restart of the node.
 */
export function useAction<Value = unknown>(inputs: WatchSource[] = []): Action<Value> {
  const action = shallowReactive({
    isBusy: false,
    isDone: false,
    value: undefined as Value | undefined,
    error: '',
    run,
    clear,
  });
  const sources = [userChanges, group, ...inputs];
  let origin = 0,
    ranWith: unknown[] = [];

  function dropResult(): void {
    Object.assign(action, { isDone: false, value: undefined });
  }

  function clear(): void {
    origin++;
    dropResult();
    action.error = '';
  }

  async function run(work: () => Promise<Value>): Promise<void> {
    if (action.isBusy) return;
    clear();
    ranWith = sources.map(source => toValue(source));
    const startedAt = origin;
    action.isBusy = true;
    try {
      const value = await work();
      if (startedAt === origin) Object.assign(action, { isDone: true, value });
    } catch (error) {
      action.error = messageOf(error);
    }
    action.isBusy = false;
  }

  // A run may start between a change and this watcher, and then already belongs to the new inputs.
  watch(sources, now => {
    if (now.some((value, i) => value !== ranWith[i])) clear();
  });
  watch(restarts, dropResult, { flush: 'sync' });
  return action;
}
