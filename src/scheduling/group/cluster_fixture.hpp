// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: GroupCores joined by a queue that loses nothing. Disks, signatures and executions answer at once unless a test
// says otherwise. Faults are the simulator's affair.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <map>

#include "base/check.hpp"
#include "scheduling/group/group_core.hpp"
#include "scheduling/group/payload.hpp"

namespace hanse::group {

inline NodeId node_id(std::size_t index) {
  NodeId id;
  id.bytes[0] = static_cast<std::uint8_t>(index + 1);
  return id;
}

inline Hash named(std::string_view text, std::uint64_t number = 0) {
  return keccak256(as_bytes(std::string(text) + std::to_string(number)));
}

inline TxSummary transfer(std::uint64_t number) {
  TxSummary tx;
  tx.hash = named("tx", number);
  tx.sender = Address::of(named("sender", number));
  tx.gas_limit = 21'000;
  tx.size = 110;
  return tx;
}

struct Work {  // of a transaction
  std::uint64_t gas = 0;
  TimeMs ms = 0;
};

class Cluster {
 public:
  explicit Cluster(std::size_t sealers, std::size_t observers = 0) {
    const std::size_t count = sealers + observers;
    for (std::size_t i = 0; i < sealers; ++i) config_.sealers.push_back({node_id(i), 1});
    for (std::size_t i = sealers; i < count; ++i) config_.observers.push_back(node_id(i));
    nodes_.resize(count);
    for (std::size_t i = 0; i < count; ++i) {
      nodes_[i].restored = {config_, node_id(i), {0, named("genesis"), named("genesis"), 1, {}}, {}, {}, 1};
      boot(i);
    }
  }

  struct Node {
    std::unique_ptr<GroupCore> core;
    Restored restored;
    std::map<Hash, TxSummary> bodies;
    std::map<BlockNumber, CertifiedBlock> ledger;
    std::vector<Decided> decided;
    std::vector<Verdict> verdicts;
    bool away = false;
    bool disk_stands = false;                                    // nothing is appended
    TimeMs execution_ms = 0;
    int slowness = 1;  // multiplies the time of `work`
    TimeMs clock_ahead = 0;
    TimeMs overshoot = 0;  // The part of `clock_ahead` that has been corrected.
    bool misses_peers = false;
    TimeMs distance = 0;  // how long messages take from it and to it
    int votes_sent = 0;
    std::size_t gossiped = 0;
    std::size_t blocks_served = 0, statuses_sent = 0;
  };

  GroupConfig& config() { return config_; }
  std::map<Hash, Work>& work() { return work_; }
  TimeMs now() const { return now_; }
  Node& operator[](std::size_t i) { return nodes_[i]; }

