// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The entries of a Fabric peer's pvtdataStore. A key is the channel, 0, 2, the block and transaction numbers, the
// chaincode, 0 and the collection. Its value is a CollectionPvtReadWriteSet.
#pragma once
#include "fabric/migration/ledger_source.hpp"

namespace hanse::fabric {

std::string private_entries_prefix(const std::string& channel_id, std::uint64_t block);

// Appends the writes of one entry. `key_suffix` is its key without the prefix of `block`. Errors: bad_encoding.
Result<void> add_private_entry(std::uint64_t block, std::string_view key_suffix, std::string_view value,
                               Committer::PrivateWrites& out);

}  // namespace hanse::fabric
