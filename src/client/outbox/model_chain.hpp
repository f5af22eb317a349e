// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a model of a chain whose nodes lag, are busy or wrong, lose messages and deliver them late.
#pragma once

#include <map>
#include <set>

#include "base/prng.hpp"
#include "client/outbox/node.hpp"

namespace hanse::outbox {

struct Crash {};

struct ModelChain {
  ModelChain(TransactionKind kind, std::uint64_t seed, bool has_ids)
      : network{.kind = kind, .chain_id = 1, .chain_text = "chain", .group_text = "group"},
        prng(seed),
        has_ids(has_ids) {}

  BlockNumber head() const { return std::ssize(blocks) - 1; }
  bool is_web3() const { return network.kind == TransactionKind::web3; }
  std::string slot_of(const Transaction& tx) const { return is_web3() ? std::to_string(tx.nonce) : tx.nonce_text; }
  bool has_chain_id(const Transaction& tx) const { return !is_web3() || tx.chain_id == network.chain_id; }
  bool has_fault(std::uint64_t one_in) { return has_faults && prng.chance(1, one_in); }

  void execute(const Transaction& tx) {
    if (!used_slots.insert(slot_of(tx)).second) return;
    blocks.back().push_back(tx.hash);
    Payment record{.state = is_cancellation(tx) ? State::cancelled : State::succeeded, .transaction = tx.hash};
    record.block_number = head();
    record.content = payment_digest(Suite::standard, tx);
    const auto tag = payment_tag_of(tx).value();
    const bool runs = !tag || records.emplace(tag->key, record).second;
    receipts[tx.hash] = {tx.hash, tx.sender, runs, head()};
    if (runs && !is_cancellation(tx)) paid.insert(tx.hash);
  }

  void mine() {
    blocks.emplace_back();
    std::erase_if(pool, [&](const auto& one) { return !has_chain_id(one.second); });
    std::uint64_t nonce = nonces.back();
    for (; is_web3() && pool.contains(std::to_string(nonce)); ++nonce) execute(pool.at(std::to_string(nonce)));
    for (const auto& [slot, tx] : pool)
      if (!is_web3() && tx.block_limit >= head()) execute(tx);
    std::erase_if(pool, [&](const auto& one) { return !is_web3() || one.second.nonce < nonce; });
    nonces.push_back(nonce);
  }

  // Runs around each request.
  void disturb() {
    if (has_fault(6)) mine();
    if (has_fault(25)) pool.clear();
    if (has_fault(100)) network.chain_id = 1 + prng.below(3);
    if (has_fault(40)) is_frozen = !is_frozen;
    if (has_fault(150))
      for (int i = 0; i < 300; ++i) mine();
    if (!delayed.empty() && has_fault(8)) {
      const Transaction& tx = delayed[prng.below(delayed.size())];
      pool[slot_of(tx)] = tx;
    }
    if (has_fault(15) && run_another) std::exchange(run_another, {})();
    if (has_fault(60)) throw Crash();
  }

  Network network;
  Prng prng;
  bool has_ids, has_faults = true, is_frozen = false, is_stale = false;
  std::uint64_t rejected_value = UINT64_MAX, balance = 1'000'000;
  std::vector<std::vector<Hash>> blocks{1};
  std::vector<std::uint64_t> nonces{0};  // after each block
  std::map<std::string, Transaction> pool;
  std::vector<Transaction> delayed;  // Every transaction that was sent can arrive at any time, even a rejected one.
  std::set<std::string> used_slots;
  std::map<Hash, Receipt> receipts;
  std::map<Hash, Payment> records;  // by payment key
  std::set<Hash> paid;
  std::function<void()> run_another;  // a round of another process
  std::function<void(const Transaction&)> on_estimate = [](const Transaction&) {};
};

// Each request is answered as of its own block, as behind a load balancer.
class ModelNode final : public Node {
 public:
  explicit ModelNode(ModelChain& chain) : chain_(chain) {}

  const Network& network() const override { return chain_.network; }
  Result<ChainIdentity> identify() override { return ChainIdentity(); }

