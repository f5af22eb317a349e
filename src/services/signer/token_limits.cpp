// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/token_limits.hpp"

#include "base/hex.hpp"
#include "codec/abi.hpp"

namespace hanse::signer {
namespace {

constexpr std::size_t kSelectorSize = 4;

// Older compilers ignore the upper bytes of an address, so they must be zero.
Result<TokenPayment> read_token_payment(abi::Reader arguments) {
  const U256 word = TRY(arguments.number());
  const Hash bytes = word.to_be();
  const Address payee = Address::of(BytesView(bytes).last(Address::kSize));
  if (U256::from_be(payee) != word) return fail(Code::bad_encoding, "the payee is not an address");
  return TokenPayment{payee, TRY(arguments.number())};
}

}  // namespace

bool calls_function(BytesView input, std::string_view function) {
  const Hash hash = keccak256(as_bytes(function));
  return as_text(input).starts_with(as_text(hash).substr(0, kSelectorSize));
}

Result<std::vector<TokenPayment>> token_payments_in(BytesView input) {
  abi::Reader arguments(input.subspan(std::min(kSelectorSize, input.size())));
  for (const char* function : {"transferWithReference(address,uint256,string)", "transfer(address,uint256)",
                               "transferOnce(address,uint256,string)", "approve(address,uint256)"})
    if (calls_function(input, function)) return std::vector{TRY(read_token_payment(arguments))};
  if (!calls_function(input, "transferOnceBatch((address,uint256,string)[])"))
    return fail(Code::bad_encoding, "the function is not a transfer or an approval");
  abi::List batch = TRY(arguments.list());
  std::vector<TokenPayment> payments;
  while (payments.size() < batch.size) payments.push_back(TRY(read_token_payment(TRY(batch.items.tuple()))));
  return payments;
}

void write_token_payments(JsonWriter& json, BytesView input) {
  const auto payments = token_payments_in(input);
  if (!payments) return;
  json.key("payments").begin_array();
  for (const auto& [payee, amount] : *payments)
    json.begin_object().key("payee").hex(payee).key("amount").text(amount.to_decimal()).end_object();
  json.end_array();
}

Result<U256> check_token_call(const TokenLimits& limits, const Transaction& tx) {
  if (tx.to != limits.token) return fail(Code::refused, "it may only call the token {}", to_hex0x(limits.token));
  const auto payments = token_payments_in(tx.input);
  if (!payments) return fail(Code::refused, "it may only make payments, and {}", payments.error().text);
  U256 sum;
  for (const auto& [payee, amount] : *payments) {
    if (!limits.payees.empty() && std::ranges::count(limits.payees, payee) == 0)
      return fail(Code::refused, "it may not pay {}", to_hex0x(payee));
    if (!add_to(sum, amount)) return fail(Code::refused, "the payments' sum does not fit in 256 bits");
  }
  if (const auto max = limits.amount_max ? limits.amount_max : limits.daily_max; max && sum > *max)
    return fail(Code::refused, "it may spend at most {} in one transaction", format_tokens(*max, limits.currency));
  return sum;
}

Result<void> check_daily_limit(const TokenLimits& limits, const Spent& spent, std::uint64_t nonce, const U256& amount) {
  if (!limits.daily_max || amount.is_zero()) return {};  // An allowance can always be revoked.
  U256 left = *limits.daily_max;
  if (!subtract_from(left, spent.amount) || !subtract_from(left, amount))
    return fail(Code::refused, "the account has spent {} in the last 24 hours, and this caller's limit is {}",
                format_tokens(spent.amount, limits.currency), format_tokens(*limits.daily_max, limits.currency));
  U256 unknown = limits.amount_max.value_or(*limits.daily_max);
  if (multiply_by(unknown, nonce - std::min(nonce, spent.next_nonce)) && unknown <= left) return {};
  return fail(Code::rate_limited, "earlier payments must be executed first");
}

}  // namespace hanse::signer
