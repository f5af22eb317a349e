// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "protocol/assets/token_events.hpp"

// The input is the result of name(), and the data of each nonstandard event with each number of topics.
FUZZ_TARGET(token_events) {
  using namespace hanse;
  CHECK(decode_token_text(input).value_or("").size() <= input.size());
  CHECK(!decode_token_decimals(input) || input.size() >= Hash::kSize);
  Receipt receipt;
  for (const std::string_view event : {"Transfer(address,address,uint256)", "Deposit(address,uint256)",
                                       "ConsecutiveTransfer(uint256,uint256,address,address)"}) {
    for (std::vector topics{keccak256(as_bytes(event))}; topics.size() <= 4; topics.emplace_back())
      receipt.logs.push_back({Address(), topics, to_bytes(input)});
  }
  CHECK(TokenEvents(Suite::standard).nonstandard_transfers(receipt).size() <= 2);
}
