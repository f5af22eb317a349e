// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hanse stores private data per key, so that it can purge single keys. Fabric's protocols carry one transaction's whole
// write set for a collection, whose bytes must match the hash in the block. These functions convert between the two.
//
// A set also names each key whose metadata it changes. Such a key is kept as a value that is empty but not a delete,
// which no real write can be.
#pragma once
#include "fabric/ledger/view.hpp"
#include "fabric/wire/gossip.hpp"

namespace hanse::fabric {

std::string encode_private_set(std::span<const PrivateValue> values);
Result<std::vector<PrivateValue>> decode_private_set(const std::string& tx_id, const Scope& scope,
                                                     std::string_view set);

// Returns the set of the transaction and collection that `of` names, or nothing while this peer lacks one of its
// writes. Purged and expired keys are left out. Uncommitted values are used only if `of` has a transaction ID.
std::optional<std::string> rebuild_private_set(const PrivateRef& of, const HashedSet& hashed, RowReader& reader);

// Finds the sets that a Fabric peer has requested, in blocks that this peer has committed. The caller must have checked
// that the peer may have them. Stops after reading about 64 MiB.
std::vector<PvtDataElement> find_private_sets(std::vector<PvtDataDigest> digests, RowReader& reader);

}  // namespace hanse::fabric
