// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "server/console/contract_patterns.hpp"

// Code is at most one kind of proxy, and a result cannot report more failures than it has words.
FUZZ_TARGET(contract_patterns) {
  using namespace hanse;
  CHECK(!console::delegate_in(input).has_value() || !console::clone_target_in(input).has_value());
  const Hash aggregate3 = keccak256(as_bytes("aggregate3((address,bool,bytes)[])"));
  Receipt receipt;
  receipt.output = to_bytes(input);
  CHECK(console::count_reported_failures(Suite::standard, aggregate3, receipt) <= input.size() / Hash::kSize);
}
