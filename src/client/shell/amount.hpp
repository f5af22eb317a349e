// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Converts between amounts as people write them and the integers that a ledger stores. Nothing is ever rounded.
// The console has the same rules for tokens, and both must pass the cases in tests/console/amounts.json.
#pragma once

#include <string>
#include <string_view>

#include "base/uint256.hpp"

namespace hanse::shell {

struct Currency {
  std::string symbol;
  unsigned decimals = 0;
};

inline constexpr unsigned kEtherDecimals = 18;

// Parses an amount of the native coin, such as "1.5ether" or "20 gwei". A number without a unit is in wei, and may be
// hexadecimal. Errors: bad_request.
Result<U256> parse_coins(std::string_view text);
// Parses an amount of whole tokens, such as "12.50", optionally followed by the symbol. Errors: bad_request.
Result<U256> parse_tokens(std::string_view text, const Currency& token);

std::string format_amount(const U256& amount, unsigned decimals);  // Omits trailing zeros after the point.
// Returns text for people, such as "12.50 EUR".
std::string format_tokens(const U256& amount, const Currency& token);

}  // namespace hanse::shell