  // As in a Fabric channel.
  void disable_recovery_blocks(std::size_t i) {
    nodes_[i].restored.has_recovery_blocks = false;
    boot(i);
  }
  // Its disk is gone: only its key is left, and the mark that it has voted.
  void lose_disk(std::size_t i) {
    nodes_[i] = {};
    nodes_[i].restored = {config_, node_id(i), {0, named("genesis"), named("genesis"), 1, {}}, {}, {VotesLostRecord{77}}, 2};
    boot(i);
  }
  // And the mark, too: to it the group is new.
  void lose_all(std::size_t i) {
    nodes_[i] = {};
    nodes_[i].restored = {config_, node_id(i), {0, named("genesis"), named("genesis"), 1, {}}, {}, {}, 1, now_};
    boot(i);
  }
  void boot(std::size_t i) {
    nodes_[i].core = std::make_unique<GroupCore>(nodes_[i].restored, GroupLimits{});
    Effects effects;
    nodes_[i].core->start(effects);
    carry_out(i, std::move(effects));
    for (std::size_t peer = 0; peer < nodes_.size(); ++peer)
      if (peer != i) queue_.push_back({i, PeerChanged{node_id(peer), true}});
  }
  void submit(std::size_t i, std::vector<TxSummary> txs, bool saturated = false) {
    for (const auto& tx : txs) nodes_[i].bodies[tx.hash] = tx;
    queue_.push_back({i, TransactionsAdmitted{std::move(txs), {}, false, saturated}});
  }
  void hear(std::size_t to, std::size_t from, ordering::Message message) {
    queue_.push_back({to, VoteReceived{node_id(from), std::move(message), Bytes{1}}});
    settle();
  }
  void hear_of(std::size_t to, std::size_t from, std::vector<TxSummary> txs) {
    queue_.push_back({to, TransactionsAdmitted{std::move(txs), node_id(from), false}});
  }
  void hear_status(std::size_t to, std::size_t from, BlockNumber number, Epoch epoch, View view) {
    queue_.push_back({to, PeerReceived{node_id(from), SyncStatus{number, {}, epoch, view}}});
    settle();
  }
  void tell(std::size_t i, Event event) {
    queue_.emplace_back(i, std::move(event));
    settle();
  }
  void shut_down(std::size_t i) {
    Effects effects;
    nodes_[i].core->stop(effects);
    carry_out(i, std::move(effects));
    nodes_[i].away = true;
  }
  void write(std::size_t i) { queue_.push_back({i, Appended{nodes_[i].restored.head.number}}); }
  void settle() {
    for (int steps = 0; !queue_.empty(); ++steps) {
      CHECK(steps < 1'000'000);
      auto [to, event] = std::move(queue_.front());
      queue_.pop_front();
      step(to, event);
    }
  }
  void tick(TimeMs ms) {
    for (TimeMs end = now_ + ms; now_ < end;) {
      now_ += 10;
      for (; !later_.empty() && later_.begin()->first <= now_; later_.erase(later_.begin()))
        queue_.push_back(later_.begin()->second);
      for (std::size_t i = 0; i < nodes_.size(); ++i)
        queue_.push_back({i, Tick{now_ + nodes_[i].clock_ahead, nodes_[i].overshoot, nodes_[i].misses_peers}});
      settle();
    }
  }

 private:
  void step(std::size_t i, const Event& event) {
    if (nodes_[i].away) return;
    Effects effects;
    nodes_[i].core->step(event, effects);
    carry_out(i, std::move(effects));
  }
  void carry_out(std::size_t i, Effects effects) {
    for (auto& effect : effects) std::visit([&](auto& one) { answer(i, one); }, effect);
  }
  bool observes(std::size_t i) const {
    return std::ranges::find(config_.observers, node_id(i)) != config_.observers.end();
  }
  template <class Make>
  void to_each(std::size_t from, const std::optional<NodeId>& to, Make make, bool to_observers = true) {
    for (std::size_t peer = 0; peer < nodes_.size(); ++peer) {
      if (peer == from || (to && *to != node_id(peer)) || (!to_observers && observes(peer))) continue;
      const TimeMs distance = nodes_[from].distance + nodes_[peer].distance;
      if (distance == 0) queue_.push_back({peer, make(peer)});
      else later_.emplace(now_ + distance, std::pair(peer, make(peer)));
    }
  }

