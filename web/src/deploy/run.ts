// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The latest apply, upgrade or rollback. The server owns the run, so the page only has to ask for it after a reload.
import { shallowRef } from 'vue';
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

export const run = shallowRef<Run>();
/** The plan that this browser applied last. It supplies the steps that have not started yet. */
export const appliedPlan = shallowRef(stored<Plan | undefined>('deploy-plan', undefined));

let timer: ReturnType<typeof setTimeout> | undefined;

function showRun(latest: Run | undefined): void {
  if (latest && latest.id >= (run.value?.id ?? 0)) run.value = latest;
  clearTimeout(timer);
  if (isSignedIn.value) timer = setTimeout(pollRun, run.value?.running ? RUNNING_POLL_MS : IDLE_POLL_MS);
}

async function pollRun(): Promise<void> {
  showRun(await call<Run>('run').catch(() => undefined));
}

export function followRun(): Promise<void> {
  run.value = undefined;
  return pollRun();
}

export async function startRun({ goal, accept, revision, plan }: Review): Promise<void> {
  const started = await call<Run>('apply', { goal, accept, revision, plan: plan.digest });
  appliedPlan.value = plan;
  localStorage.setItem('deploy-plan', JSON.stringify(plan));
  showRun(started);
}
