// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/contract_path.hpp"

#include <algorithm>
#include <ranges>

#include "base/hex.hpp"
#include "protocol/system_contracts.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse {
namespace {

constexpr std::ptrdiff_t kPathDepthMax = 6;

bool is_word_character(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

// A SCALE length below 2^30 has 1 << mode bytes, little-endian, with the mode in the two lowest bits.
std::size_t length_mode(std::size_t length) {
  if (length < 1U << 6) return 0;
  return length < 1U << 14 ? 1 : 2;
}

// Removes a SCALE byte string from the front of `input`. Its length must be in the shortest form.
std::optional<BytesView> read_byte_string(BytesView& input) {
  if (input.empty()) return std::nullopt;
  const std::size_t mode = input[0] & 3U;
  const std::size_t width = std::size_t{1} << mode;
  if (input.size() < width) return std::nullopt;
  std::uint64_t prefix = 0;
  for (std::size_t i = 0; i < width; ++i) prefix |= std::uint64_t{input[i]} << 8 * i;
  const std::size_t length = prefix >> 2;
  if (mode != length_mode(length) || length > input.size() - width) return std::nullopt;
  const BytesView bytes = input.subspan(width, length);
  input = input.subspan(width + length);
  return bytes;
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
  for (const BytesView part : {deployment.module, deployment.arguments}) {
    const std::size_t mode = length_mode(part.size());
    const std::size_t prefix = part.size() << 2 | mode;
    for (std::size_t i = 0; i < std::size_t{1} << mode; ++i)
      input.push_back(static_cast<std::uint8_t>(prefix >> 8 * i));
    append(input, part);
  }
  return input;
}

std::optional<LiquidDeployment> decode_liquid_deployment(BytesView input) {
  const auto module = read_byte_string(input);
  if (!module || !has_wasm_magic(*module)) return std::nullopt;
  const auto arguments = read_byte_string(input);
  if (!arguments || !input.empty()) return std::nullopt;
  return LiquidDeployment{*module, *arguments};
}

}  // namespace hanse
