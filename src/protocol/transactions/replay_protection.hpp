// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rules that bind a signature to one chain and one meaning (docs/internals/wire/transactions.md). They apply to
// admission only: stored blocks, and members that run the last release, may hold transactions that break them.
#pragma once

#include "protocol/group_config.hpp"
#include "protocol/transaction.hpp"
#include "protocol/transactions/tars_native.hpp"

namespace hanse {

// Returns the extension of a version 2 transaction that fixes where each field of `data` ends.
std::string field_sizes_of(const native::TransactionData& data);

// Rejects a FISCO BCOS 3.x transaction that was signed with other field sizes. Errors: malformed.
Result<void> check_field_sizes(const Transaction& tx);

// Rejects a transaction that names no chain, or whose amounts a relay may have moved. Only the node that a client
// submits to applies this. Errors: wrong_chain_id, malformed.
Result<void> check_client_transaction(const GroupConfig& config, const Transaction& tx);

}  // namespace hanse
