// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/outbox/open_payments.hpp"

#include <algorithm>

namespace hanse::outbox {
namespace {

constexpr TimeMs kResendMs = 500;
constexpr TimeMs kAbandonedMs = 3'000;  // A process that waits for a payment resends it more often than this.
constexpr TimeMs kGapMs = 1'000;        // A younger gap may only be an old status.
constexpr BlockNumber kLifetime = 500, kSearchStep = 100;
constexpr std::uint64_t kCancellationGas = 21'000;

bool is_web3(const Round& round) { return round.network.kind == TransactionKind::web3; }

// Returns how many transactions may be on their way. A pool holds 1,000 Ethereum transactions per sender.
std::size_t window_of(const Round& round) { return is_web3(round) ? 1'000 : 64; }

// A clock that was set back must not stop the outbox.
bool has_passed(TimeMs duration_ms, TimeMs since_ms, const Round& round) {
  return round.now_ms < since_ms || round.now_ms - since_ms >= duration_ms;
}

bool is_own(const Round& round, const Payment& payment) {
  return payment.state == State::pending && (!round.only_id || payment.id == round.only_id || is_gap_filler(payment));
}

// Returns true if the status suggests that no transaction of the slot can be executed any more.
bool is_over(const Round& round, const Slot& slot) {
  return is_web3(round) ? slot.nonce < round.status.nonce : slot.last_block <= round.status.head;
}

void finish(Payment& payment, State state) {
  payment.state = state;
  payment.call = {.to = payment.call.to, .value = payment.call.value};
  payment.slot.reset();
  payment.limits.reset();
  if (state == State::succeeded || state == State::reverted) payment.failure.reset();
}

// The caller must know that no transaction of the slot has been or will be executed, except a cancellation.
void release_slot(Payment& payment) {
  payment.slot.reset();
  payment.transaction.reset();
  if (payment.is_cancelling) finish(payment, payment.failure ? State::rejected : State::cancelled);
}

void start_cancelling(Payment& payment) {
  payment.is_cancelling = true;
  if (!is_exposed(payment)) release_slot(payment);
}

// The FISCO BCOS API tells neither a balance nor the allowed range of block limits, so lower limits are tried in turn.
std::optional<Limits> lower_limits(const Round& round, const Call& call, Limits limits, Code rejection) {
  if (rejection == Code::block_limit_failed && limits.lifetime > 1) {
    limits.lifetime = std::max<BlockNumber>(limits.lifetime / 4, 1);
    return limits;
  }
  if (rejection != Code::insufficient_funds && rejection != Code::gas_limit_too_high) return std::nullopt;
  const std::uint64_t gas_min = is_web3(round) ? limits.estimate : intrinsic_gas({.to = call.to, .input = call.input});
  if (!is_web3(round) && limits.gas == limits.estimate) limits.gas = 0;  // This means all that the sender can pay.
  else if (limits.gas == 0) limits.gas = limits.estimate / 2;
  else if (limits.gas > gas_min) limits.gas = std::max(limits.gas / 2, gas_min);
  else return std::nullopt;
  return limits;
}

std::optional<Failure> check_terms(const Round& round, const Call& call) {
  if (is_web3(round) && call.chain_id.value_or(round.network.chain_id) != round.network.chain_id)
    return Failure{Code::wrong_chain_id, fmt::format("invalid chain id: the chain has {}", round.network.chain_id)};
  if (call.fee_max && *call.fee_max < round.status.gas_price)
    return Failure{Code::underpriced, "transaction underpriced: the group's gas price is higher"};
  return std::nullopt;
}

Transaction empty_transaction(const Round& round) {
  Transaction tx{.kind = round.network.kind, .type = 1, .sender = round.account};
  tx.chain_text = round.network.chain_text;
  tx.group_text = round.network.group_text;
  if (!is_web3(round)) return tx;
  tx.type = 2;
  tx.chain_id = round.network.chain_id;
  tx.gas_price = round.status.gas_price;
  tx.max_priority_fee = round.status.gas_price;
  return tx;
}

Draft draft_call(const Round& round, const Payment& payment, const Limits& limits, std::uint64_t nonce) {
  Transaction tx = empty_transaction(round);
  tx.nonce = nonce;
  tx.to = payment.call.to;
  tx.value = payment.call.value;
  tx.input = payment.call.input;
  tx.abi = payment.call.abi;
  tx.path = payment.call.path;
  tx.gas_limit = limits.gas;
  if (!is_web3(round)) tx.block_limit = round.status.head + limits.lifetime;
  return {payment.id, payment.caller, false, std::move(tx)};
}

Draft draft_cancellation(const Round& round, const Payment& payment, const Slot& slot) {
  Transaction tx = empty_transaction(round);
  tx.to = round.account;
  tx.gas_limit = kCancellationGas;
  tx.nonce = slot.nonce;
  tx.nonce_text = slot.nonce_text;
  if (!is_web3(round)) tx.block_limit = slot.last_block;
  // A replacement needs a fee that is 10% higher, unless the fee is zero. An eighth is safely above that.
  const U256 before = slot.attempts.empty() ? U256() : slot.attempts.back().fee;
  U256 fee = before;
  if (!before.is_zero() && add_to(fee, U256(before.limbs[0] / 8 + 1))) tx.gas_price = std::max(tx.gas_price, fee);
  tx.max_priority_fee = tx.gas_price;
  return {payment.id, payment.caller, true, std::move(tx)};
}

bool needs_cancellation(const Round& round, const Payment& payment, const Slot& slot) {
  const Attempt& latest = slot.attempts.back();
  return payment.is_cancelling && !is_over(round, slot) &&
         (!latest.is_cancellation || latest.fee < round.status.gas_price);
}

}  // namespace

bool is_exposed(const Payment& payment) {
  return payment.slot &&
         std::ranges::any_of(payment.slot->attempts, [](const Attempt& one) { return one.exposures > 0; });
}

std::string explain_wait(const Round& round, const Payment& payment) {
  if (!payment.slot) return "it has not been sent yet";
  if (is_over(round, *payment.slot)) return "its nonce is used or it has expired, and the node has no receipt for it";
  if (is_web3(round) && payment.slot->nonce > round.status.pending_nonce)
    return fmt::format("nonce gap: it has nonce {}, but the node lacks nonce {}", payment.slot->nonce,
                       round.status.pending_nonce);
  return fmt::format("the group has not committed it, and is overloaded or has no quorum (the latest block is {})",
                     round.status.head);
}

OpenPayments::OpenPayments(std::vector<Payment> payments) : payments_(std::move(payments)) { index(); }

void OpenPayments::index() {
  positions_.clear();
  for (std::size_t i = 0; i < payments_.size(); ++i) positions_[payments_[i].id] = i;
}

const Payment* OpenPayments::find(const std::string& id) const {
  const auto found = positions_.find(id);
  return found == positions_.end() ? nullptr : &payments_[found->second];
}

Payment* OpenPayments::change(const std::string& id) {
  const auto found = positions_.find(id);
  if (found == positions_.end() || payments_[found->second].state != State::pending) return nullptr;
  changed_.insert(found->second);
  return &payments_[found->second];
}

void OpenPayments::add(Payment payment) {
  positions_[payment.id] = payments_.size();
  changed_.insert(payments_.size());
  payments_.push_back(std::move(payment));
}

void OpenPayments::cancel(const std::string& id) {
  if (Payment* payment = change(id)) start_cancelling(*payment);
}

void OpenPayments::remove_note(const std::string& id) {
  if (Payment* payment = change(id)) payment->note.clear();
}

void OpenPayments::reject(const std::string& id, Failure failure) {
  Payment* payment = change(id);
  if (payment == nullptr || payment->is_cancelling) return;
  payment->failure = std::move(failure);
  start_cancelling(*payment);
}

Result<void> OpenPayments::save_changes(const std::function<Result<void>(const Payment&)>& save) {
  for (const std::size_t position : std::exchange(changed_, {})) TRY(save(payments_[position]));
  if (std::erase_if(payments_, [](const Payment& one) { return one.state != State::pending; }) > 0) index();
  return {};
}

std::vector<Hash> OpenPayments::receipts_to_request(const Round& round) const {
  std::vector<Hash> hashes;
  for (const Payment& payment : payments_) {
    if (!payment.slot) continue;
    // Under execution rules v1, a transaction can fail without using up its nonce.
    const bool is_missing =
        payment.slot->nonce == round.status.pending_nonce && has_passed(kGapMs, payment.slot->signed_ms, round);
    if (is_web3(round) && !is_over(round, *payment.slot) && !is_missing) continue;
    for (const Attempt& attempt : payment.slot->attempts) hashes.push_back(attempt.hash);
  }
  return hashes;
}

void OpenPayments::apply_receipts(const Address& account, std::span<const Receipt> receipts) {
  std::unordered_map<Hash, const Receipt*> by_hash;
  for (const Receipt& receipt : receipts) by_hash[receipt.transaction] = &receipt;
  for (Payment& payment : payments_) {
    if (!payment.slot) continue;
    const auto& attempts = payment.slot->attempts;
    const auto executed =
        std::ranges::find_if(attempts, [&](const Attempt& one) { return by_hash.contains(one.hash); });
    if (executed == attempts.end()) continue;
    change(payment.id);
    const Receipt& receipt = *by_hash.at(executed->hash);
    // A transaction that fails before it starts does not use up its nonce.
    if (executed->is_cancellation && !receipt.is_success && attempts.size() > 1) {
      payment.slot->attempts.erase(executed);
      continue;
    }
    // A FISCO BCOS hash omits the signature, so another account can use up the hash and its nonce.
    if (executed->is_cancellation || receipt.sender != account) {
      release_slot(payment);
      continue;
    }
    payment.transaction = receipt.transaction;
    payment.block_number = receipt.block_number;
    payment.contract = receipt.contract;
    finish(payment, receipt.is_success ? State::succeeded : State::reverted);
  }
}

bool OpenPayments::needs_nonce_at_head(const Round& round) const {
  return std::ranges::any_of(payments_, [&](const Payment& payment) {
    return payment.slot && payment.slot->last_block == 0 && is_over(round, *payment.slot);
  });
}

void OpenPayments::apply_nonce(BlockNumber block, std::uint64_t nonce) {
  for (Payment& payment : payments_) {
    if (!payment.slot || payment.slot->last_block != 0 || payment.slot->nonce >= nonce) continue;
    payment.slot->last_block = block;
    change(payment.id);
  }
}

// The newest search comes first, so that one whose blocks the node no longer has does not hold up the others.
std::optional<BlockRange> OpenPayments::blocks_to_search(const Round& round) const {
  std::optional<BlockRange> range;
  for (const Payment& payment : payments_) {
    if (!payment.slot || payment.slot->last_block == 0 || payment.slot->last_block > round.status.head) continue;
    const BlockNumber first = payment.slot->searched_to + 1;
    if (!range || first > range->first) range = {first, std::min(payment.slot->last_block, first + kSearchStep - 1)};
  }
  return range;
}

std::size_t OpenPayments::apply_search(BlockRange range, const std::set<Hash>& transactions) {
  std::size_t released_count = 0;
  for (Payment& payment : payments_) {
    if (!payment.slot || payment.slot->last_block == 0 || payment.slot->searched_to + 1 < range.first) continue;
    Slot& slot = *payment.slot;
    if (std::ranges::any_of(slot.attempts, [&](const Attempt& one) { return transactions.contains(one.hash); }))
      continue;  // Its receipt will follow.
    change(payment.id);
    slot.searched_to = std::max(slot.searched_to, range.last);
    if (slot.searched_to < slot.last_block) continue;
    release_slot(payment);
    ++released_count;
  }
  return released_count;
}

std::vector<const Payment*> OpenPayments::to_estimate(const Round& round) const {
  std::vector<const Payment*> found;
  for (const Payment& payment : payments_)
    if (is_own(round, payment) && !payment.limits && !payment.slot && found.size() < window_of(round))
      found.push_back(&payment);
  return found;
}

void OpenPayments::apply_estimate(const Round& round, const std::string& id, const Estimate& estimate) {
  const Payment* known = find(id);
  if (known == nullptr || known->limits) return;
  if (estimate.verdict == Verdict::rejected) reject(id, estimate.failure);
  Payment* payment = estimate.verdict == Verdict::accepted ? change(id) : nullptr;
  if (payment == nullptr) return;
  const std::uint64_t given = payment->call.gas_limit;
  const std::uint64_t gas = given == 0 ? estimate.gas : std::min(given, estimate.gas);
  payment->limits = {gas, is_web3(round) && given == 0 ? gas + gas / 4 : gas, kLifetime};
}

std::vector<Draft> OpenPayments::draft(const Round& round) {
  std::vector<Draft> drafts;
  std::set<std::uint64_t> taken;  // The nonces of abandoned payments are free, which makes those lose their slots.
  std::size_t sent_count = 0;
  std::uint64_t gaps_end = 0;
  for (const Payment& payment : payments_) {
    if (!payment.slot || is_over(round, *payment.slot)) continue;
    const Slot& slot = *payment.slot;
    const bool is_ours = is_own(round, payment);
    if (!is_ours && has_passed(kAbandonedMs, slot.attempts.back().sent_ms, round)) continue;
    taken.insert(slot.nonce);
    ++sent_count;
    if (is_ours && has_passed(kGapMs, slot.signed_ms, round)) gaps_end = std::max(gaps_end, slot.nonce);
    if (is_ours && needs_cancellation(round, payment, slot)) drafts.push_back(draft_cancellation(round, payment, slot));
  }
  std::uint64_t next = round.status.pending_nonce;
  const auto skip_taken = [&] {
    while (taken.contains(next)) ++next;
  };
  for (const Payment& payment : payments_) {
    if (!is_own(round, payment) || payment.slot || !payment.limits) continue;
    skip_taken();
    if (sent_count++ >= window_of(round) && next >= gaps_end) break;
    if (const auto failure = check_terms(round, payment.call)) reject(payment.id, *failure);
    else drafts.push_back(draft_call(round, payment, *payment.limits, is_web3(round) ? next++ : 0));
  }
  for (skip_taken(); next < gaps_end && drafts.size() < window_of(round); skip_taken()) {
    drafts.push_back(draft_cancellation(round, {.id = fmt::format("\t{}", next)}, {.nonce = next}));
    ++next;
  }
  return drafts;
}

void OpenPayments::apply_signature(const Round& round, const Draft& draft, const Hash& hash, Bytes bytes) {
  if (find(draft.id) == nullptr) add({.id = draft.id, .is_cancelling = true});  // a gap filler
  Payment* payment = change(draft.id);
  if (payment == nullptr) return;
  if (!payment->slot)
    payment->slot = {draft.tx.nonce, draft.tx.nonce_text, round.now_ms, round.status.head, draft.tx.block_limit};
  payment->slot->attempts.push_back({hash, std::move(bytes), draft.is_cancellation, draft.tx.gas_price});
  if (!draft.is_cancellation) payment->transaction = hash;
}

std::vector<Sending> OpenPayments::begin_sending(const Round& round, std::vector<Bytes>& transactions) {
  std::vector<Sending> sendings;
  for (Payment& payment : payments_) {
    if (!is_own(round, payment) || !payment.slot || is_over(round, *payment.slot)) continue;
    Attempt& attempt = payment.slot->attempts.back();
    const bool is_pooled = payment.slot->nonce < round.status.pending_nonce && !attempt.is_cancellation;
    if (is_pooled || payment.is_cancelling != attempt.is_cancellation) continue;
    if (attempt.sent_ms != 0 && !has_passed(kResendMs, attempt.sent_ms, round)) continue;
    change(payment.id);
    ++attempt.exposures;
    attempt.sent_ms = round.now_ms;
    sendings.push_back({payment.id, attempt.hash});
    transactions.push_back(attempt.bytes);
  }
  return sendings;
}

void OpenPayments::apply_delivery(const Round& round, const Sending& sending, const Delivery& delivery) {
  if (delivery.verdict != Verdict::deferred && delivery.verdict != Verdict::rejected) return;
  Payment* payment = change(sending.id);
  if (payment == nullptr || !payment->slot) return;
  const auto attempt = std::ranges::find(payment->slot->attempts, sending.hash, &Attempt::hash);
  if (attempt == payment->slot->attempts.end()) return;
  --attempt->exposures;
  if (payment->is_cancelling && !is_exposed(*payment) && !is_gap_filler(*payment)) release_slot(*payment);
  if (delivery.verdict == Verdict::deferred || payment->is_cancelling) return;
  const auto lower = is_exposed(*payment) || !payment->limits
                         ? std::nullopt
                         : lower_limits(round, payment->call, *payment->limits, delivery.failure.code);
  if (lower) {
    payment->limits = lower;
    release_slot(*payment);
  } else {
    reject(sending.id, delivery.failure);
  }
}

}  // namespace hanse::outbox
