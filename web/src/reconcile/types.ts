// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The JSON of `hanse reconcile` (docs/reference/reconcile-rules.md), and what the steps of the page pass on.
export type Rule = [section: string, key: string, value: string];

export interface Preview {
  row_count: number;
  sheets: string[];
  columns: { name: string; reference: string; damaged_ids: number; ambiguity: { text: string } | null }[];
  rows: string[][];
}
export interface Upload {
  name: string;
  file: string;
  preview: Preview;
  rules: Rule[];
}
export interface LedgerTable {
  columns: string[];
  rules: Rule[];
}

interface Total {
  rows: number;
  sum: string;
}
export interface Reconciliation {
  summary: {
    differences: number;
    doubts: number;
    notes: string[];
    classes: { class: string; lines: number; file: Total; chain: Total }[];
  };
  differences: Record<string, string>[];
  rules: string;
  reports: Record<string, string>;
}

/** Returns the rules of one section, without those that are empty. */
export function section(name: string, values: Record<string, string>): Rule[] {
  return Object.entries(values)
    .filter(([, value]) => value.trim())
    .map(([key, value]) => [name, key, value.trim()]);
}
