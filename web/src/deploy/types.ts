// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The responses of src/apps/deploy/page/page_api.cpp.
import type { Verdict } from '../api/types';

export interface FileProblem {
  text: string;
  line: number;
  section: string;
  key: string;
  is_error: boolean;
}
export interface FileView {
  revision: string;
  saved_text: string;
  text: string;
  problem?: FileProblem;
  /** The keys of config.ini, as suggestions for a new setting. */
  settings: string[];
  lines: ({ header: string } | { key: string; value: string })[];
}
/** With an empty key, an edit adds a section. A null value removes the key or the section. */
export interface Edit {
  section: string;
  key: string;
  value: string | null;
}

export type Goal = 'apply' | 'upgrade' | 'rollback';
export interface StepName {
  host: string;
  process: string;
  summary: string;
}
export interface Step extends StepName {
  action: string;
  details: string[];
  obstacle: string;
  refused: boolean;
}
export interface Plan {
  digest: string;
  steps: Step[];
  errors: string[];
  unknown: string[];
  unhealthy: string[];
  waiting: string[];
  drift: string[];
  mismatches: string[];
  warnings: string[];
  notes: string[];
}
export interface Progress extends StepName {
  state: 'queued' | 'started' | 'done' | 'failed';
  remark: string;
  duration_ms: number;
}
export interface Run extends Partial<Verdict> {
  id: number;
  running: boolean;
  goal: Goal;
  plan: string;
  started_ms: number;
  elapsed_ms: number;
  steps: Progress[];
  result?: { outcome: 'done' | 'waiting' | 'failed'; remaining: Plan };
  error?: string;
}

export interface Process {
  name: string;
  kind: string;
  host: string;
  node: string;
  state: string;
  version: string;
  problems: string[];
  groups: { id: string; error: string; block?: number; role?: string; leads?: boolean }[];
}
export interface Group {
  id: string;
  block: number;
  sealers: number;
  available_sealers: number;
  may_fail: number;
  open_proposals: { id: number; text: string }[];
}
export interface Status {
  organisation: string;
  clean: boolean;
  processes: Process[];
  groups: Group[];
  plan: Plan;
}

export interface Host {
  name: string;
  address: string;
  zone: string;
}
export interface ForeignNode {
  name: string;
  organisation: string;
  role: string;
}
export interface Link {
  from: string;
  to: string;
  p2p: boolean;
  state: 'up' | 'down' | 'unknown' | 'planned';
}
export interface Observed extends Verdict {
  status: Status;
  topology: { hosts: Host[]; foreign_nodes: ForeignNode[]; links: Link[] };
}

export interface CheckReport {
  ok: boolean;
  hosts: { name: string; checked: boolean; summary: string }[];
  findings: { severity: string; host: string; subject: string; text: string; fix: string }[];
}
export interface LogLines {
  lines: { time: string; host: string; process: string; level: string; text: string }[];
  cut: boolean;
  problems: { host: string; text: string }[];
}
