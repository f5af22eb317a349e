// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The latest apply, upgrade or rollback. The server owns the run, so the page only has to ask for it after a reload.
import { computed, shallowRef } from 'vue';
import { useQuery } from '../api/query';
import { call, isSignedIn, stored } from './session';
import type { Goal, Plan, Run } from './types';

export interface Review {
  goal: Goal;
  accept: string[];
  revision: string;
  plan: Plan;
}

const RUNNING_POLL_MS = 300,
  IDLE_POLL_MS = 3_000;

const latest = useQuery(async () => (isSignedIn.value ? call<Run>('run') : undefined), [isSignedIn], {
  everyMs: value => (value?.running ? RUNNING_POLL_MS : IDLE_POLL_MS),
});
export const run = computed(() => latest.value);
export const followRun = latest.reload;
/** The plan that this browser applied last. It supplies the steps that have not started yet. */
export const appliedPlan = shallowRef(stored<Plan | undefined>('deploy-plan', undefined));

export async function startRun({ goal, accept, revision, plan }: Review): Promise<void> {
  await call('apply', { goal, accept, revision, plan: plan.digest });
  appliedPlan.value = plan;
  localStorage.setItem('deploy-plan', JSON.stringify(plan));
  await latest.reload();
}
