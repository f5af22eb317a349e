// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/native_transaction.hpp"

#include <algorithm>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/system_contracts.hpp"
#include "protocol/transactions/path_transaction.hpp"
#include "protocol/transactions/replay_protection.hpp"

namespace hanse {
namespace {

constexpr std::size_t kIdSizeMax = 64, kNonceSizeMax = 256;
constexpr std::size_t kNumberDigitsMax = 512;     // leading zeros included, as FISCO BCOS accepts them

// "0x" and hex digits, or nothing, which is zero.
Result<U256> number_of(std::string_view what, std::string_view text) {
  if (text.empty()) return U256{};
  if (!text.starts_with("0x"))
    return fail(Code::malformed, "{} must be empty or a hex string that starts with 0x", what);
  text.remove_prefix(2);
  if (text.size() > kNumberDigitsMax)
    return fail(Code::value_too_long, "{} has {} digits; the limit is {}", what, text.size(), kNumberDigitsMax);
  text.remove_prefix(std::min(text.find_first_not_of('0'), text.size()));
  if (text.size() > 64) return fail(Code::value_too_long, "{} does not fit in 256 bits", what);
  const auto bytes = from_hex(text.size() % 2 == 0 ? std::string(text) : "0" + std::string(text));
  if (!bytes) return fail(Code::malformed, "{} is not valid hex: {}", what, bytes.error().text);
  return U256::from_be(*bytes);
}

Result<std::optional<Address>> recipient_of(std::string_view text) {
  if (text.empty()) return std::nullopt;
  if (const auto contract = system_contract(text)) return contract;
  const auto address = fixed_from_hex<Address::kSize>(text);
  if (!address) return fail(Code::malformed, "`to` is not an address: {}", address.error().text);
  return *address;
}

// Clients of both encodings call built-in contracts by name. Whatever can be ABI-encoded arguments is treated as such:
// whole words, of which the first is an offset, an address or a small number in all but two contracts.
bool has_abi_arguments(std::string_view contract, BytesView input) {
  constexpr std::size_t kSelectorSize = 4, kWordSize = 32;
  if (input.size() % kWordSize != kSelectorSize) return false;
  if (input.size() == kSelectorSize || contract == "/sys/crypto_tools" || contract == "/sys/cast_tools") return true;
  return std::ranges::all_of(input.subspan(kSelectorSize, kWordSize - Address::kSize),
                             [](auto byte) { return byte == 0; });
}

// The address of a path depends on the suite, so parse_transaction fills it in.
Result<void> read_native_recipient(const native::TransactionData& data, Transaction& tx) {
  const auto recipient = recipient_of(data.to);
  if (!recipient && !canonical_contract_path(data.to)) return pass(recipient);
  if (recipient) tx.to = *recipient;
  if (!recipient || (system_contract(data.to) && !has_abi_arguments(data.to, data.input))) tx.path = data.to;
  return {};
}

Result<void> check_native_form(const native::Transaction& wire) {
  if (wire.type != 0)
    return fail(Code::malformed, "transaction type {} is not a native type; send it RLP-encoded", wire.type);
  if (wire.data.version < 0 || wire.data.version > 2)
    return fail(Code::malformed, "unsupported native transaction version {}; use 0, 1 or 2", wire.data.version);
  if (wire.data.nonce.empty() || wire.data.nonce.size() > kNonceSizeMax)
    return fail(Code::malformed, "the nonce must be a string of 1 to {} bytes, got {}", kNonceSizeMax,
                wire.data.nonce.size());
  if (wire.data.chain_id.size() > kIdSizeMax || wire.data.group_id.size() > kIdSizeMax)
    return fail(Code::malformed, "the chain ID and group ID must be at most {} bytes each", kIdSizeMax);
  if (!wire.data_hash.empty() && wire.data_hash.size() != Hash::kSize)
    return fail(Code::malformed, "the transaction hash must be 32 bytes, got {}", wire.data_hash.size());
  if (wire.data.gas_limit < 0) return fail(Code::malformed, "invalid gas limit {}", wire.data.gas_limit);
  return {};
}

bool is_hex_digit(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F'); }
bool is_0x_address(std::string_view text) {
  return text.size() == 2 + 2 * Address::kSize && (text.starts_with("0x") || text.starts_with("0X")) &&
         std::ranges::all_of(text.substr(2), is_hex_digit);
}
// As FISCO BCOS's clients name the contracts that are built in: digits alone.
bool is_bare_system_address(std::string_view text) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  if (text.size() != 2 * Address::kSize || !std::ranges::all_of(text, is_digit)) return false;
  const Address address = fixed_from_hex<Address::kSize>(text).value();
  constexpr Address kCommitteeManager = built_in(0x10001);   // there once permissions are governed; asked for before
  return address == kCommitteeManager ||
         std::ranges::any_of(kSystemContracts, [&](const SystemContract& one) { return one.address == address; });
}
constexpr std::size_t kRecipientSize = 2 + 2 * Address::kSize;
bool holds_recipient(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::string_view rest = text.substr(at);
    if (is_0x_address(rest.substr(0, kRecipientSize)) || is_bare_system_address(rest.substr(0, kRecipientSize - 2)) ||
        rest.starts_with(kSystemFolder))
      return true;
  }
  return false;
}
bool is_printable(char c) { return c >= ' ' && c <= '~'; }
bool holds_0x_address(std::string_view text) {
  for (; !text.empty(); text.remove_prefix(1))
    if (is_0x_address(text.substr(0, kRecipientSize))) return true;
  return false;
}
// Whether the text holds an address without its 0x.
bool holds_digits(std::string_view text) {
  return !std::ranges::search_n(text, 2 * Address::kSize, true, {}, is_hex_digit).empty();
}
// Whether a recipient could have been cut into the end of the nonce and the beginning of the input.
bool hide_recipient(std::string_view nonce, std::string_view input) {
  return holds_recipient(fmt::format("{}{}", nonce.substr(nonce.size() - std::min(nonce.size(), kRecipientSize)),
                                     input.substr(0, kRecipientSize)));
}
bool is_list_text(std::string_view text) {
  const auto in_text = [](char c) { return (c >= ' ' && c <= '~') || c == '\n' || c == '\r' || c == '\t'; };
  return text.size() >= 2 && text.front() == '[' && text.back() == ']' && std::ranges::all_of(text, in_text);
}

// The hash covers texts one after another without their lengths, as FISCO BCOS's clients compute it. Whoever passes a
// transaction on could cut it elsewhere: the end of a call's input would become an ABI, its recipient a part of the nonce,
// and the signature would still hold. What only such a cut makes is refused.
Result<void> check_cuts(const native::TransactionData& data) {
  if (!data.abi.empty() && !is_list_text(data.abi))
    return fail(Code::malformed, "the ABI must be a JSON array in printable ASCII");
  const std::string_view nonce = data.nonce, input = as_text(data.input);
  if (data.to.empty())
    return hide_recipient(nonce, input)
               ? fail(Code::malformed,
                      "ambiguous deployment: an address appears at the boundary between the nonce and the code")
               : Result<void>();
  if (data.to.size() != 2 * Address::kSize || !std::ranges::all_of(data.to, [](char c) { return c >= '0' && c <= '9'; })) return {};
  // One digit further there may stand another contract that is built in: 1000 and 10003.
  if (is_bare_system_address(data.to) && !is_bare_system_address(fmt::format("{}{}", data.to.substr(1), input.substr(0, 1)))) return {};
  return fail(Code::malformed, "ambiguous `to`: it cannot be distinguished from the nonce; prefix it with 0x");
}

// From version 1 on these are signed; in version 0 anyone could have put them there.
Result<void> read_payment(const native::TransactionData& data, Transaction& tx) {
  tx.value = TRY(number_of("value", data.value));
  const auto price = TRY(number_of("gasPrice", data.gas_price));
  const auto max_fee = TRY(number_of("maxFeePerGas", data.max_fee));
  tx.max_priority_fee = TRY(number_of("maxPriorityFeePerGas", data.max_priority_fee));
  tx.gas_price = data.gas_price.empty() ? max_fee : price;
  tx.gas_limit = static_cast<std::uint64_t>(data.gas_limit);
  return {};
}

Bytes native_signed_bytes(const native::TransactionData& data) {
  Bytes bytes;
  bytes.reserve(256 + data.input.size() + data.abi.size() + data.extension.size());
  append_be(bytes, data.version);
  append(bytes, as_bytes(data.chain_id));
  append(bytes, as_bytes(data.group_id));
  append_be(bytes, data.block_limit);
  append(bytes, as_bytes(data.nonce));
  append(bytes, as_bytes(data.to));
  append(bytes, data.input);
  append(bytes, as_bytes(data.abi));
  if (data.version >= 1) {
    append(bytes, as_bytes(data.value));
    append(bytes, as_bytes(data.gas_price));
    append_be(bytes, data.gas_limit);
    append(bytes, as_bytes(data.max_fee));
    append(bytes, as_bytes(data.max_priority_fee));
  }
  if (data.version >= 2) append(bytes, data.extension);
  return bytes;
}

}  // namespace

