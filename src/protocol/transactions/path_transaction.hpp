// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rules for native transactions whose recipient is a BFS path.
//
// The signature covers nonce ‖ to ‖ input without lengths, so a relay can move the boundaries between them, and anyone
// can deploy a contract at the path that results. These rules leave one valid position for the start of a path, and
// keep other transactions from being read as path transactions. docs/internals/wire/transactions.md lists what remains
// possible.
#pragma once

#include "protocol/transaction.hpp"

namespace hanse {

// Returns the WebAssembly init code for the input of a deployment at a path, or nothing for any other input.
std::optional<Bytes> liquid_init_code(BytesView input, std::string_view abi);

// Part of decoding, for any path except the name of a built-in contract. Errors: malformed.
Result<void> check_path_boundaries(const Transaction& tx);
// Part of admission. Accepts any transaction that has no path and conceals none. Errors: malformed.
Result<void> check_path_transaction(Features features, const Transaction& tx);

}  // namespace hanse