  Result<Status> status(const Address& /*account*/) override {
    if (chain_.is_stale || chain_.has_fault(15)) return fail(Code::not_current, "stale");
    Status status{.head = visible_head(),
                  .chain_id = chain_.network.chain_id,
                  .balance = chain_.balance,
                  .has_ids = chain_.has_ids};
    if (!chain_.is_web3()) return status;
    status.nonce = chain_.nonces.at(visible_head());
    for (status.pending_nonce = status.nonce; chain_.pool.contains(std::to_string(status.pending_nonce));)
      ++status.pending_nonce;
    return status;
  }

  std::vector<Lookup> look_up(const Address& /*account*/, std::span<const std::string> ids) override {
    if (!chain_.has_ids) return {ids.size(), Lookup(fail(Code::not_supported, "no IDs"))};
    const BlockNumber head = visible_head();
    std::vector<Lookup> found;
    for (const std::string& id : ids) {
      const auto record = chain_.records.find(payment_key(Suite::standard, id));
      if (chain_.has_fault(60)) found.emplace_back(fail(Code::rate_limited, "busy"));
      else if (record == chain_.records.end() || record->second.block_number > head) found.emplace_back(std::nullopt);
      else found.emplace_back(record->second);
    }
    return found;
  }

  Result<std::uint64_t> nonce_at(const Address& /*account*/, BlockNumber number) override {
    if (number > visible_head()) return fail(Code::not_found, "no such block");
    return chain_.nonces.at(number);
  }

  std::vector<Estimate> estimate(std::span<const Transaction> calls) override {
    std::ranges::for_each(calls, chain_.on_estimate);
    return {calls.size(),
            Estimate{.verdict = chain_.has_fault(20) ? Verdict::rejected : Verdict::accepted, .gas = 30'000}};
  }

  std::vector<Delivery> send(std::span<const Bytes> transactions) override {
    std::vector<Delivery> deliveries;
    for (const Bytes& bytes : transactions) {
      const Transaction tx = decode_transaction(Suite::standard, chain_.network.kind, bytes).value();
      chain_.delayed.push_back(tx);
      if (!chain_.has_chain_id(tx)) {
        deliveries.push_back({Verdict::rejected, {Code::wrong_chain_id, "no"}});
        continue;
      }
      if (chain_.is_frozen || tx.value == U256(chain_.rejected_value)) {
        deliveries.push_back({Verdict::rejected, {Code::sender_frozen, "no"}});
        continue;
      }
      if (!chain_.has_fault(5)) chain_.pool[chain_.slot_of(tx)] = tx;
      if (chain_.has_fault(8)) deliveries.push_back({Verdict::rejected, {Code::insufficient_funds, "wrong"}});
      else deliveries.push_back({chain_.has_fault(4) ? Verdict::unknown : Verdict::accepted});
    }
    chain_.disturb();
    return deliveries;
  }

  std::vector<Receipt> receipts(std::span<const Hash> transactions) override {
    const BlockNumber head = visible_head();
    std::vector<Receipt> found;
    for (const Hash& hash : transactions)
      if (chain_.receipts.contains(hash) && chain_.receipts.at(hash).block_number <= head && !chain_.has_fault(3))
        found.push_back(chain_.receipts.at(hash));
    return found;
  }

  Result<std::vector<Hash>> transactions_in(BlockNumber first, BlockNumber last) override {
    if (last > visible_head()) return fail(Code::not_found, "no such block");
    std::vector<Hash> hashes;
    for (; first <= last; ++first) std::ranges::copy(chain_.blocks.at(first), std::back_inserter(hashes));
    return hashes;
  }

 private:
  BlockNumber visible_head() {
    chain_.disturb();
    const auto lag = static_cast<BlockNumber>(chain_.has_fault(3) ? chain_.prng.below(4) : 0);
    return std::max<BlockNumber>(chain_.head() - lag, 0);
  }

  ModelChain& chain_;
};

}  // namespace hanse::outbox
