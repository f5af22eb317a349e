// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Validates the structure of executors' results. A result that passes may still be wrong, but it cannot fail a CHECK in
// the code for the header, the state trie, the summary or the ledger.
#pragma once

#include "node/executors/messages.hpp"

namespace hanse::node::executors {

bool is_state_key(BytesView key);

// Decodes and validates a partition's result. `transactions` is the whole block. Errors: bad_encoding, too_large.
Result<executor::PartResult> checked_part_result(const GroupConfig& config,
                                                 std::span<const Transaction* const> transactions,
                                                 const executor::Part& part, BytesView encoded);

// Returns true if the diff writes the group's configuration. The whole node relies on that configuration, so the node
// executes such a partition itself.
bool changes_config(const state::StateDiff& diff);

// Decodes and validates a query's result. Errors: bad_encoding, too_large.
Result<QueryResult> checked_query_result(Query::Kind kind, BytesView encoded);

}  // namespace hanse::node::executors
