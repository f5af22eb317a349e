// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/path_transaction.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/system_contracts.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse {
namespace {

constexpr std::string_view kDigits = "0123456789";
constexpr std::string_view kHexDigits = "0123456789abcdefABCDEF";
constexpr std::size_t kHexNonceSize = 32;
constexpr std::size_t kRelativePathSizeMin = 3;  // EVM code often starts with one or two letters
constexpr std::size_t kLeadingHexDigitsMax = 7;  // more could be the end of a nonce or of an address
constexpr std::size_t kInputTextSizeMax = 300;   // room for a nonce and an address

bool is_printable_ascii(char c) { return c >= ' ' && c <= '~'; }

std::size_t count_leading(std::string_view text, std::string_view characters) {
  return std::min(text.find_first_not_of(characters), text.size());
}

// Returns the signed bytes from the nonce up to the first binary byte of the input.
std::string signed_text(const Transaction& tx) {
  const std::string_view input = as_text(tx.input).substr(0, kInputTextSizeMax);
  return (tx.nonce_text + tx.path).append(input.begin(), std::ranges::find_if_not(input, is_printable_ascii));
}

// Returns the size of the nonce that starts `text`, if it is in a format that FISCO BCOS's SDKs generate.
std::optional<std::size_t> sdk_nonce_size(std::string_view text) {
  constexpr std::string_view kUuid = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  const auto matches = [](char c, char pattern) { return pattern == '-' ? c == '-' : kHexDigits.contains(c); };
  if (std::ranges::equal(text.substr(0, kUuid.size()), kUuid, matches)) return kUuid.size();
  if (count_leading(text, kHexDigits) < kHexNonceSize) return std::nullopt;
  return std::max(kHexNonceSize, count_leading(text, kDigits));
}

// Returns the only position in `text` at which a path may start, or npos.
std::size_t path_start(std::string_view text) {
  if (const auto size = sdk_nonce_size(text)) {
    const std::string_view rest = text.substr(*size);
    const bool starts_with_letter = canonical_contract_path(rest.substr(0, 1)) && count_leading(rest, kDigits) == 0;
    // A decimal nonce could absorb the zeros in the address of a built-in contract.
    const bool has_zeros = text.substr(0, *size).contains(std::string(kHexNonceSize, '0'));
    if (starts_with_letter && count_leading(rest, kHexDigits) <= kLeadingHexDigitsMax && !has_zeros) return *size;
  }
  return text.find('/');
}

bool contains_0x_address(std::string_view text) {
  for (; !text.empty(); text.remove_prefix(1)) {
    if (!text.starts_with("0x") && !text.starts_with("0X")) continue;
    if (count_leading(text.substr(2), kHexDigits) >= 2 * Address::kSize) return true;
  }
  return false;
}

// Whether the input is the rest of a path, a SCALE length and a module.
bool resembles_deployment(BytesView input) {
  const std::string_view text = as_text(input).substr(0, kContractPathSizeMax);
  const auto path_size = static_cast<std::size_t>(std::ranges::find_if_not(text, is_path_character) - text.begin());
  for (std::size_t at = path_size; at <= std::min(path_size + 4, input.size()); ++at)
    if (has_wasm_magic(input.subspan(at))) return true;
  return false;
}

Result<void> check_no_concealed_path(const Transaction& tx) {
  const std::string text = signed_text(tx);
  const auto size = sdk_nonce_size(text);
  if (!size || !text.substr(*size).starts_with('/')) return {};
  return fail(Code::malformed,
              "ambiguous deployment: the nonce or the code contains a path; use a nonce without a slash");
}

}  // namespace

std::optional<Bytes> liquid_init_code(BytesView input, std::string_view abi) {
  const auto deployment = decode_liquid_deployment(input);
  if (!deployment) return std::nullopt;
  return encode_wasm_init_code({deployment->module, abi, deployment->arguments});
}

Result<void> check_path_boundaries(const Transaction& tx) {
  const std::string text = signed_text(tx);
  const bool is_too_short = !tx.path.starts_with('/') && tx.path.size() < kRelativePathSizeMin;
  if (is_too_short || path_start(text) != tx.nonce_text.size() || !std::ranges::all_of(text, is_printable_ascii))
    return fail(Code::malformed,
                "`to` is not an address, and as a path it cannot be distinguished from the nonce; start "
                "the path with a slash, and use a nonce of 32 hex digits");
  const auto is_named = [&](const SystemContract& one) {
    return text.contains(std::string(kSystemFolder).append(one.name));
  };
  if (contains_0x_address(text) || (text.contains(kSystemFolder) && std::ranges::any_of(kSystemContracts, is_named)))
    return fail(Code::malformed,
                "ambiguous path {}: the nonce and path must not contain an address or the path of a built-in contract",
                tx.path);
  if (!decode_liquid_deployment(tx.input) && resembles_deployment(tx.input))
    return fail(Code::malformed,
                "malformed deployment: the input must be exactly two SCALE byte strings, the module and the "
                "constructor's arguments");
  return {};
}

Result<void> check_path_transaction(Features features, const Transaction& tx) {
  if (tx.kind != TransactionKind::native || system_contract(tx.path)) return {};
  const bool has_wasm = features.has(Feature::wasm);
  if (tx.path.empty()) return has_wasm && !tx.to ? check_no_concealed_path(tx) : Result<void>();
  if (!has_wasm)
    return fail(Code::malformed, "`to` is not an address: {}{}", fixed_from_hex<Address::kSize>(tx.path).error().text,
                tx.to ? "" : "; enable feature_wasm to deploy WebAssembly contracts");
  if (!tx.value.is_zero())
    return fail(Code::malformed, "a transaction to a path cannot carry value; send it to the contract's address");
  if (!tx.to && !canonical_contract_path(tx.path).value_or("").starts_with(kAppsDirectory))
    return fail(Code::malformed, "cannot deploy at {}: /sys and /tables are reserved; choose another path", tx.path);
  return {};
}

}  // namespace hanse