Hash native_transaction_hash(Suite suite, const native::TransactionData& data) {
  return hash_of(suite, native_signed_bytes(data));
}

Result<UnverifiedTransaction> parse_native_transaction(BytesView encoded) {
  const auto wire = tars::decode<native::Transaction>(encoded);
  if (!wire) return fail(wire.error().code == Code::too_large ? Code::too_large : Code::malformed, "{}", wire.error().text);
  TRY(check_native_form(*wire));
  TRY(check_cuts(wire->data));
  const native::TransactionData& data = wire->data;
  Transaction tx;
  tx.kind = TransactionKind::native;
  tx.type = static_cast<std::uint8_t>(data.version);
  TRY(read_native_recipient(data, tx));
  if (data.version >= 1) TRY(read_payment(data, tx));

  tx.chain_text = data.chain_id;
  tx.group_text = data.group_id;
  tx.nonce_text = data.nonce;
  tx.block_limit = data.block_limit;
  tx.input = to_bytes(data.input);
  tx.abi = data.abi;
  if (!tx.to && !tx.path.empty()) TRY(check_path_boundaries(tx));
  return UnverifiedTransaction{std::move(tx), native_signed_bytes(data), to_bytes(wire->signature),
                               to_bytes(wire->data_hash)};
}

Bytes sign_native_transaction(const KeyPair& key, const Transaction& tx, std::string_view chain_id,
                              std::string_view group_id) {
  CHECK(tx.kind == TransactionKind::native && tx.type <= 2);
  const auto text_of = [](const U256& number) { return number.is_zero() ? std::string() : number.to_quantity(); };
  const std::string to = tx.to && tx.path.empty() ? to_hex0x(*tx.to) : tx.path;
  const std::string value = text_of(tx.value), price = text_of(tx.gas_price), tip = text_of(tx.max_priority_fee);
  native::Transaction wire;
  wire.data = {.version = tx.type, .chain_id = chain_id, .group_id = group_id, .block_limit = tx.block_limit,
               .nonce = tx.nonce_text, .to = to, .input = tx.input, .abi = tx.abi};
  if (tx.type >= 1) {
    wire.data.value = value;
    wire.data.gas_price = price;
    wire.data.gas_limit = static_cast<std::int64_t>(tx.gas_limit);
    wire.data.max_priority_fee = tip;
  }
  const std::string sizes = tx.type == 2 ? field_sizes_of(wire.data) : std::string();
  wire.data.extension = as_bytes(sizes);
  const Hash hash = native_transaction_hash(key.suite, wire.data);
  const Bytes signature = sign(key, hash);
  wire.data_hash = hash;
  wire.signature = signature;
  return tars::encode(wire);
}

