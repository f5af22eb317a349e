// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How many failures a group can survive, judged by the members that are connected to this node.
import type { Member } from '../api/types';

const onlineWeights = (members: Member[]): number[] =>
  members.filter(one => one.role === 'sealer' && one.number !== null).map(one => one.weight);
export const onlineWeight = (members: Member[]): number =>
  onlineWeights(members).reduce((sum, weight) => sum + weight, 0);

/** Returns how many more sealers may fail, assuming that the heaviest fail first, or -1 if there is no quorum. */
export function toleratedFailures(members: Member[], quorum: number): number {
  const weights = onlineWeights(members).sort((a, b) => a - b);
  let failures = -1;
  for (let left = onlineWeight(members); left >= quorum && weights.length; left -= weights.pop()!) failures++;
  return failures;
}

/** Groups members by the ORGANISATION-nodeN names in their certificates. Other members are listed under ''. */
export function byOrganisation(members: Member[]): Map<string, Member[]> {
  const groups = new Map<string, Member[]>();
  for (const member of members.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))) {
    const name = /^(.+)-node\d+$/.exec(member.name)?.[1] ?? '';
    groups.set(name, [...(groups.get(name) ?? []), member]);
  }
  return groups;
}
