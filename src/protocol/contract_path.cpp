// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/contract_path.hpp"

#include <algorithm>
#include <ranges>

#include "base/hex.hpp"
#include "codec/scale.hpp"
#include "protocol/system_contracts.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse {
namespace {

constexpr std::ptrdiff_t kPathDepthMax = 6;

bool is_word_character(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

}  // namespace

bool is_path_character(char c) { return is_word_character(c) || std::string_view("/-#@.").contains(c); }

std::optional<std::string> canonical_contract_path(std::string_view text) {
  if (text.size() > kContractPathSizeMax || text.starts_with("0x") || text.starts_with("0X")) return std::nullopt;
  if (!std::ranges::all_of(text, is_path_character)) return std::nullopt;
  if (text.size() == 2 * Address::kSize && fixed_from_hex<Address::kSize>(text)) return std::nullopt;
  std::string path;
  for (const auto name : std::views::split(text, '/')) {
    if (name.empty()) continue;
    if (!is_word_character(name.front())) return std::nullopt;
    path.append("/").append(name.begin(), name.end());
  }
  if (path.empty()) return std::nullopt;
  const bool has_root =
      path.starts_with(kAppsDirectory) || path.starts_with(kSystemFolder) || path.starts_with("/tables/");
  if (!has_root || !text.starts_with('/')) path.insert(0, "/apps");
  if (path.size() > kContractPathSizeMax || std::ranges::count(path, '/') > kPathDepthMax) return std::nullopt;
  if (path == "/sys/account") return "/sys/account_manager";  // the Java SDK's name for it
  return path;
}

Address contract_address_of_path(Suite suite, std::string_view canonical) {
  if (const auto contract = system_contract(canonical)) return *contract;
  // The preimage has a fixed size that neither a public key nor the preimage of CREATE or CREATE2 has.
  constexpr std::string_view kDomain = "hanse/contract-path";
  const Hash hash = Hasher(suite).update(as_bytes(kDomain)).update(hash_of(suite, as_bytes(canonical))).finish();
  return Address::of(BytesView(hash).last(Address::kSize));
}

Bytes encode_liquid_deployment(const LiquidDeployment& deployment) {
  Bytes input;
  scale::append_bytes(input, deployment.module);
  scale::append_bytes(input, deployment.arguments);
  return input;
}

std::optional<LiquidDeployment> decode_liquid_deployment(BytesView input) {
  const auto module = scale::read_bytes(input);
  if (!module || !has_wasm_magic(*module)) return std::nullopt;
  const auto arguments = scale::read_bytes(input);
  if (!arguments || !input.empty()) return std::nullopt;
  return LiquidDeployment{*module, *arguments};
}

}  // namespace hanse
