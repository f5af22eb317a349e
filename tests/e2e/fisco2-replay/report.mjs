// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the original's results with Hanse's, applies the rules to the differences, and counts.
import { isDeepStrictEqual } from 'node:util';
import { kRules } from './rules.mjs';

const kEqual = 'equal', kUnexplained = 'unexplained';
const kVerdicts = [kEqual, ...kRules.map(rule => rule.name), kUnexplained];
const kReceiptItems = { 'statuses': 'status', 'contract addresses': 'contractAddress', 'outputs': 'output', 'logs': 'logs' };
const kShownDifferencesMax = 20, kShownContextSize = 200;

// Long values are cut to the text around their first difference.
function printDifference({ item, location, expected, actual }) {
  const texts = [expected, actual].map(value => JSON.stringify(value ?? null));
  const first = texts[0].split('').findIndex((character, i) => character !== texts[1][i]);
  const [original, replayed] = texts.map(text => text.slice(Math.max(0, first - kShownContextSize), first + kShownContextSize));
  console.log(`the ${item} differ in ${location}\n  2.x:   ${original}\n  Hanse: ${replayed}`);
}

export class Report {
  unexplainedCount = 0;
  #counts = {};
  #replica;

  constructor(replica) { this.#replica = replica; }

  #count(item, verdict) {
    this.#counts[item] ??= Object.fromEntries(['compared', ...kVerdicts].map(column => [column, 0]));
    this.#counts[item].compared++;
    this.#counts[item][verdict]++;
  }

  async #findVerdict(comparison) {
    if (isDeepStrictEqual(comparison.actual, comparison.expected)) return kEqual;
    for (const rule of kRules) if (await rule.applies(comparison, this.#replica)) return rule.name;
    return kUnexplained;
  }

  // A comparison has an `item`, a `location`, and the values `expected` and `actual`. That of a receipt's field also has
  // the original's `transaction` and Hanse's `outcome`. Returns the verdict.
  async #compare(comparison) {
    const verdict = await this.#findVerdict(comparison);
    this.#count(comparison.item, verdict);
    if (verdict === kUnexplained && ++this.unexplainedCount <= kShownDifferencesMax) printDifference(comparison);
    return verdict;
  }

  // The transaction counts under the last verdict in kVerdicts that any of its items has.
  async compareReceipt(transaction, outcome) {
    const location = `transaction ${transaction.index} of block ${transaction.number} (Hanse's message: ${outcome.message})`;
    const verdicts = [];
    for (const [item, field] of Object.entries(kReceiptItems)) {
      const [expected, actual] = [transaction.receipt[field], outcome.receipt[field]];
      verdicts.push(await this.#compare({ item, location, expected, actual, transaction, outcome }));
    }
    this.#count('whole receipts', kVerdicts.findLast(verdict => verdicts.includes(verdict)));
  }

  // CRUD cannot list keys, so a key that only Hanse has goes unnoticed.
  async compareTable({ name, fields, keys }) {
    await this.#compare({ item: 'table schemas', location: `the table ${name}`, expected: fields, actual: await this.#replica.describeTable(name) });
    for (const { key, rows } of keys) {
      const actual = await this.#replica.selectRows(name, key);
      await this.#compare({ item: 'rows (per key)', location: `the key ${key} of the table ${name}`, expected: rows, actual });
    }
  }

  print() {
    console.table(this.#counts);
    for (const { name, reason } of kRules) console.log(`${name}: ${reason}`);
  }
}
