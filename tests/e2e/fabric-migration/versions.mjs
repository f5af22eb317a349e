// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Selects the networks that a stage runs on.
import { option } from '../harness/chain.mjs';
import { skip } from '../harness/runner.mjs';
import { fabricVersion } from './network.mjs';

// Returns {name, binaries, consensus} for each of these consensus types that the binaries support and `--ordering` selects.
// Without `--fabric-bin`, it reports the stage as skipped and returns nothing to run.
export function selectNetworks(stage, consensusTypes) {
  const binaries = option('fabric-bin', '');
  if (!binaries) {
    skip(`fabric migration, ${stage}`, "pass --fabric-bin DIR, a directory with Fabric's `peer` and `orderer` binaries");
    return [];
  }
  const version = fabricVersion(binaries);
  const selected = consensusTypes.filter(consensus => option('ordering', 'raft,bft').split(',').includes(consensus));
  const supported = selected.filter(consensus => consensus === 'raft' || !version.startsWith('2.'));
  if (supported.length < selected.length) skip(`fabric migration, ${stage}, bft`, `Fabric ${version} has no BFT orderer`);
  return supported.map(consensus => ({ name: `fabric migration, ${stage}, ${version}, ${consensus}`, binaries, consensus }));
}