Result<void> check_is_uncut(const Transaction& tx) {
  if (tx.kind != TransactionKind::native) return {};
  TRY(check_field_sizes(tx));
  if (!std::ranges::all_of(tx.nonce_text, is_printable) &&
      (holds_recipient(tx.nonce_text) || holds_digits(tx.nonce_text)))
    return fail(Code::malformed, "ambiguous nonce: it contains both an address and binary data");
  if (tx.to && tx.value.is_zero()) return {};
  const std::string_view input = as_text(tx.input).substr(0, kNonceSizeMax + kRecipientSize);
  const std::string_view text(input.begin(), std::ranges::find_if_not(input, is_printable));
  if (!tx.to)
    return holds_recipient(text)
               ? fail(Code::malformed, "ambiguous deployment: the code starts with text that contains an address")
               : Result<void>();
  const auto wire = tars::decode<native::Transaction>(tx.encoded);
  if (wire && wire->data.to.size() == 2 * Address::kSize && !tx.nonce_text.ends_with("0x") &&
      holds_0x_address(fmt::format("{}{}{}", std::string_view(tx.nonce_text).substr(1), wire->data.to, text)))
    return fail(Code::malformed,
                "ambiguous `to`: it cannot be distinguished from an adjacent address; prefix it with 0x");
  return {};
}

}  // namespace hanse
