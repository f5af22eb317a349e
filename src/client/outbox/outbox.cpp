// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/outbox/outbox.hpp"

#include <filesystem>

#include "access/sdk/account.hpp"
#include "base/hex.hpp"
#include "keys/device/device_key.hpp"
#include "os/files.hpp"

namespace hanse::outbox {
namespace {

constexpr TimeMs kResendMs = 500, kGapMs = 1'000, kEstimatesMs = 400;
constexpr TimeMs kStallMs = 3'000;  // A node that responds, but commits nothing, may be cut off from the others.

// This file says that the ledger records IDs. A proxy that hides the look-up must not make the outbox omit them.
constexpr char kHasIdsSuffix[] = ".has-ids";

Result<Hash> hash_of_signed(const Network& network, const Bytes& bytes) {
  if (network.kind == TransactionKind::web3) return keccak256(bytes);
  auto parsed = TRY(parse_transaction(network.suite, {network.kind, bytes}));
  put_hashes(network.suite, {&parsed, 1});
  return parsed.tx.hash;
}

TimeMs steady_ms() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

// Keeps what an earlier request with the ID has signed, if only the slot keeps that from being executed too.
Payment resume(Payment request, const Payment& earlier) {
  request.transaction = earlier.transaction;
  if (!earlier.slot || earlier.slot->has_id) return request;
  request.slot = earlier.slot;
  request.slot->is_outdated = true;
  return request;
}

Result<void> check_network(const Payment& known, const ChainIdentity& identity) {
  const bool is_same = known.network == identity.network || known.network == identity.network_by_id;
  if (is_same || !known.slot || known.slot->has_id) return {};
  return fail(Code::refused, "this payment was sent through the other API or to another group; finish it there");
}

}  // namespace

Result<Bytes> sign_draft(const KeyPair& key, const Draft& draft) {
  const Transaction& tx = draft.tx;
  if (tx.kind == TransactionKind::native)
    return signed_with(key, [&] { return sign_native_transaction(key, tx, tx.chain_text, tx.group_text); });
  if (key.suite != Suite::standard) return fail(Code::bad_request, "an SM2 key cannot sign Ethereum transactions");
  return signed_with(key, [&] { return sign_web3_transaction(key, tx); });
}

Result<Outbox> Outbox::open(Options options) {
  if (!options.clock) options.clock = steady_ms;
  Outbox outbox(std::move(options));
  const Options& given = outbox.options_;
  Result<void> connected = outbox.connect();
  while (!connected && ++outbox.node_index_ < given.nodes.size()) connected = outbox.connect();
  TRY(connected);
  const ChainIdentity identity = outbox.identity_.value_or(ChainIdentity());
  std::string path = fmt::format("{}/{:.16}/{}.db", given.directory, to_hex(identity.chain), to_hex0x(given.account));
  std::error_code error;
  if (given.directory.empty() || (!given.creates_file && !std::filesystem::exists(path, error) && !error)) path.clear();
  outbox.store_ = TRY(Store::open(path, identity.network, identity.network_by_id));
  outbox.round_.account = given.account;
  outbox.round_.status.has_ids = !path.empty() && std::filesystem::exists(path + kHasIdsSuffix, error);
  return outbox;
}

Result<void> Outbox::connect() {
  auto node = TRY(options_.nodes.at(node_index_)());
  if (!options_.directory.empty()) {
    const ChainIdentity identity = TRY(node->identify());
    if (identity.is_partial && options_.nodes.size() > 1)
      return fail(Code::not_supported, "node {} of the outbox lacks block 0", node_index_ + 1);
    if (identity_ && identity_->network != identity.network && identity_->network_by_id != identity.network_by_id)
      return fail(Code::wrong_genesis, "node {} of the outbox serves another group", node_index_ + 1);
    if (!identity_) identity_ = identity;  // The store loads the payments of the first one.
  }
  round_.network = node->network();
  node_ = std::move(node);
  progress_ms_ = options_.clock();
  resend_ms_ = progress_ms_;
  return {};
}

Result<void> Outbox::check_can_keep_ids() const {
  if (identity_ && !identity_->is_partial) return {};
  return fail(Code::not_supported,
              "payment IDs need a node that has block 0, by which the outbox identifies the chain");
}

Result<void> Outbox::update(const std::function<void(OpenPayments&)>& change) {
  const std::size_t finished_count = store_->finished().size();
  TRY(store_->update([&](OpenPayments& open) {
    change(open);
    const std::size_t displaced_count = open.take_displaced_count();
    displaced_count_ += displaced_count;
    has_progressed_ |= displaced_count > 0;
    return Result<void>();
  }));
  has_progressed_ |= store_->finished().size() > finished_count;
  return {};
}

Result<void> Outbox::add_one(OpenPayments& open, Payment request, Result<Added>& result) {
  const ChainIdentity identity = identity_.value_or(ChainIdentity());
  request.network = identity.network;
  const Payment* queued = open.find(request.id);
  const std::optional<Payment> known = queued != nullptr ? *queued : TRY(store_->find(request.id));
  // A requester that cannot prepare the same call twice leaves it out, in order to finish the stored one.
  if (request.has_own_digest && request.call.input.empty() && known) {
    request.call = known->call;
    request.note = known->note;
  }
  const Hash content = content_of(round_.network.suite, request.call);
  const bool is_free = !known || (known->state == State::not_sent && !known->transaction);
  if (!is_free && !known->digest.is_zero() && known->digest != request.digest) {
    result = fail(Code::in_use, "the ID {} was already used for another payment", request.id);
    // The ledger can decide only between calls that are the same in each attempt.
    if (!is_final(known->state) && !request.has_own_digest)
      result = Added{{.id = request.id, .state = State::not_sent}, content};
    if (known->has_own_digest && is_superseded(*known)) result = Added{*known, Hash()};
  } else if (known && is_final(known->state)) {
    result = Added{*known, request.has_own_digest ? known->content : content};
  } else if (queued != nullptr) {
    result = Added{*known, content};
  } else if (const auto same = known ? check_network(*known, identity) : Result<void>(); !same) {
    result = pass(same);
  } else {
    request.is_cancelling = known && known->is_cancelling;
    result = Added{{.id = request.id}, content};
    open.add(known ? resume(std::move(request), *known) : std::move(request));
  }
  return {};
}

Result<std::vector<Result<Added>>> Outbox::add(std::vector<Payment> payments) {
  store_->finished().clear();
  std::vector<Result<Added>> results(payments.size());
  TRY(store_->update([&](OpenPayments& open) -> Result<void> {
    for (std::size_t i = 0; i < payments.size(); ++i) TRY(add_one(open, std::move(payments[i]), results[i]));
    return {};
  }));
  // Another call has this ID here. That may be the wrong one, so the ledger decides.
  std::optional<Error> problem;
  for (Result<Added>& added : results) {
    if (!added || added->payment.state != State::not_sent) continue;
    const Lookup recorded = problem ? std::unexpected(*problem) : find_in_ledger(added->payment.id);
    if (!recorded) problem = recorded.error();
    if (!recorded) added = pass(recorded);
    else if (const std::optional<Payment>& payment = *recorded) added->payment = *payment;
    else added = fail(Code::in_use, "the ID {} is in use for another payment", added->payment.id);
  }
  return results;
}

Result<void> Outbox::cancel(const std::string& id, const std::string& caller) {
  return store_->update([&](OpenPayments& open) -> Result<void> {
    if (open.find(id) == nullptr) {
      const ChainIdentity identity = identity_.value_or(ChainIdentity());
      const Payment known = TRY(store_->find(id)).value_or(Payment{.id = id, .caller = caller});
      if (is_final(known.state)) return {};
      TRY(check_network(known, identity));
      Payment again{.id = id, .caller = known.caller, .note = known.note, .network = identity.network};
      if (known.transaction) again.digest = known.digest;
      again.has_own_digest = known.has_own_digest;
      open.add(resume(std::move(again), known));
    }
    open.cancel(id);
    return {};
  });
}

Result<bool> Outbox::withdraw(const std::string& id, const Error& cause) {
  bool is_unsigned = false;
  TRY(update([&](OpenPayments& open) {
    const Payment* payment = open.find(id);
    is_unsigned = payment != nullptr && !payment->transaction && !payment->is_cancelling;
    if (is_unsigned) open.set_aside(id, {cause.code, cause.text});
  }));
  return is_unsigned;
}

Lookup Outbox::find_in_ledger(const std::string& id) {
  Lookup found;
  for (std::size_t tried = 0; tried < options_.nodes.size(); ++tried) {
    const Result<void> connected = node_ ? Result<void>() : connect();
    found = connected ? node_->look_up(options_.account, {&id, 1}).front() : pass(connected);
    if (!found && connected && found.error().code == Code::not_supported && !round_.status.has_ids) return std::nullopt;
    if (found) break;
    switch_node(found.error());
  }
  return found;
}

Lookup Outbox::find(const std::string& id) {
  if (const auto just = store_->finished().find(id); just != store_->finished().end()) return just->second;
  std::optional<Payment> row = TRY(store_->find(id));
  if (row && row->state != State::not_sent) return row;
  const std::optional<Payment> recorded = TRY(find_in_ledger(id));
  return recorded ? recorded : row;
}

Result<std::vector<Payment>> Outbox::pending() {
  std::vector<Payment> payments;
  TRY(update([&](OpenPayments& open) { payments.assign(open.all().begin(), open.all().end()); }));
  return payments;
}

void Outbox::switch_node(Error problem) {
  problem_ = std::move(problem);
  node_.reset();
  node_index_ = (node_index_ + 1) % options_.nodes.size();
}

Result<void> Outbox::begin_round() {
  if (!node_) TRY(connect());
  const Status status = TRY(node_->status(options_.account));
  if (round_.status.has_ids && !status.has_ids)
    return fail(Code::not_supported, "node {} does not serve payment IDs, although the group has them",
                node_index_ + 1);
  if (status.has_ids && !round_.status.has_ids && store_->is_durable())
    TRY(write_small_file(store_->path() + kHasIdsSuffix, "", kSecretMode));
  ++round_.number;
  const TimeMs now_ms = options_.clock();
  if (round_.is_web3() ? status.nonce > round_.status.nonce : status.head > round_.status.head) progress_ms_ = now_ms;
  round_.status = status;
  round_.network.chain_id = status.chain_id;
  round_.resends = now_ms >= resend_ms_;
  round_.is_stalled = round_.resends && now_ms - progress_ms_ >= kGapMs;
  if (round_.resends) resend_ms_ = now_ms + kResendMs;
  return {};
}

Result<bool> Outbox::advance(const std::optional<std::string>& only_id) {
  problem_.reset();
  store_->finished().clear();
  has_progressed_ = false;
  round_.only_id = only_id;
  TRY(update([](OpenPayments& /*open*/) {}));
  const auto is_waiting = [this] {
    return std::ranges::any_of(store_->open_payments().all(), [this](const Payment& payment) {
      return payment.slot && payment.id == round_.only_id.value_or(payment.id);
    });
  };
  const bool was_waiting = is_waiting();
  if (!was_waiting) progress_ms_ = options_.clock();
  if (auto begun = begin_round(); !begun) {
    if (node_ && begun.error().code == Code::not_current) TRY(read_outcomes());
    switch_node(std::move(begun.error()));
    return has_progressed_;
  }
  TRY(read_receipts());
  TRY(read_records());
  if (node_) TRY(sign_and_send());
  if (!was_waiting) progress_ms_ = options_.clock();
  if (has_progressed_ || !is_waiting()) send_problem_.reset();
  if (node_ && options_.nodes.size() > 1 && (problem_ || options_.clock() - progress_ms_ >= kStallMs))
    switch_node(problem_.value_or(Error{Code::timeout, fmt::format("node {} commits nothing", node_index_ + 1)}));
  return has_progressed_;
}

// A stale node cannot say that a payment is unpaid, but what it has executed is final. A transaction that removes a
// node from its group makes that node stale.
Result<void> Outbox::read_outcomes() {
  std::vector<std::string> ids;
  std::vector<Hash> hashes;
  for (const Payment& payment : store_->open_payments().all()) {
    if (!payment.slot) continue;
    if (payment.slot->has_id) ids.push_back(payment.id);
    else std::ranges::transform(payment.slot->attempts, std::back_inserter(hashes), &Attempt::hash);
  }
  if (!hashes.empty()) TRY(apply_receipts(node_->receipts(hashes)));
  if (ids.empty()) return {};
  const std::vector<Lookup> found = node_->look_up(options_.account, ids);
  return update([&](OpenPayments& open) {
    for (std::size_t i = 0; i < ids.size(); ++i)
      if (found[i] && *found[i]) open.apply_lookup(round_, ids[i], *found[i]);
  });
}

Result<void> Outbox::read_records() {
  const std::vector<std::string> ids = store_->open_payments().ids_to_look_up(round_);
  if (ids.empty()) return {};
  const std::vector<Lookup> found = node_->look_up(options_.account, ids);
  const auto failed = std::ranges::find_if(found, [](const Lookup& one) { return !one; });
  if (failed != found.end()) switch_node(failed->error());
  return update([&](OpenPayments& open) {
    for (std::size_t i = 0; i < ids.size(); ++i)
      if (found[i]) open.apply_lookup(round_, ids[i], *found[i]);
  });
}

Result<void> Outbox::apply_receipts(std::vector<Receipt> receipts) {
  if (receipts.empty()) return {};
  has_progressed_ = true;
  return update([&](OpenPayments& open) { open.apply_receipts(options_.account, receipts); });
}

// A search that fails concerns only its own payments, so it is not a problem of the round.
Result<void> Outbox::read_receipts() {
  constexpr int kSearchesMax = 16;
  const OpenPayments& open = store_->open_payments();
  TRY(apply_receipts(node_->receipts(open.receipts_to_request(round_))));
  if (open.needs_nonce_at_head(round_)) {
    const auto nonce = node_->nonce_at(options_.account, round_.status.head);
    if (nonce) TRY(update([&](OpenPayments& current) { current.apply_nonce(round_.status.head, *nonce); }));
  }
  for (int i = 0; i < kSearchesMax; ++i) {
    const auto range = open.blocks_to_search(round_);
    const auto hashes = range ? node_->transactions_in(range->first, range->last) : fail(Code::not_found, "");
    if (!range || !hashes) break;
    TRY(update([&](OpenPayments& current) { current.apply_search(*range, {hashes->begin(), hashes->end()}); }));
    if (const auto next = open.blocks_to_search(round_); next && next->first == range->first) break;
  }
  return {};
}

// Requests ever more estimates at once until the round's time is up, so that slow ones do not exceed the timeout.
std::vector<std::pair<std::string, Estimate>> Outbox::estimate() {
  std::vector<std::pair<std::string, Estimate>> estimates;
  std::vector<const Payment*> unknown;
  for (const Payment* payment : store_->open_payments().to_estimate(round_)) {
    if (round_.is_web3() && payment->call.gas_limit != 0)
      estimates.emplace_back(payment->id, Estimate{Verdict::accepted});
    else unknown.push_back(payment);
  }
  const TimeMs end_ms = options_.clock() + kEstimatesMs;
  std::span<const Payment*> rest = unknown;
  for (std::size_t count = 1; !rest.empty() && (count == 1 || options_.clock() < end_ms); count *= 4) {
    std::vector<Transaction> calls;
    for (const Payment* payment : rest.first(std::min(count, rest.size())))
      calls.push_back(draft_call(round_, *payment, 0).tx);
    for (Estimate& one : node_->estimate(calls)) {
      // A call that times out by itself, also on the next node, would hold up every round.
      const bool is_too_slow =
          count == 1 && one.failure.code == Code::timeout && !slow_ids_.insert(rest.front()->id).second;
      if (one.verdict == Verdict::unknown && one.failure.code != Code::duplicate_payment)
        problem_ = {one.failure.code, one.failure.text};
      if (is_too_slow) one.verdict = Verdict::rejected;
      if (one.verdict != Verdict::unknown) slow_ids_.erase(rest.front()->id);
      estimates.emplace_back(rest.front()->id, std::move(one));
      rest = rest.subspan(1);
    }
  }
  return estimates;
}

Result<void> Outbox::sign_drafts(OpenPayments& open, std::vector<Sending>& sendings) {
  std::vector<Draft> drafts = open.draft(round_);
  if (drafts.empty()) return {};
  for (Draft& draft : drafts) {
    std::string& nonce = draft.tx.nonce_text;
    if (!round_.is_web3() && (nonce.empty() || nonce.ends_with(':'))) nonce += sdk::random_nonce();
  }
  auto signatures = options_.sign(drafts);
  for (std::size_t i = 0; i < drafts.size(); ++i) {
    const auto hash = signatures[i] ? hash_of_signed(round_.network, *signatures[i]) : pass(signatures[i]);
    if (hash) {
      sendings.push_back({drafts[i].id, *hash, *signatures[i]});
      open.apply_signature(round_, drafts[i], *hash, std::move(*signatures[i]));
    } else if (signatures[i] || hash.error().code == Code::bad_request) {
      if (Payment* payment = open.change(drafts[i].id)) payment->is_cancelling = false;
      open.set_aside(drafts[i].id, {hash.error().code, hash.error().text});
    } else if (hash.error().code != Code::rate_limited) {  // That only defers the payment.
      return pass(hash);
    }
  }
  return {};
}

Result<void> Outbox::sign_and_send() {
  const auto estimates = estimate();
  std::vector<Sending> sendings;
  Result<void> signing;
  TRY(update([&](OpenPayments& open) {
    for (const auto& [id, estimate] : estimates) open.apply_estimate(round_, id, estimate);
    sendings = open.to_resend(round_);
    signing = sign_drafts(open, sendings);
  }));
  std::vector<Bytes> transactions;
  transactions.reserve(sendings.size());
  for (Sending& sending : sendings) transactions.push_back(std::move(sending.bytes));
  if (!sendings.empty()) TRY(apply_deliveries(sendings, node_->send(transactions)));
  return signing;
}

Result<void> Outbox::apply_deliveries(std::span<const Sending> sendings, std::span<const Delivery> deliveries) {
  TRY(update([&](OpenPayments& open) {
    for (std::size_t i = 0; i < sendings.size(); ++i) open.apply_delivery(round_, sendings[i], deliveries[i]);
  }));
  std::vector<Receipt> receipts;
  std::optional<Hash> last_accepted;
  send_problem_.reset();
  for (std::size_t i = 0; i < sendings.size(); ++i) {
    const auto& [verdict, failure, receipt] = deliveries[i];
    const Payment* payment = store_->open_payments().find(sendings[i].id);
    const bool is_call = !sendings[i].id.empty() && (payment == nullptr || !payment->is_cancelling);
    if (receipt) {
      receipts.push_back(*receipt);
    } else if (verdict == Verdict::accepted) {
      last_accepted = sendings[i].hash;
    } else if (verdict == Verdict::rejected && is_call) {  // The next round confirms it, or signs again.
      has_progressed_ = true;
      resend_ms_ = 0;
    } else if (failure.code != Code::nonce_used && failure.code != Code::duplicate_payment) {
      send_problem_ = {failure.code, failure.text};
    }
  }
  if (receipts.empty() && last_accepted) receipts = node_->receipts({&*last_accepted, 1});  // This awaits its block.
  return apply_receipts(std::move(receipts));
}

std::string Outbox::explain_wait(const Payment& payment) const {
  if (!node_ && problem_ && problem_->code != Code::timeout) return problem_->text;
  const std::optional<Error>& problem = this->problem();
  if (payment.is_cancelling && send_problem_)
    return "the node has not accepted the cancellation: " + send_problem_->text;
  return outbox::explain_wait(round_, payment) + (problem ? "; " + problem->text : "");
}

Result<std::string> Outbox::receipt(const Hash& transaction) {
  const auto found = node_ ? node_->receipts({&transaction, 1}) : std::vector<Receipt>();
  if (!found.empty() && found.front().transaction == transaction) return found.front().json;
  return fail(Code::not_found, "the node did not return the receipt of {}", to_hex0x(transaction));
}

}  // namespace hanse::outbox
