// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares each day's statement with the export by running `hanse reconcile`. Closing a day updates the state file,
// which carries open differences into later days. A preview of the current day leaves that file unchanged.
import { execFile, type ExecFileException } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Statements } from './statements.ts';
import { nextDay } from './units.ts';

const exitCodeDifferences = 3;

export interface Reconciliation {
  day: string;
  closed: boolean;
  matched: number;
  differences: number;
  /** The number of reasons why the result cannot be trusted. The report lists them. */
  doubts: number;
  /** The report's first 20 differences. */
  lines: Record<string, string>[];
}

interface Summary {
  differences: number;
  doubts: number;
  classes: { class: string; lines: number }[];
  first_differences: Record<string, string>[];
}

export class Reconciler {
  private readonly byDay = new Map<string, Reconciliation>();
  private readonly directory: string;
  private readonly statements: Statements;
  private openDay: string;

  constructor(directory: string, statements: Statements, openDay: string) {
    this.directory = directory;
    this.statements = statements;
    this.openDay = openDay;
    mkdirSync(join(directory, 'reports'), { recursive: true });
    copyFileSync('config/rules.ini', join(directory, 'rules.ini'));
  }

  /** Returns the latest result of each of the last seven days, newest first. */
  results(): Reconciliation[] {
    return [...this.byDay.values()].slice(-7).reverse();
  }

  /** Closes the open days that have ended, in order. After a failure, the next call retries the same day. */
  async closeDaysBefore(today: string): Promise<void> {
    while (this.openDay < today) {
      await this.run(true);
      this.openDay = nextDay(this.openDay);
    }
  }

  async preview(): Promise<void> {
    await this.run(false);
  }

  private async run(closed: boolean): Promise<void> {
    const day = this.openDay;
    const report = join(this.directory, 'reports', day);
    const args = ['reconcile', join(this.directory, 'rules.ini'), this.statements.ensureFile(day), '--from', day, '--to', day];
    args.push('--report', `${report}.json`, '--report', `${report}.html`);
    if (!closed) args.push('--dry-run');
    try {
      await promisify(execFile)('hanse', args, { timeout: 60_000 });
    } catch (error) {
      if ((error as ExecFileException).code !== exitCodeDifferences) throw error;
    }
    const summary: Summary = JSON.parse(readFileSync(`${report}.json`, 'utf8'));
    const matches = summary.classes.filter(entry => ['matched', 'within_tolerance'].includes(entry.class));
    const matched = matches.reduce((sum, entry) => sum + entry.lines, 0);
    const { differences, doubts, first_differences: lines } = summary;
    this.byDay.set(day, { day, closed, matched, differences, doubts, lines });
  }
}
