// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { Rejection } from './finance.ts';

const pendingMax = 100;

/** Runs tasks one at a time, and rejects new tasks while it is full. A failed task does not affect later tasks. */
export class Queue {
  private tail: Promise<unknown> = Promise.resolve();
  private pending = 0;

  async run(task: () => Promise<void>): Promise<void> {
    if (this.pending >= pendingMax) throw new Rejection('The service is busy. Try again.');
    this.pending++;
    const result = this.tail.then(task).finally(() => this.pending--);
    this.tail = result.catch(() => undefined);
    await result;
  }

  async drain(): Promise<void> {
    await this.tail;
  }
}
