// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The links that wallets build from the URL of a block explorer (EIP-3091).
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace hanse::console {

// Returns the console's URL for /tx/HASH, /block/NUMBER, /block/HASH, /address/ADDRESS and /token/ADDRESS, and nothing
// for other paths. The path may start with /groups/ID, as on the Web3 port; otherwise it refers to `group`.
std::optional<std::string> explorer_location(std::string_view path, std::string_view group);

}  // namespace hanse::console
