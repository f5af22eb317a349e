// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric keeps the collections of every committed chaincode definition in a separate database, which a snapshot
// includes. Hanse derives the same entries from the key history of `_lifecycle`.
#pragma once
#include "fabric/ledger/writer.hpp"

namespace hanse::fabric {

// Returns the entries of the file confighistory.data, by key. The caller must check the reader's status.
std::map<std::string, std::string> read_collection_history(RowReader& reader);

// Writes the key history from which read_collection_history() and collection_at() derive this entry. Errors: corrupt.
Result<void> add_collection_history(std::string_view key, std::string collections, LedgerWriter& writer);

}  // namespace hanse::fabric
