// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Stages are the parts of a script that can run separately. tools/tiers checks that each stage belongs to a tier.
import assert from 'node:assert/strict';

/** @param {string} option */
function namesAfter(option) {
  const at = process.argv.indexOf(option);
  return at < 0 ? undefined : (process.argv[at + 1] ?? '').split(',');
}

/**
 * Returns the stages that `--stages a,b` names, or else `defaults`, without those that `--skip c,d` names.
 * Call it before the script starts anything: with `--list-stages`, it prints both arguments as JSON and exits.
 * @param {string[]} known
 * @param {string[]} defaults
 */
export function selectStages(known, defaults = known) {
  if (process.argv.includes('--list-stages')) {
    console.log(JSON.stringify({ known, defaults }));
    process.exit(0);
  }
  const named = namesAfter('--stages') ?? defaults;
  const skipped = namesAfter('--skip') ?? [];
  for (const name of [...named, ...skipped])
    assert(known.includes(name), `unknown stage "${name}": expected one of ${known.join(', ')}`);
  const chosen = named.filter(name => !skipped.includes(name));
  assert(chosen.length > 0, '--skip leaves no stage to run');
  return chosen;
}
