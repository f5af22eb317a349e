// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain's name and its ID. Nodes, requests and deployment files use the name, which exists before the chain does.
// The genesis holds the ID, which transactions sign. The two are equal unless the chain has the default name: many
// chains share that name, so the ID adds a dash and a digest to it.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace hanse {

inline constexpr std::string_view kDefaultChainName = "chain0";
inline constexpr std::size_t kChainDigestDigits = 12;

inline std::string chain_name_of(std::string_view chain_id) {
  const auto is_hex_digit = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
  const std::size_t dash = kDefaultChainName.size();
  const bool has_digest = chain_id.size() == dash + 1 + kChainDigestDigits && chain_id.starts_with(kDefaultChainName) &&
                          chain_id[dash] == '-' && std::ranges::all_of(chain_id.substr(dash + 1), is_hex_digit);
  return std::string(has_digest ? kDefaultChainName : chain_id);
}

}  // namespace hanse
