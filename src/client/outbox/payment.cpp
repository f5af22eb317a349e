// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/outbox/payment.hpp"

#include <array>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "codec/tars.hpp"
#include "crypto/tokens.hpp"

namespace hanse::outbox {

Hash digest_of(const Call& call) {
  return sha256(tars::encode(Call{.to = call.to, .value = call.value, .input = call.input, .path = call.path}));
}

Result<void> check_content(const Payment& payment, const Hash& content) {
  if (payment.content.is_zero() || payment.content == content || payment.state == State::cancelled) return {};
  if (payment.has_own_digest)
    return fail(Code::in_use,
                "transaction {} has used the ID {}, and its status is {}; only the machine that sent it can tell "
                "whether it is this payment",
                to_hex0x(payment.transaction.value_or(Hash())), payment.id, name_of(payment.state));
  return fail(Code::in_use, "the ID {} was already used for another payment: transaction {}, whose status is {}",
              payment.id, to_hex0x(payment.transaction.value_or(Hash())), name_of(payment.state));
}

bool is_superseded(const Payment& payment) { return !payment.content.is_zero() && payment.digest == payment.content; }

std::string random_id() { return "auto-" + random_token(12); }

Result<Payment> decode_payment(BytesView stored) {
  auto payment = tars::decode<Payment>(stored);
  if (payment && payment->state <= State::not_sent && (!payment->slot || !payment->slot->attempts.empty()))
    return payment;
  return fail(Code::corrupt, "a stored payment is damaged");
}

std::string_view name_of(State state) {
  constexpr std::array kNames{"pending", "succeeded", "reverted", "rejected", "cancelled", "expired", "not_sent"};
  return kNames.at(std::to_underlying(state));
}

std::string to_json(const Payment& payment) {
  JsonWriter json;
  json.begin_object().key("id").text(payment.id).key("status").text(name_of(payment.state)).key("transactionHash");
  payment.transaction ? json.hex(*payment.transaction) : json.null();
  json.key("blockNumber");
  payment.block_number > 0 ? json.quantity(static_cast<std::uint64_t>(payment.block_number)) : json.null();
  json.key("contractAddress");
  payment.contract ? json.hex(*payment.contract) : json.null();
  json.key("reason");
  payment.failure ? json.text(payment.failure->text) : json.null();
  return json.end_object().take();
}

}  // namespace hanse::outbox
