// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node's tasks and jobs, as src/server/console/tasks reports them.
import { call } from '../api/client';
import { link, may } from '../api/node';
import { useQuery, type Query } from '../api/query';
import type { Verdict } from '../api/types';

export interface Parameter {
  name: string;
  type: 'name' | 'text' | 'node' | 'service' | 'number' | 'choice' | 'flag' | 'upload' | 'password';
  choices: string[];
  is_required: boolean;
  is_list: boolean;
}
export interface Task {
  name: string;
  is_enabled: boolean;
  is_dangerous: boolean;
  parameters: Parameter[];
}
export interface JobSummary {
  id: number;
  task: string;
  user: string;
  started_ms: number;
  state: 'running' | 'succeeded' | 'failed';
  verdict: Verdict['verdict'] | null;
}
export interface Job extends JobSummary {
  arguments: string[];
  error: string;
  output: string | null;
  files: Record<string, string>;
}

export const useTasks = (): Query<Task[] | undefined> =>
  useQuery(async () => (may('admin') ? call<Task[]>('tasks') : undefined), [() => may('admin')]);

/** Links to a task's form. The page accepts initial values for `node` and `group`. */
export const taskLink = (task: string, values: Record<string, string> = {}): string =>
  link(`administration?${new URLSearchParams({ task, ...values })}`);
