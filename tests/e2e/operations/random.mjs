// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Random choices that depend only on a seed.
import { createHash } from 'node:crypto';

export class Random {
  constructor(seed) {
    this.seed = seed;
    this.drawn = 0;
  }
  below(limit) { return createHash('sha256').update(`${this.seed}/${this.drawn++}`).digest().readUInt32BE() % limit; }
  percent(chance) { return this.below(100) < chance; }
  pick(items) { return items[this.below(items.length)]; }
  // Returns `count` different items in random order.
  sample(items, count = items.length) {
    const left = [...items];
    return Array.from({ length: Math.min(count, items.length) }, () => left.splice(this.below(left.length), 1)[0]);
  }
}
