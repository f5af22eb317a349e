// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// IP addresses and CIDR ranges, as `[access] trusted_proxies` lists them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace hanse::auth {

// Returns an address, or a range such as 10.0.0.0/24, in one spelling. Returns nothing for other text, for a range
// whose address has host bits, and for a range of all addresses.
std::optional<std::string> canonical_range(const std::string& text);
// `range` is a result of canonical_range(), and `address` of canonical_address().
bool is_in_range(const std::string& address, const std::string& range);
// Returns the address of a peer such as "1.2.3.4:5" or "[::1]:5", as canonical_address() spells it.
std::string peer_address(std::string_view peer);

}  // namespace hanse::auth
