// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a developer is told of his chain while it runs: each transaction, and calls that failed or in which contracts
// spoke. An estimate of gas that fails ends in such a call.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "protocol/transaction.hpp"

namespace hanse::node {

struct RunReport {
  std::optional<Hash> transaction;  // none: it is a call
  BlockNumber block = 0;            // that it is in, or that was asked
  Address from;
  std::optional<Address> to, created;
  Bytes selector;  // of the function: selector_of() the data
  std::uint64_t gas_used = 0;
  bool succeeded = true;
  Bytes output;                      // of a failure: what the contract reverted with
  std::string message;               // why it failed, for a person
  std::vector<std::string> console;  // what contracts said by console.log, as they said it
};

inline Bytes selector_of(BytesView input) { return to_bytes(input.first(std::min<std::size_t>(input.size(), 4))); }

using RunWatcher = std::function<void(const RunReport&)>;  // called by any thread, which waits for it

}  // namespace hanse::node
