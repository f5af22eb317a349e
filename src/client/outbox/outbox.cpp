// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/outbox/outbox.hpp"

#include <filesystem>

#include "access/sdk/account.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "crypto/secp256k1_ecdsa.hpp"
#include "crypto/tokens.hpp"
#include "keys/device/device_key.hpp"
#include "protocol/transactions/web3_transaction.hpp"

namespace hanse::outbox {
namespace {

constexpr TimeMs kDayMs = 86'400'000;
constexpr TimeMs kStallMs = 3'000;  // A node that responds, but commits nothing, may be cut off from the others.

Result<Hash> hash_of_signed(const Network& network, const Bytes& bytes) {
  if (network.kind == TransactionKind::web3) return keccak256(bytes);
  return TRY(decode_transaction(network.suite, network.kind, bytes)).hash;
}

Result<Added> repeat(const Payment& request, Payment known) {
  if (!known.digest.is_zero() && known.digest != request.digest)
    return fail(Code::in_use, "the ID {} was already used for another payment", known.id);
  if (known.network == request.network) return Added{std::move(known)};
  return fail(
      Code::in_use,
      "this payment was already sent through the other API or with another chain ID, and its status there is {}",
      name_of(known.state));
}

}  // namespace

Result<Bytes> sign_uniquely(const KeyPair& key, const Transaction& tx) {
  if (tx.kind == TransactionKind::native)  // Its nonce is random.
    return signed_with(key, [&] { return sign_native_transaction(key, tx, tx.chain_text, tx.group_text); });
  if (key.suite != Suite::standard) return fail(Code::bad_request, "an SM2 key cannot sign Ethereum transactions");
  const Hash entropy = Hash::of(as_bytes(random_token(Hash::kSize / 2)));
  if (key.device) {
    Transaction marked = tx;
    marked.access_list = {{Address::of(BytesView(entropy).first(Address::kSize))}};
    marked.gas_limit += kDeviceMarkerGas;
    return signed_with(key, [&] { return sign_web3_transaction(key, marked); });
  }
  const auto parsed = TRY(parse_web3_transaction(encode_web3_transaction(tx, {0, U256(1), U256(1)})));
  const Bytes signature = secp256k1::sign(key.secret, keccak256(parsed.signed_bytes), &entropy);
  const BytesView r_and_s(signature.data(), 2 * Hash::kSize);
  return encode_web3_transaction(
      tx, {signature.back(), U256::from_be(r_and_s.first(Hash::kSize)), U256::from_be(r_and_s.last(Hash::kSize))});
}

Result<Outbox> Outbox::open(Options options) {
  if (!options.clock) options.clock = wall_clock_ms;
  Outbox outbox(std::move(options));
  const Options& given = outbox.options_;
  Result<void> connected = outbox.connect();
  while (!connected && ++outbox.node_index_ < given.nodes.size()) connected = outbox.connect();
  TRY(connected);
  const ChainIdentity identity = outbox.identity_.value_or(ChainIdentity());
  std::string path = fmt::format("{}/{:.16}/{}.db", given.directory, to_hex(identity.chain), to_hex0x(given.account));
  std::error_code error;
  if (given.directory.empty() || (!given.creates_file && !std::filesystem::exists(path, error) && !error)) path.clear();
  outbox.store_ = TRY(Store::open(path, identity.network));
  outbox.round_.account = given.account;
  return outbox;
}

Result<void> Outbox::connect() {
  auto node = TRY(options_.nodes.at(node_index_)());
  if (!options_.directory.empty()) {
    const ChainIdentity identity = TRY(node->identify());
    if (identity.is_partial && options_.nodes.size() > 1)
      return fail(Code::not_supported, "node {} of the outbox lacks block 0", node_index_ + 1);
    if (identity_ && identity_->network != identity.network)
      return fail(Code::wrong_genesis, "node {} of the outbox has another genesis or chain ID", node_index_ + 1);
    identity_ = identity;
  }
  round_.network = node->network();
  node_ = std::move(node);
  is_new_node_ = true;
  return {};
}

Result<void> Outbox::check_can_keep_ids() const {
  if (identity_ && !identity_->is_partial) return {};
  return fail(Code::not_supported,
              "payment IDs need a node that has block 0, by which the outbox identifies the chain");
}

Result<void> Outbox::update(const std::function<void(OpenPayments&)>& change) {
  return store_->update(options_.clock(), [&](OpenPayments& open) {
    change(open);
    return Result<void>();
  });
}

Result<std::vector<Result<Added>>> Outbox::add(std::vector<Payment> payments) {
  std::vector<Result<Added>> results;
  const TimeMs now_ms = options_.clock();
  const Hash network = identity_.value_or(ChainIdentity()).network;
  TRY(store_->update(now_ms, [&](OpenPayments& open) -> Result<void> {
    for (Payment& payment : payments) {
      payment.network = network;
      const Payment* pending = open.find(payment.id);
      std::optional<Payment> known = pending != nullptr ? *pending : TRY(store_->find(payment.id));
      results.push_back(known ? repeat(payment, std::move(*known)) : Added{payment, true});
      if (!known) open.add(std::move(payment));
    }
    return store_->prune(now_ms - static_cast<TimeMs>(options_.retention_days) * kDayMs);
  }));
  return results;
}

Result<void> Outbox::cancel(const std::string& id) {
  return update([&](OpenPayments& open) { open.cancel(id); });
}

Result<bool> Outbox::withdraw(const std::string& id) {
  bool is_unsent = false;
  TRY(update([&](OpenPayments& open) {
    const Payment* payment = open.find(id);
    is_unsent = payment != nullptr && !is_exposed(*payment);
    if (is_unsent) open.cancel(id);
  }));
  return is_unsent;
}

Result<std::vector<Payment>> Outbox::pending() {
  std::vector<Payment> payments;
  TRY(update([&](OpenPayments& open) {
    std::ranges::remove_copy_if(open.all(), std::back_inserter(payments), is_gap_filler);
  }));
  return payments;
}

void Outbox::switch_node(Error problem) {
  problem_ = std::move(problem);
  node_.reset();
  node_index_ = (node_index_ + 1) % options_.nodes.size();
}

// A node that is behind offers used nonces. That is safe but slow, so such a node is passed over once.
Result<void> Outbox::begin_round() {
  if (!node_) TRY(connect());
  const BlockNumber previous_head = round_.status.head;
  round_.status = TRY(node_->status(options_.account));
  round_.network.chain_id = round_.status.chain_id;
  round_.now_ms = options_.clock();
  if (std::exchange(is_new_node_, false)) {
    progress_ms_ = round_.now_ms;
    if (round_.status.head < previous_head) return fail(Code::unreachable, "node {} is behind", node_index_ + 1);
  }
  return {};
}

Result<bool> Outbox::advance(const std::optional<std::string>& only_id) {
  problem_.reset();
  has_progressed_ = false;
  round_.only_id = only_id;
  TRY(update([](OpenPayments& /*open*/) {}));
  if (store_->open_payments().all().empty()) return false;
  if (auto begun = begin_round(); !begun) {
    switch_node(std::move(begun.error()));
    return false;
  }
  const bool was_waiting = send_problem_ || std::ranges::any_of(store_->open_payments().all(), is_exposed);
  TRY(learn_outcomes());
  TRY(sign_and_send());
  if (has_progressed_ || (!was_waiting && !problem_)) progress_ms_ = round_.now_ms;
  if (has_progressed_ || store_->open_payments().all().empty()) send_problem_.reset();
  if (options_.nodes.size() > 1 && std::abs(round_.now_ms - progress_ms_) >= kStallMs)
    switch_node(problem_.value_or(Error{Code::timeout, fmt::format("node {} commits nothing", node_index_ + 1)}));
  return has_progressed_;
}

Result<void> Outbox::apply_receipts(std::vector<Receipt> receipts) {
  if (receipts.empty()) return {};
  has_progressed_ = true;
  receipts_ = std::move(receipts);
  return update([&](OpenPayments& open) { open.apply_receipts(options_.account, receipts_); });
}

Result<void> Outbox::learn_outcomes() {
  const OpenPayments& open = store_->open_payments();
  TRY(apply_receipts(node_->receipts(open.receipts_to_request(round_))));
  if (open.needs_nonce_at_head(round_)) {
    const auto nonce = node_->nonce_at(options_.account, round_.status.head);
    if (nonce) TRY(update([&](OpenPayments& current) { current.apply_nonce(round_.status.head, *nonce); }));
  }
  return search_blocks();
}

// A search that fails concerns only its own payments, so it is not a problem of the round.
Result<void> Outbox::search_blocks() {
  constexpr int kSearchesMax = 16;
  for (int i = 0; i < kSearchesMax; ++i) {
    const auto range = store_->open_payments().blocks_to_search(round_);
    const auto hashes = range ? node_->transactions_in(range->first, range->last) : fail(Code::not_found, "");
    if (!range || !hashes) break;
    const std::set<Hash> found(hashes->begin(), hashes->end());
    std::size_t released_count = 0;
    TRY(update([&](OpenPayments& open) { released_count = open.apply_search(*range, found); }));
    displaced_count_ += released_count;
    has_progressed_ |= released_count > 0;
    if (const auto next = store_->open_payments().blocks_to_search(round_); next && next->first == range->first) break;
  }
  return {};
}

Result<void> Outbox::sign_drafts(OpenPayments& open) {
  std::vector<Draft> drafts = open.draft(round_);
  if (drafts.empty()) return {};
  for (Draft& draft : drafts)
    if (draft.tx.kind == TransactionKind::native && draft.tx.nonce_text.empty())
      draft.tx.nonce_text = sdk::random_nonce();
  auto signatures = options_.sign(drafts);
  for (std::size_t i = 0; i < drafts.size(); ++i) {
    const auto hash = signatures[i] ? hash_of_signed(round_.network, *signatures[i]) : pass(signatures[i]);
    if (hash) open.apply_signature(round_, drafts[i], *hash, std::move(*signatures[i]));
    else if (signatures[i] || hash.error().code == Code::bad_request)
      open.reject(drafts[i].id, {hash.error().code, hash.error().text});
    else return pass(hash);
  }
  return {};
}

Result<void> Outbox::sign_and_send() {
  std::vector<std::pair<std::string, Estimate>> estimates;
  std::vector<std::string> asked_ids;
  std::vector<Call> calls;
  for (const Payment* payment : store_->open_payments().to_estimate(round_)) {
    if (round_.network.kind == TransactionKind::web3 && payment->call.gas_limit != 0) {
      estimates.emplace_back(payment->id, Estimate{.verdict = Verdict::accepted, .gas = payment->call.gas_limit});
    } else {
      asked_ids.push_back(payment->id);
      calls.push_back(payment->call);
    }
  }
  if (!calls.empty())
    for (std::size_t i = 0; Estimate & estimate : node_->estimate(options_.account, calls))
      estimates.emplace_back(asked_ids[i++], std::move(estimate));

  std::vector<Sending> sendings;
  std::vector<Bytes> transactions;
  Result<void> signing;
  TRY(update([&](OpenPayments& open) {
    for (const auto& [id, estimate] : estimates) {
      open.apply_estimate(round_, id, estimate);
      if (estimate.verdict == Verdict::deferred) problem_ = {estimate.failure.code, estimate.failure.text};
    }
    signing = sign_drafts(open);
    round_.now_ms = options_.clock();
    sendings = open.begin_sending(round_, transactions);
  }));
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
    if (receipt) receipts.push_back(*receipt);
    else if (verdict == Verdict::accepted) last_accepted = sendings[i].hash;
    else if (verdict != Verdict::rejected && failure.code != Code::nonce_used)
      send_problem_ = {failure.code, failure.text};
  }
  if (send_problem_) problem_ = send_problem_;
  if (receipts.empty() && last_accepted) receipts = node_->receipts({&*last_accepted, 1});  // This awaits its block.
  return apply_receipts(std::move(receipts));
}

std::string Outbox::explain_wait(const Payment& payment) const {
  if (!node_ && problem_ && problem_->code != Code::timeout) return problem_->text;
  const std::optional<Error>& problem = problem_ ? problem_ : send_problem_;
  return outbox::explain_wait(round_, payment) + (problem ? "; " + problem->text : "");
}

Result<std::string> Outbox::receipt(const Hash& transaction) {
  if (std::ranges::count(receipts_, transaction, &Receipt::transaction) == 0 && node_)
    receipts_ = node_->receipts({&transaction, 1});
  const auto found = std::ranges::find(receipts_, transaction, &Receipt::transaction);
  if (found != receipts_.end()) return found->json;
  return fail(Code::not_found, "the node did not return the receipt of {}", to_hex0x(transaction));
}

}  // namespace hanse::outbox
