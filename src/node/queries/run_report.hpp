// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The events that a development chain reports: each transaction, and each call that fails or uses console.log. A failed
// gas estimate is reported as such a call.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "protocol/transaction.hpp"

namespace hanse::node {

struct RunReport {
  std::optional<Hash> transaction;  // Absent for a call.
  BlockNumber block = 0;            // The transaction's block, or the block that the call queried.
  Address from;
  std::optional<Address> to, created;
  Bytes selector;  // The function selector; see selector_of().
  std::uint64_t gas_used = 0;
  bool succeeded = true;
  Bytes output;                      // The revert data, on failure.
  std::string message;               // The human-readable reason for a failure.
  std::vector<std::string> console;  // The contracts' console.log output.
};

inline Bytes selector_of(BytesView input) { return to_bytes(input.first(std::min<std::size_t>(input.size(), 4))); }

using RunWatcher = std::function<void(const RunReport&)>;  // Called synchronously, on any thread.

}  // namespace hanse::node
