// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The arguments of HanseGroup, from a genesis and from the members of a proof's file.

// For the constructor. The text must be the trusted genesis in its canonical form (docs/internals/wire/genesis.md).
export function genesisArguments(canonical) {
  const value = key => canonical.match(new RegExp(`^${key} = (\\S+)$`, 'm'))?.[1]; // [chain] has the first chain_id
  if (!/^\[chain\]\nsm_crypto = false\nchain_id = [\w-]+\ngroup_id = [\w-]+\n/.test(canonical))
    throw new Error('expected the canonical genesis of a group that uses the standard suite');
  const nodes = [...canonical.matchAll(/^node\.(\d+) = ([0-9a-f]{128}):(\d+)(?::\d+)?$/gm)];
  const kind = value('consensus_type') ?? 'pbft', seats = kind === 'rpbft' ? Number(value('epoch_sealer_num')) : nodes.length;
  const count = pattern => (canonical.match(pattern) ?? []).length;
  // A file that was edited could otherwise lose a sealer, or its kind of consensus, in silence.
  if (nodes.length !== count(/node\./g) || nodes.some(([, number], place) => number !== String(place)) || !(seats > 0) ||
      !['pbft', 'raft', 'rpbft'].includes(kind) || count(/consensus_type/g) !== (kind === 'pbft' ? 0 : 1))
    throw new Error('the [consensus] section is not in canonical form');
  const sealers = nodes.slice(0, seats).map(([, , node, weight]) => ({ node: `0x${node}`, weight }));
  return [value('chain_id'), value('group_id'), sealers, kind === 'raft'];
}

// Of a proof's `block`, or of one of its `epochs`.
export const signedHeader = ({ header, view, signatures }) => ({ header, viewNumber: view, signatures });

export const rowClaim = ({ table, row, value, accountNodes, nodes }) =>
  ({ table, row, exists: value !== null, value: value ?? '0x', accountNodes, nodes });
