// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Liquid's clients name a contract by its BFS path and encode arguments in SCALE (docs/develop/liquid.md).
#pragma once

#include <optional>
#include <string>

#include "crypto/suite.hpp"

namespace hanse {

constexpr std::size_t kContractPathSizeMax = 128;
constexpr std::string_view kAppsDirectory = "/apps/";

bool is_path_character(char c);

// Returns the absolute BFS path that a client means. "token", "/token" and "/apps/token" all give "/apps/token"; paths
// below /sys and /tables keep their root. Returns nothing for an address, for any other text that starts with "0x", and
// for a path that BFS does not allow.
std::optional<std::string> canonical_contract_path(std::string_view text);

// Returns the address of the contract that is deployed at this path, or of the built-in contract with this name.
// Links and tables are in the state: see liquid::resolve_path.
Address contract_address_of_path(Suite suite, std::string_view canonical);

// The input of a transaction that deploys a contract at a path: two SCALE byte strings.
struct LiquidDeployment {
  BytesView module;
  BytesView arguments;
};
Bytes encode_liquid_deployment(const LiquidDeployment& deployment);
// Returns views into `input`, or nothing unless it is exactly two byte strings and the first starts like a module.
std::optional<LiquidDeployment> decode_liquid_deployment(BytesView input);

}  // namespace hanse
