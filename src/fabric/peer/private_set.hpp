// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rebuilds a transaction's private write sets for DeliverWithPrivateData. The peer stores private data per key, so that
// it can purge single keys.
#pragma once
#include "fabric/lifecycle/definitions.hpp"

namespace hanse::fabric {

// Returns the collections of the transaction at `version` that `client` may read, by their definitions at that block.
// A collection is omitted if it has expired, or while this peer lacks one of its writes. Each set hashes to the
// transaction's pvt_rwset_hash, unless one of its keys has been purged or it sets the metadata of an absent key.
PrivateSet read_private_set(const ReadWriteSet& results, const Version& version, const ChannelState& state,
                            const IdentityPtr& client, RowReader& reader);

}  // namespace hanse::fabric
