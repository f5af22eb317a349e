// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The JSON of `hanse reconcile` (docs/reference/reconcile-rules.md), and what the steps of the page pass on.
import type { Verdict } from '../api/types';
import { readBytes } from '../text/files';
import { t } from '../text/language';

export type NamedFile = [name: string, hex: string];
export type Rule = [section: string, key: string, value: string];

export interface Preview {
  row_count: number;
  sheets: string[];
  columns: { name: string; reference: string; damaged_ids: number; ambiguity: { text: string } | null }[];
  rows: string[][];
}
export interface Upload {
  files: NamedFile[];
  preview?: Preview; // of the first file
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
  summary: Verdict & {
    differences: number;
    notes: string[];
    is_completeness_checked: boolean;
    bridge: { line: string; kind: string; file: Total | null; chain: Total | null }[];
    accounts: {
      account: string;
      currency: string;
      statements: number;
      from: string;
      to: string;
      opening: string | null;
      closing: string | null;
    }[];
    balance: Record<'file' | 'chain' | 'offset' | 'open_items' | 'unexplained', string> | null;
  };
  differences: Record<string, string>[];
  rules: string;
  reports: Record<string, string>;
}

const CLASSES: Record<string, string> = {
  different: '不一致',
  only_in_file: '仅文件中有',
  only_on_chain: '仅链上有',
  duplicate: '重复',
  ambiguous: '无法唯一匹配',
  damaged: '编号损坏',
  unreadable: '无法解析',
  wrong_total: '合计错误',
  within_tolerance: '容差内一致',
  matched: '一致',
  excluded: '已排除',
  accepted: '已认可',
  not_data: '非数据行',
};
export const className = (name: string): string => t(name.replaceAll('_', ' '), CLASSES[name] ?? name);

/** Returns the rules of one section, without those that are empty. */
export function section(name: string, values: Record<string, string>): Rule[] {
  return Object.entries(values)
    .filter(([, value]) => value.trim())
    .map(([key, value]) => [name, key, value.trim()]);
}

const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));
const UPLOAD_BYTES_MAX = 4 << 20;

export function checkUploadSize(bytes: number): void {
  if (bytes > UPLOAD_BYTES_MAX)
    throw new Error(
      t('The upload exceeds 4 MiB. Use “hanse reconcile”.', '上传内容超过 4 MiB，请使用“hanse reconcile”。'),
    );
}

export function readFiles(files: File[]): Promise<NamedFile[]> {
  checkUploadSize(files.reduce((sum, file) => sum + file.size, 0));
  return Promise.all(
    files.map(async (file): Promise<NamedFile> => [
      file.name,
      Array.from(await readBytes(file), byte => HEX[byte]).join(''),
    ]),
  );
}
