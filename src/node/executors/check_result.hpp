// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The form of what an executor answers. A result that passes may be false, but the header, the tries, the summary and
// the ledger take it without a CHECK that fails.
#pragma once

#include "node/executors/messages.hpp"

namespace hanse::node::executors {

bool is_state_key(BytesView key);

// `transactions` are those of the block. Errors: bad_encoding, too_large.
Result<executor::PartResult> checked_part_result(const GroupConfig& config,
                                                 std::span<const Transaction* const> transactions,
                                                 const executor::Part& part, BytesView encoded);

// Whether it writes the group's configuration. Every part of a node relies on that, so the node runs such a part
// itself.
bool changes_config(const state::StateDiff& diff);

Result<QueryResult> checked_query_result(Query::Kind kind, BytesView encoded);  // the same errors

}  // namespace hanse::node::executors
