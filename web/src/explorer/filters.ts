// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The filters of a transaction list. They are part of the URL, so that a filtered list can be shared.
import { computed, type ComputedRef, type WritableComputedRef } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import type { Arguments } from '../api/client';

export function useQueryParameter(name: string): WritableComputedRef<string> {
  const route = useRoute(),
    router = useRouter();
  return computed({
    get: () => String(route.query[name] ?? ''),
    set: value => void router.replace({ query: { ...route.query, [name]: value || undefined } }),
  });
}

/** Returns local midnight in milliseconds. An invalid date is passed on as text, for the node to reject. */
function startOfDay(date: string, daysLater: number): number | string | undefined {
  const day = new Date(`${date}T00:00`),
    ms = day.setDate(day.getDate() + daysLater);
  return Number.isNaN(ms) ? date || undefined : Math.max(0, ms);
}

export function useFilters(): ComputedRef<Arguments> {
  const [direction, status, since, until] = ['direction', 'status', 'since', 'until'].map(useQueryParameter);
  return computed(() => ({
    direction: direction.value || undefined,
    status: status.value || undefined,
    since_ms: startOfDay(since.value, 0),
    until_ms: startOfDay(until.value, 1),
  }));
}
