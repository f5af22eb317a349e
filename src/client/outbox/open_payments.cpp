// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/outbox/open_payments.hpp"

#include <algorithm>
#include <map>

namespace hanse::outbox {
namespace {

constexpr BlockNumber kSearchStep = 100;
constexpr std::size_t kWindow = 1'000;  // A pool holds this many Ethereum transactions per sender.

bool is_own(const Round& round, const Payment& payment) {
  return payment.state == State::pending && (!round.only_id || payment.id == round.only_id);
}

// Returns true if the status suggests that no transaction of the slot can be executed any more.
bool is_over(const Round& round, const Slot& slot) {
  return round.is_web3() ? slot.nonce < round.status.nonce : slot.last_block <= round.status.head;
}

Slot* slot_without_id(Payment& payment) { return payment.slot && !payment.slot->has_id ? &*payment.slot : nullptr; }
const Slot* slot_without_id(const Payment& payment) {
  return payment.slot && !payment.slot->has_id ? &*payment.slot : nullptr;
}

bool has_attempt(const Payment& payment, const Hash& hash) {
  return payment.slot && std::ranges::count(payment.slot->attempts, hash, &Attempt::hash) > 0;
}

void leave_queue(Payment& payment, State state, std::optional<Failure> failure) {
  payment.state = state;
  payment.failure = std::move(failure);
  const bool keeps_call = state == State::not_sent && (payment.has_own_digest || !payment.note.empty());
  if (!keeps_call) payment.call = {.to = payment.call.to, .value = payment.call.value};
  payment.limits.reset();
  if (state != State::not_sent) payment.slot.reset();
}

// Unless the slot has the ID, the caller must know that none of its calls has been or will be executed.
void release_slot(Payment& payment) {
  if (slot_without_id(payment) != nullptr) payment.transaction.reset();
  payment.slot.reset();
  payment.limits.reset();
}

U256 cost_of(const Round& round, const Payment& payment) {
  U256 cost = round.status.gas_price;
  const bool fits = multiply_by(cost, payment.limits.value_or(Limits()).gas) && add_to(cost, payment.call.value);
  return fits ? cost : payment.call.value;
}

std::optional<Failure> check_terms(const Round& round, const Payment& payment) {
  const Call& call = payment.call;
  if (call.deadline_s != 0 && (!round.status.has_ids || slot_without_id(payment) != nullptr))
    return Failure{Code::not_supported, fmt::format("a deadline needs {}", kPaymentIdsKey)};
  if (!round.is_web3()) return std::nullopt;
  if (call.chain_id.value_or(round.network.chain_id) != round.network.chain_id)
    return Failure{Code::wrong_chain_id, fmt::format("invalid chain id: the chain has {}", round.network.chain_id)};
  if (call.fee_max && *call.fee_max < round.status.gas_price)
    return Failure{Code::underpriced, "transaction underpriced: the group's gas price is higher"};
  if (call.nonce && *call.nonce < round.status.nonce)
    return Failure{Code::nonce_used, fmt::format("nonce too low: the next nonce is {}", round.status.pending_nonce)};
  if (call.nonce && payment.slot && payment.slot->nonce != call.nonce)
    return Failure{Code::nonce_used, fmt::format("this ID is already signed with nonce {}", payment.slot->nonce)};
  if (call.value > round.status.balance)
    return Failure{Code::insufficient_funds, fmt::format("insufficient funds for gas * price + value: have {} want {}",
                                                         round.status.balance.to_decimal(), call.value.to_decimal())};
  return std::nullopt;
}

bool has_another_chain_id(const Round& round, const Attempt& attempt) {
  if (!round.is_web3()) return false;
  const auto parsed = parse_transaction(round.network.suite, {round.network.kind, attempt.bytes});
  return parsed && parsed->tx.chain_id != round.network.chain_id;
}

// The next attempt has the same nonce, so only one of them can be executed. The call is estimated again, because it may
// depend on the chain ID.
void move_to_new_chain_id(Payment& payment) {
  if (payment.slot) payment.slot->is_outdated = true;
  payment.limits.reset();
  payment.call.chain_id.reset();
}

bool needs_cancellation(const Round& round, const Slot& slot) {
  const Attempt& latest = slot.attempts.back();
  return slot.is_outdated || !latest.is_cancellation || latest.fee < round.status.gas_price;
}

}  // namespace

std::string explain_wait(const Round& round, const Payment& payment) {
  if (!payment.slot) return "it has not been sent yet";
  if (is_over(round, *payment.slot)) return "its nonce is used or it has expired, and the node has no receipt for it";
  if (round.is_web3() && payment.slot->nonce > round.status.pending_nonce)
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

// A pool does not replace FISCO BCOS transactions, and a caller's nonce may be out of reach. A cancellation with
// the ID then gets a nonce of its own.
void OpenPayments::cancel(const std::string& id) {
  Payment* payment = change(id);
  if (payment == nullptr || std::exchange(payment->is_cancelling, true)) return;
  if (payment->slot && payment->slot->has_id && (!payment->slot->nonce_text.empty() || payment->call.nonce))
    release_slot(*payment);
  payment->call.nonce.reset();
}

void OpenPayments::set_aside(const std::string& id, Failure failure) {
  Payment* payment = change(id);
  if (payment != nullptr && !payment->is_cancelling) leave_queue(*payment, State::not_sent, std::move(failure));
}

Result<void> OpenPayments::save_changes(const std::function<Result<void>(const Payment&)>& save) {
  for (const std::size_t position : std::exchange(changed_, {})) TRY(save(payments_[position]));
  if (std::erase_if(payments_, [](const Payment& one) { return one.state != State::pending; }) > 0) index();
  return {};
}

std::vector<std::string> OpenPayments::ids_to_look_up(const Round& round) const {
  std::vector<std::string> ids;
  if (!round.status.has_ids) return ids;
  for (const Payment& payment : payments_) {
    const bool is_due =
        payment.slot ? payment.slot->has_id && (round.resends || !round.is_web3() || is_over(round, *payment.slot))
                     : payment.is_cancelling && is_own(round, payment);
    if (is_due) ids.push_back(payment.id);
  }
  for (const Payment* payment : to_estimate(round))
    if (!payment->slot) ids.push_back(payment->id);
  return ids;
}

void OpenPayments::apply_lookup(const Round& round, const std::string& id, const std::optional<Payment>& recorded) {
  const Payment* known = find(id);
  if (known == nullptr || slot_without_id(*known) != nullptr) return;
  const bool is_displaced = known->slot && is_over(round, *known->slot);
  Payment* payment = recorded || is_displaced ? change(id) : nullptr;
  if (payment == nullptr) return;
  if (!recorded) {
    release_slot(*payment);
    ++displaced_count_;
    return;
  }
  // The ledger cannot compare calls that differ with each attempt, so their rows stay.
  const Hash content = content_of(round.network.suite, payment->call);
  const bool is_same =
      content == recorded->content || (payment->has_own_digest && payment->transaction == recorded->transaction);
  payment->is_in_ledger = !payment->has_own_digest;
  if (!is_same && recorded->state != State::cancelled) payment->digest = recorded->content;
  payment->content = is_same ? content : recorded->content;
  payment->transaction = recorded->transaction;
  payment->block_number = recorded->block_number;
  payment->contract = recorded->contract;
  // The ledger records an empty transfer to oneself as a cancellation, even if that was the request.
  const bool is_as_requested = recorded->state == State::cancelled && is_same && !payment->is_cancelling;
  leave_queue(*payment, is_as_requested ? State::succeeded : recorded->state, recorded->failure);
}

std::vector<Hash> OpenPayments::receipts_to_request(const Round& round) const {
  std::vector<Hash> hashes;
  for (const Payment& payment : payments_) {
    const Slot* slot = slot_without_id(payment);
    if (slot == nullptr) continue;
    // Under execution rules v1, a transaction can fail without using up its nonce.
    const bool is_missing = slot->nonce == round.status.pending_nonce && round.resends;
    if (round.is_web3() && !is_over(round, *slot) && !is_missing) continue;
    for (const Attempt& attempt : slot->attempts) hashes.push_back(attempt.hash);
  }
  return hashes;
}

void OpenPayments::apply_receipts(const Address& account, std::span<const Receipt> receipts) {
  std::unordered_map<Hash, const Receipt*> by_hash;
  for (const Receipt& receipt : receipts) by_hash[receipt.transaction] = &receipt;
  for (Payment& payment : payments_) {
    Slot* slot = slot_without_id(payment);
    if (slot == nullptr) continue;
    const auto executed =
        std::ranges::find_if(slot->attempts, [&](const Attempt& one) { return by_hash.contains(one.hash); });
    if (executed == slot->attempts.end()) continue;
    change(payment.id);
    const Receipt& receipt = *by_hash.at(executed->hash);
    // A transaction that fails before it starts does not use up its nonce.
    if (executed->is_cancellation && !receipt.is_success && slot->attempts.size() > 1) {
      slot->attempts.erase(executed);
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
    if (receipt.is_success) leave_queue(payment, State::succeeded, std::nullopt);
    else leave_queue(payment, State::reverted, receipt.failure);
  }
}

bool OpenPayments::needs_nonce_at_head(const Round& round) const {
  return std::ranges::any_of(payments_, [&](const Payment& payment) {
    const Slot* slot = slot_without_id(payment);
    return slot != nullptr && slot->last_block == 0 && is_over(round, *slot);
  });
}

void OpenPayments::apply_nonce(BlockNumber block, std::uint64_t nonce) {
  for (Payment& payment : payments_) {
    Slot* slot = slot_without_id(payment);
    if (slot == nullptr || slot->last_block != 0 || slot->nonce >= nonce) continue;
    slot->last_block = block;
    change(payment.id);
  }
}

// The newest search comes first, so that one whose blocks the node no longer has does not hold up the others.
std::optional<BlockRange> OpenPayments::blocks_to_search(const Round& round) const {
  std::optional<BlockRange> range;
  for (const Payment& payment : payments_) {
    const Slot* slot = slot_without_id(payment);
    if (slot == nullptr || slot->last_block == 0 || slot->last_block > round.status.head) continue;
    const BlockNumber first = slot->searched_to + 1;
    if (!range || first > range->first) range = {first, std::min(slot->last_block, first + kSearchStep - 1)};
  }
  return range;
}

void OpenPayments::apply_search(BlockRange range, const std::set<Hash>& transactions) {
  for (Payment& payment : payments_) {
    Slot* slot = slot_without_id(payment);
    if (slot == nullptr || slot->last_block == 0 || slot->searched_to + 1 < range.first) continue;
    if (std::ranges::any_of(slot->attempts, [&](const Attempt& one) { return transactions.contains(one.hash); }))
      continue;  // Its receipt will follow.
    change(payment.id);
    slot->searched_to = std::max(slot->searched_to, range.last);
    if (slot->searched_to < slot->last_block) continue;
    release_slot(payment);
    ++displaced_count_;
  }
}

std::vector<const Payment*> OpenPayments::to_estimate(const Round& round) const {
  std::map<std::tuple<std::optional<Address>, std::string_view, bool>, std::size_t> counts;
  std::multimap<std::size_t, const Payment*> by_turn;
  std::size_t signed_count = 0;
  for (const Payment& payment : payments_) {
    if (!is_own(round, payment)) continue;
    const bool is_signed = payment.slot && (!payment.slot->is_outdated || is_over(round, *payment.slot));
    if (is_signed && !is_over(round, *payment.slot) && !payment.call.nonce) ++signed_count;
    if (is_signed || payment.limits || payment.is_cancelling) continue;
    const Call& call = payment.call;
    const auto kind =
        std::tuple(call.input.empty() ? std::nullopt : call.to, as_text(call.input).substr(0, 4), call.value.is_zero());
    by_turn.emplace(counts[kind]++, &payment);
  }
  // A node of 0.4.0 takes FISCO BCOS transactions one at a time.
  const std::size_t window = round.is_web3() || round.status.has_ids ? kWindow : 32;
  std::vector<const Payment*> found;
  for (const auto& [turn, payment] : by_turn)
    if (signed_count + found.size() < window || payment->slot) found.push_back(payment);
  const auto first_turn = std::span(found).first(std::min(found.size(), counts.size()));
  if (!first_turn.empty())
    std::ranges::rotate(first_turn, first_turn.begin() + static_cast<std::ptrdiff_t>(round.number % first_turn.size()));
  return found;
}

void OpenPayments::apply_estimate(const Round& round, const std::string& id, const Estimate& estimate) {
  const Payment* known = find(id);
  if (known == nullptr || known->limits) return;
  if (estimate.verdict == Verdict::rejected) set_aside(id, estimate.failure);
  if (Payment* payment = estimate.verdict == Verdict::accepted ? change(id) : nullptr)
    payment->limits = first_limits(round, *payment, estimate.gas);
}

// A payment that only the balance before earlier payments would cover waits for their block, and is estimated again.
bool OpenPayments::may_sign(const Round& round, const Payment& payment, U256& budget) {
  if (auto failure = check_terms(round, payment)) {
    set_aside(payment.id, std::move(*failure));
    return false;
  }
  const U256 cost = cost_of(round, payment);
  if (payment.slot || payment.call.nonce || cost > round.status.balance) return true;  // The node decides.
  if (cost <= budget) return subtract_from(budget, cost);
  change(payment.id)->limits.reset();
  return false;
}

std::vector<Draft> OpenPayments::draft(const Round& round) {
  std::vector<Draft> drafts;
  std::set<std::uint64_t> taken, own;
  std::uint64_t gaps_end = 0;
  U256 budget = round.status.balance;
  for (const Payment& payment : payments_) {
    if (!payment.slot || is_over(round, *payment.slot)) continue;
    const Slot& slot = *payment.slot;
    taken.insert(slot.nonce);
    if (!is_own(round, payment)) continue;
    own.insert(slot.nonce);
    if (round.is_stalled && !payment.call.nonce) gaps_end = std::max(gaps_end, slot.nonce);
    if (!payment.call.nonce) std::ignore = subtract_from(budget, std::min(budget, cost_of(round, payment)));
    if (payment.is_cancelling) {
      if (needs_cancellation(round, slot)) drafts.push_back(draft_cancellation(round, payment, 0));
    } else if (slot.is_outdated && payment.limits && may_sign(round, payment, budget)) {
      drafts.push_back(draft_call(round, payment, 0));
    }
  }
  for (const Payment& payment : payments_)
    if (payment.call.nonce) own.insert(*taken.insert(*payment.call.nonce).first);
  std::uint64_t next = round.status.pending_nonce;
  const auto take_nonce = [&] {
    while (taken.contains(next)) ++next;
    return *own.insert(next++).first;
  };
  for (Payment& payment : payments_) {
    if (!is_own(round, payment) || payment.slot) continue;
    if (payment.is_cancelling && !round.status.has_ids) leave_queue(*change(payment.id), State::cancelled, {});
    else if (payment.is_cancelling) drafts.push_back(draft_cancellation(round, payment, take_nonce()));
    else if (payment.limits && may_sign(round, payment, budget))
      drafts.push_back(draft_call(round, payment, payment.call.nonce ? *payment.call.nonce : take_nonce()));
  }
  // A filler also takes the nonce of another command's payment that the node lacks.
  for (std::uint64_t nonce = round.status.pending_nonce; nonce < gaps_end && drafts.size() < kWindow; ++nonce)
    if (!own.contains(nonce)) drafts.push_back(draft_filler(round, nonce));
  return drafts;
}

void OpenPayments::apply_signature(const Round& round, const Draft& draft, const Hash& hash, Bytes bytes) {
  Payment* payment = change(draft.id);
  if (payment == nullptr) return;
  if (!payment->slot)
    payment->slot = {draft.tx.nonce, draft.tx.nonce_text, round.status.head, draft.tx.block_limit, {}, draft.has_id};
  payment->slot->is_outdated = false;
  payment->slot->attempts.push_back({hash, std::move(bytes), draft.kind != Draft::Kind::call, draft.tx.gas_price});
  if (draft.kind == Draft::Kind::call) payment->transaction = hash;
}

std::vector<Sending> OpenPayments::to_resend(const Round& round) const {
  std::vector<Sending> sendings;
  for (const Payment& payment : payments_) {
    if (!round.resends || !is_own(round, payment) || !payment.slot || is_over(round, *payment.slot)) continue;
    const Attempt& attempt = payment.slot->attempts.back();
    const bool is_pooled = payment.slot->nonce < round.status.pending_nonce && !attempt.is_cancellation;
    if (is_pooled || payment.slot->is_outdated || payment.is_cancelling != attempt.is_cancellation) continue;
    sendings.push_back({payment.id, attempt.hash, attempt.bytes, true});
  }
  return sendings;
}

// A first rejection may be a proxy's second attempt, after another node has accepted the transaction. So only a
// rejection that is repeated after a look at the ledger and the pool counts.
void OpenPayments::apply_delivery(const Round& round, const Sending& sending, const Delivery& delivery) {
  const Payment* known = find(sending.id);
  if (known == nullptr || !known->slot || !has_attempt(*known, sending.hash)) return;
  const Code code = delivery.failure.code;
  if (code == Code::wrong_chain_id && has_another_chain_id(round, known->slot->attempts.back())) {
    if (Payment* moved = change(sending.id)) move_to_new_chain_id(*moved);
    return;
  }
  const bool has_id = known->slot->has_id;
  // Another account can use up the hash of a FISCO BCOS transaction.
  const bool is_used_up = !round.is_web3() && (code == Code::nonce_used || code == Code::already_in_chain);
  const bool is_obsolete = has_id && (code == Code::duplicate_payment || is_used_up);
  const bool is_out_of_reach = code == Code::nonce_too_high && known->call.nonce;
  const bool is_rejected =
      (delivery.verdict == Verdict::rejected || is_out_of_reach) && sending.is_repeat && !known->is_cancelling;
  Payment* payment = is_obsolete || is_rejected ? change(sending.id) : nullptr;
  if (payment == nullptr || !payment->slot) return;
  const auto lower = payment->limits ? lower_limits(round, payment->call, *payment->limits, code) : std::nullopt;
  if (is_obsolete) {
    release_slot(*payment);
  } else if (lower) {
    payment->slot->is_outdated = true;
    payment->limits = lower;
  } else {
    set_aside(sending.id, delivery.failure);
  }
}

}  // namespace hanse::outbox
