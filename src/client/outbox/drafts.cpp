// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/outbox/drafts.hpp"

#include <algorithm>

namespace hanse::outbox {
namespace {

constexpr BlockNumber kLifetime = 500;

Transaction transaction_of(const Call& call) {
  return {.to = call.to, .value = call.value, .input = call.input, .abi = call.abi, .path = call.path};
}

Draft begin_draft(const Round& round, const Payment& payment, const Call& call, std::uint64_t nonce) {
  Draft draft{.id = payment.id, .caller = payment.caller, .tx = transaction_of(call)};
  draft.has_id = payment.slot ? payment.slot->has_id : round.status.has_ids && !payment.id.empty();
  Transaction& tx = draft.tx;
  tx.kind = round.network.kind;
  tx.sender = round.account;
  const Hash key = payment_key(round.network.suite, payment.id);
  if (draft.has_id) add_payment_tag({key, call.deadline_s}, tx);
  if (round.is_web3()) {
    tx.type = 2;
    tx.nonce = payment.slot ? payment.slot->nonce : nonce;
    tx.chain_id = round.network.chain_id;
    tx.gas_price = round.status.gas_price;
    tx.max_priority_fee = round.status.gas_price;
    // Without this marker, equal payments of two outboxes could have the same bytes, and share one receipt.
    if (!draft.has_id && !payment.id.empty()) tx.access_list = {{Address::of(BytesView(key).first(Address::kSize))}};
    return draft;
  }
  tx.type = 2;
  tx.chain_text = round.network.chain_text;
  tx.group_text = round.network.group_text;
  tx.block_limit = round.status.head + (payment.limits ? payment.limits->lifetime : kLifetime);
  if (payment.slot) {
    tx.nonce_text = payment.slot->nonce_text;
    tx.block_limit = std::min(tx.block_limit, payment.slot->last_block);
  }
  return draft;
}

}  // namespace

Draft draft_call(const Round& round, const Payment& payment, std::uint64_t nonce) {
  Draft draft = begin_draft(round, payment, payment.call, nonce);
  draft.tx.gas_limit = payment.limits.value_or(Limits()).gas;
  return draft;
}

Draft draft_cancellation(const Round& round, const Payment& payment, std::uint64_t nonce) {
  Draft draft = begin_draft(round, payment, {.to = round.account}, nonce);
  draft.kind = payment.digest.is_zero() ? Draft::Kind::reservation : Draft::Kind::cancellation;
  Transaction& tx = draft.tx;
  tx.gas_limit = intrinsic_gas(tx);
  // A replacement needs a fee that is 10% higher, unless the fee is zero. An eighth is safely above that.
  U256 fee = payment.slot ? payment.slot->attempts.back().fee : U256();
  if (!fee.is_zero() && add_to(fee, U256(fee.limbs[0] / 8 + 1))) tx.gas_price = std::max(tx.gas_price, fee);
  tx.max_priority_fee = tx.gas_price;
  return draft;
}

Draft draft_filler(const Round& round, std::uint64_t nonce) {
  Draft draft = draft_cancellation(round, {}, nonce);
  draft.kind = Draft::Kind::filler;
  return draft;
}

Limits first_limits(const Round& round, const Payment& payment, std::uint64_t estimate) {
  const std::uint64_t given = payment.call.gas_limit;
  if (!round.is_web3()) {
    const std::uint64_t gas = given == 0 ? estimate : std::min(given, estimate);
    return {gas, gas, kLifetime};
  }
  if (given == 0) return {estimate, estimate + estimate / 4};
  // The caller has not counted the access list that carries the ID.
  Transaction plain = begin_draft(round, payment, {.to = round.account, .deadline_s = payment.call.deadline_s}, 0).tx;
  const std::uint64_t with_list = intrinsic_gas(plain);
  plain.access_list.clear();
  return {given, std::max(given, given + with_list - intrinsic_gas(plain))};
}

// The FISCO BCOS API tells neither a balance nor the allowed range of block limits, so lower limits are tried in turn.
std::optional<Limits> lower_limits(const Round& round, const Call& call, Limits limits, Code rejection) {
  if (rejection == Code::block_limit_failed && limits.lifetime > 1) {
    limits.lifetime = std::max<BlockNumber>(limits.lifetime / 4, 1);
    return limits;
  }
  const bool has_own_limit = round.is_web3() && call.gas_limit != 0;
  if (rejection != Code::gas_limit_too_high && (rejection != Code::insufficient_funds || has_own_limit))
    return std::nullopt;
  const std::uint64_t gas_min = round.is_web3() ? limits.estimate : intrinsic_gas({.to = call.to, .input = call.input});
  if (!round.is_web3() && limits.gas == limits.estimate) limits.gas = 0;  // This means all that the sender can pay.
  else if (limits.gas == 0) limits.gas = limits.estimate / 2;
  else if (limits.gas > gas_min) limits.gas = std::max(limits.gas / 2, gas_min);
  else return std::nullopt;
  return limits;
}

Hash content_of(Suite suite, const Call& call) { return payment_digest(suite, transaction_of(call)); }

}  // namespace hanse::outbox
