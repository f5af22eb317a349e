// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Flattens the call tracer's output into a list, ordered by the start of each call.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "base/uint256.hpp"

namespace hanse::rpc {

struct TracedCall {
  std::uint32_t transaction = 0;  // The transaction's index in a block trace.
  std::uint32_t depth = 0;
  std::string type;  // the instruction: "CALL", "CREATE2", "SELFDESTRUCT"
  Address from;
  std::optional<Address> to;  // none: a creation that failed
  U256 value;
  std::uint64_t gas_used = 0;
  Bytes input, output;
  std::string error;       // empty: it succeeded
  bool is_undone = false;  // it failed, or a call around it did

  bool creates() const { return type.starts_with("CREATE"); }
};

// Parses the trace of a transaction or block. Fails with bad_encoding.
Result<std::vector<TracedCall>> list_calls(const std::string& trace);

}  // namespace hanse::rpc
