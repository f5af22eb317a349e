// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where Hanse is known to answer otherwise than Fabric. Each entry is given the two views of an answer. If they show its
// difference, it takes just that out of them and gives true; the rest is still compared. The test prints how often each was met.

export const kKnownDifferences = {
  // The recorded genesis block lacks the capability for Fabric's rules. The facts compare these reads on a channel that has it.
  'under the legacy rules, a transaction that uses a collection reads only the Sequence of its definition; Fabric reads all five keys'(expected, got) {
    const [theirs, ours] = [expected, got].map(view => view.payload?.sets);
    const usesCollection = Object.entries(theirs ?? {}).some(([name, set]) => name !== '_lifecycle' && set.collections.length > 0);
    if (!usesCollection || theirs._lifecycle.reads.length !== 5 || ours?._lifecycle?.reads.length !== 1) return false;
    theirs._lifecycle.reads = theirs._lifecycle.reads.filter(read => read.key.endsWith('/Sequence'));
    for (const { payload } of [expected, got]) payload.results = payload.bytes = undefined;
    return true;
  },

  'a peer connects to a chaincode service at its first call; Fabric does at the commit of its definition'(expected, got) {
    if (got.isRegistered !== false || got.unfinished.length > 0) return false;
    got.isRegistered = true;
    return true;
  },
};
