// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends messages to the other members of a group, and serves their requests for transactions and blocks. Any thread may
// use it once connect() has returned.
#pragma once

#include <atomic>
#include <mutex>
#include <set>

#include "base/log.hpp"
#include "base/metrics.hpp"
#include "node/group/body_store.hpp"
#include "node/group/peers/members.hpp"
#include "node/group/peers/network.hpp"
#include "node/group/peers/serving.hpp"
#include "node/runtime/runtime.hpp"
#include "scheduling/group/events.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

class RecentHints;

class Peers {
 public:
  // The referenced objects must outlive this one, and its jobs must end before it is destroyed.
  Peers(const NodeId& self, const ledger::Ledger& ledger, const BodyStore& bodies, const RecentHints& hints, Jobs& jobs,
        Counter& bytes_out, Log log)
      : self_(self),
        ledger_(ledger),
        bodies_(bodies),
        hints_(hints),
        jobs_(jobs),
        bytes_out_(bytes_out),
        log_(std::move(log)) {}
  void connect(Network network) { network_ = std::move(network); }
  void set_connected(const NodeId& peer, bool connected);

  Members& members() { return members_; }
  bool is_member(const NodeId& node) const;  // Only members are served blocks and transactions.
  bool is_isolated() const;                  // No other member is connected, so all may have been replaced.
  NetworkFacts facts() const { return network_.facts(); }

  void send(const NodeId& to, SharedBytes bytes) const { send_to({&to, 1}, std::move(bytes)); }
  void broadcast(SharedBytes bytes) const;
  void send_to_sealers(SharedBytes bytes) const;
  void send_to_listeners(SharedBytes bytes) const;  // Sends to the observers that this node serves.
  void gossip(const group::Gossip& gossip) const;

  // Both drop a request that exceeds the limits. Its sender retries.
  void serve_bodies(const NodeId& from, const group::BodyRequest& request);
  void serve_blocks(const group::ServeBlocks& request);

 private:
  void send_to(std::span<const NodeId> peers, SharedBytes bytes) const;

  const NodeId self_;
  const ledger::Ledger& ledger_;
  const BodyStore& bodies_;
  const RecentHints& hints_;
  Jobs& jobs_;
  Counter& bytes_out_;  // a message counts once for each receiver that is connected
  const Log log_;
  Network network_;
  Members members_;
  Serving serving_bodies_;
  std::atomic<int> serving_blocks_{0};
  mutable std::mutex connected_mutex_;
  std::set<NodeId> connected_;
};

}  // namespace hanse::node
