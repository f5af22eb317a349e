// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies a single Solidity file whose compiler settings the user may not know.
import type { Match } from '../api/types';
import { sourcesOf, standardInput } from '../workbench/compiler';

export interface Verdict {
  match: Match;
  is_saved: boolean;
}

/** An empty `runs` or `evmVersion` tries the defaults of solc, the Workbench and Hardhat. */
function likelySettings(runs: string, evmVersion: string): object[] {
  const optimizers = runs
    ? [{ enabled: true, runs: Number(runs) }]
    : [{ enabled: false }, { enabled: true, runs: 200 }];
  return (evmVersion ? [evmVersion] : [undefined, 'cancun', 'paris']).flatMap(version =>
    optimizers.map(optimizer => ({ optimizer, evmVersion: version })),
  );
}

/** Stops at the first exact match. Throws the first error if nothing matches. */
export async function verifyFile(
  name: string,
  text: string,
  runs: string,
  evmVersion: string,
  submit: (input: unknown) => Promise<Verdict>,
): Promise<Verdict> {
  const sources = await sourcesOf(name, new Map([[name, text]])),
    verdicts: Verdict[] = [],
    errors: unknown[] = [];
  for (const settings of likelySettings(runs, evmVersion)) {
    try {
      // Line endings change only the metadata hash.
      for (const ending of text.includes('\n') ? ['\n', '\r\n'] : ['\n']) {
        const verdict = await submit(standardInput({ ...sources, [name]: text.replaceAll('\n', ending) }, settings));
        if (verdict.match === 'exact') return verdict;
        verdicts.push(verdict);
      }
    } catch (error) {
      errors.push(error);
    }
  }
  if (!verdicts.length) throw errors[0];
  return verdicts.find(one => one.is_saved) ?? verdicts[0];
}