  void answer(std::size_t i, SendVote& e) {
    auto event = [&](std::size_t) -> Event { return VoteReceived{node_id(i), e.message, Bytes{1}}; };
    to_each(i, e.to, event, false);
    ++nodes_[i].votes_sent;
    if (!e.to) queue_.push_back({i, event(i)});
  }
  void answer(std::size_t i, SendPeer& e) {
    if (auto* request = std::get_if<BodyRequest>(&e.message)) {
      for (std::size_t peer = 0; peer < nodes_.size(); ++peer)
        if (*e.to == node_id(peer)) hand_bodies(peer, i, request->hashes, true);
      return;
    }
    if (std::holds_alternative<SyncStatus>(e.message)) nodes_[i].statuses_sent += e.to ? 1 : nodes_.size() - 1;
    to_each(i, e.to, [&](std::size_t) -> Event { return PeerReceived{node_id(i), e.message}; });
  }
  void hand_bodies(std::size_t from, std::size_t to, const std::vector<Hash>& hashes, bool asked) {
    TransactionsAdmitted event{{}, node_id(from), asked};
    for (const auto& hash : hashes)
      if (nodes_[from].bodies.contains(hash)) event.transactions.push_back(nodes_[from].bodies[hash]);
    if (nodes_[to].away) return;
    for (const auto& tx : event.transactions) nodes_[to].bodies[tx.hash] = tx;
    queue_.push_back({to, std::move(event)});
  }
  void answer(std::size_t i, Gossip& e) {
    nodes_[i].gossiped += e.hashes.size();
    for (std::size_t peer = 0; peer < nodes_.size(); ++peer)
      if (peer != i && !observes(peer)) hand_bodies(i, peer, e.hashes, false);
  }
  void answer(std::size_t i, ServeBlocks& e) {
    BlockReply reply;
    for (auto it = nodes_[i].ledger.lower_bound(e.first); it != nodes_[i].ledger.end() && reply.blocks.size() < e.count; ++it)
      reply.blocks.push_back(it->second);
    nodes_[i].blocks_served += reply.blocks.size();
    to_each(i, e.to, [&](std::size_t) -> Event { return PeerReceived{node_id(i), reply}; });
  }
  void answer(std::size_t i, Persist& e) {
    if (std::holds_alternative<pbft::ViewRecord>(e.record))  // as the ledger's log does
      std::erase_if(nodes_[i].restored.records, [](const Record& r) { return !ordering::number_of(r); });
    nodes_[i].restored.records.push_back(e.record), nodes_[i].restored.next_position = e.position + 1;
  }
  void answer(std::size_t i, Verify& e) { queue_.push_back({i, Verified{e.token, true}}); }
  void answer(std::size_t i, Execute& e) {
    ExecutionSummary summary;
    summary.proposal = proposal_hash(config_.suite, config_.chain_id, config_.group_id, e.proposal.head);
    summary.header = keccak256(summary.proposal);
    const TimeMs took = nodes_[i].execution_ms + nodes_[i].slowness * run(i, hashes_of(e.proposal.payload), summary);
    if (took == 0) queue_.push_back({i, Executed{summary}});
    else later_.emplace(now_ + took, std::pair(i, Executed{summary}));
  }
  // As executor::execute_block: who goes above the limit has run in vain.
  TimeMs run(std::size_t i, const std::vector<Hash>& hashes, ExecutionSummary& summary) {
    TimeMs took = 0;
    for (const Hash& hash : hashes) {
      const Work work = work_[hash];
      if (!summary.not_run.empty()) {
        summary.not_run.push_back(hash);
        continue;
      }
      took += work.ms;
      if (summary.gas_used > 0 && summary.gas_used + work.gas > config_.block_gas_limit) {
        summary.not_run.push_back(hash);
        continue;
      }
      summary.gas_used += work.gas;
      if (work.gas < kHeavyGas) continue;
      const TxSummary& tx = nodes_[i].bodies[hash];
      summary.heavy.emplace_back(tx.sender, work.gas);
      if (tx.kind == TransactionKind::web3) summary.nonces.emplace_back(tx.sender, tx.nonce + 1);
    }
    return took;
  }
  void answer(std::size_t i, Append& e) {
    auto& node = nodes_[i];
    const auto& head = e.proposal.head;
    EXPECT_EQ(head.number, node.restored.head.number + 1);
    node.ledger[head.number] = {e.proposal, e.certificate, {}};
    node.restored.head = {head.number, e.certificate.proposal, e.certificate.header, head.time_ms, e.certificate};
    std::erase_if(node.restored.records, [&](const Record& r) {
      auto n = ordering::number_of(r);
      return n && *n <= head.number;
    });
    if (!node.disk_stands) queue_.push_back({i, Appended{head.number}});
  }
  void answer(std::size_t i, Decided& e) { nodes_[i].decided.push_back(e); }
  void answer(std::size_t i, Verdict& e) { nodes_[i].verdicts.push_back(e); }
  void answer(std::size_t, Halt& e) { ADD_FAILURE() << e.reason; }
  template <class Other>
  void answer(std::size_t, Other&) {}

  GroupConfig config_;
  std::vector<Node> nodes_;
  std::deque<std::pair<std::size_t, Event>> queue_;
  std::multimap<TimeMs, std::pair<std::size_t, Event>> later_;  // executions and messages on their way
  std::map<Hash, Work> work_;
  TimeMs now_ = 1'000'000;
};

}  // namespace hanse::group
