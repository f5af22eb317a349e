// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/payment_id.hpp"

#include <algorithm>
#include <array>

#include "base/parse_int.hpp"
#include "codec/tars.hpp"
#include "protocol/transactions/fisco2_transaction.hpp"

namespace hanse {
namespace {

// A FISCO BCOS 3.x signature does not fix where the nonce ends. So each number ends with a colon, and the key is
// decimal, because 40 hex digits could be cut off as a recipient.
constexpr std::string_view kTagPrefix = "payment-id:";

Result<std::optional<PaymentTag>> tag_in_text(std::string_view text) {
  if (!text.starts_with(kTagPrefix)) return std::nullopt;
  text.remove_prefix(kTagPrefix.size());
  const auto take_digits = [&text]() -> std::string_view {
    const std::size_t end = text.find_first_not_of("0123456789");
    if (end == std::string_view::npos || text[end] != ':') return "x";
    return std::exchange(text, text.substr(end + 1)).substr(0, end);
  };
  const auto key = U256::from_decimal(take_digits());
  const auto deadline_s = parse_int<std::uint64_t>(take_digits());
  if (key && deadline_s) return PaymentTag{key->to_be(), *deadline_s};
  return fail(Code::malformed, "invalid payment ID: expected {}KEY:DEADLINE:, with decimal numbers", kTagPrefix);
}

// Returns nothing unless the whole text is one quoted string.
std::optional<std::string> unquote(std::string_view text) {
  if (!text.starts_with('"')) return std::nullopt;
  std::string plain;
  for (std::size_t i = 1; i < text.size(); ++i) {
    if (text[i] == '"') return i + 1 == text.size() ? std::optional(plain) : std::nullopt;
    if (text[i] == '\\') {
      ++i;
      if (i == text.size() || (text[i] != '"' && text[i] != '\\')) break;
    }
    plain += text[i];
  }
  return std::nullopt;
}

}  // namespace

Result<std::string> parse_payment_id(std::string_view text) {
  constexpr std::size_t kIdSizeMax = 128;
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  text = text.substr(0, text.find_last_not_of(' ') + 1);
  if (const auto plain = unquote(text)) return parse_payment_id(*plain);
  const auto is_printable = [](char c) { return c >= ' ' && c <= '~'; };
  if (!text.empty() && text.size() <= kIdSizeMax && std::ranges::all_of(text, is_printable)) return std::string(text);
  return fail(Code::bad_request, "a payment ID must have 1 to {} printable ASCII characters", kIdSizeMax);
}

Result<std::optional<PaymentTag>> payment_tag_of(std::span<const AccessListEntry> access_list) {
  std::optional<Hash> key, deadline;
  for (const auto& [address, slots] : access_list) {
    if (address != kPaymentIdAddress && address != kPaymentDeadlineAddress) continue;
    std::optional<Hash>& value = address == kPaymentIdAddress ? key : deadline;
    if (value || slots.size() != 1)
      return fail(Code::malformed, "invalid payment ID: an ID or a deadline needs one entry with one storage key");
    value = slots.front();
  }
  if (!key && !deadline) return std::nullopt;
  const U256 deadline_s = U256::from_be(deadline.value_or(Hash()));
  if (key && deadline_s.fits_u64()) return PaymentTag{*key, deadline_s.limbs[0]};
  return fail(Code::malformed, "invalid payment ID: a deadline needs an ID, and must fit in 64 bits");
}

Result<std::optional<PaymentTag>> payment_tag_of(const Transaction& tx) {
  if (tx.kind == TransactionKind::web3) return payment_tag_of(tx.access_list);
  if (!is_fisco2(tx)) return tag_in_text(tx.nonce_text);
  return tag_in_text(as_text(TRY(decode_fisco2_fields(tx.encoded)).extra_data));
}

std::optional<PaymentTag> effective_payment_tag(Features features, const Transaction& tx) {
  return has_payment_ids(features) ? payment_tag_of(tx).value_or(std::nullopt) : std::nullopt;
}

void add_payment_tag(const PaymentTag& tag, Transaction& tx) {
  if (tx.kind == TransactionKind::native) {
    tx.nonce_text =
        fmt::format("{}{}:{}:{}", kTagPrefix, U256::from_be(tag.key).to_decimal(), tag.deadline_s, tx.nonce_text);
    return;
  }
  tx.access_list.push_back({kPaymentIdAddress, {tag.key}});
  if (tag.deadline_s != 0) tx.access_list.push_back({kPaymentDeadlineAddress, {U256(tag.deadline_s).to_be()}});
}

bool is_cancellation(const Transaction& tx) {
  return tx.to == tx.sender && tx.value.is_zero() && tx.input.empty() && tx.authorizations.empty();
}

Hash payment_digest(Suite suite, const Transaction& tx) {
  const BytesView recipient = tx.path.empty() && tx.to ? BytesView(*tx.to) : as_bytes(tx.path);
  const std::array<std::uint8_t, 3> head{static_cast<std::uint8_t>(!tx.path.empty()),
                                         static_cast<std::uint8_t>(recipient.size() >> 8),
                                         static_cast<std::uint8_t>(recipient.size())};
  return Hasher(suite).update(head).update(recipient).update(tx.value.to_be()).update(tx.input).finish();
}

std::string_view name_of(PaymentOutcome outcome) {
  constexpr std::array kNames{"succeeded", "reverted", "cancelled", "expired"};
  return outcome <= PaymentOutcome::expired ? kNames.at(std::to_underlying(outcome)) : "unknown";
}

Bytes payment_row(const Address& sender, const Hash& key) {
  Bytes row = to_bytes(sender);
  append(row, key);
  return row;
}

Result<std::optional<PaymentRecord>> decode_payment_record(std::optional<BytesView> row) {
  if (!row) return std::nullopt;
  const auto record = tars::decode<PaymentRecord>(*row);
  if (record && record->outcome <= PaymentOutcome::expired) return *record;
  return fail(Code::corrupt, "the record of a payment is damaged");
}

}  // namespace hanse
