// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The gateway that a gateway service runs for one node, for as long as their link stands. The node tells it all that
// `[p2p]` tells the gateway of an Air node, so peers, lists and certificates are kept in one place. Without the node
// its port is closed and its sessions end, as those of an Air node that has stopped.
#pragma once

#include <set>
#include <shared_mutex>

#include "access/site/node_dialer.hpp"

namespace hanse::site {

class Relay {
 public:
  // `metrics` and `dialer` outlive it. It goes on the dialer's control loop, after the link.
  Relay(net::HostPort listen_at, Peer node, NodeDialer& dialer, Registry& metrics, Log log);
  ~Relay();

  // On the link's loop.
  void handle(Assignment assignment);
  void handle(const Members& members);
  void handle(const HeldElsewhere& held);
  void handle(const Release& release);
  void handle(const Send& send);
  void handle(const ProcessMessage& message);
  void report();  // if anything has changed

 private:
  Result<void> assign(Assignment assignment);  // on the control loop
  gateway::GroupMembership membership_of(std::uint16_t group, const NodeId& node_id);
  gateway::ProcessMessages process_messages();
  gateway::Gateway* started();  // null: not yet

  const net::HostPort listen_at_;
  const Peer node_;
  NodeDialer& dialer_;
  Registry& metrics_;
  const Log log_;
  GatewayReport reported_;

  std::shared_mutex told_mutex_;                          // of the next two, which the gateway's threads ask
  std::vector<std::optional<std::set<NodeId>>> members_;  // by group; none: everybody
  std::set<Hash> held_elsewhere_;

  std::mutex start_mutex_;  // the gateway may have sessions before its start has returned
  std::unique_ptr<gateway::Gateway> gateway_;
};

}  // namespace hanse::site
