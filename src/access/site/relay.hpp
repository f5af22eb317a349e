// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The gateway that a gateway service runs for one node while their link is up. The node sends it the `[p2p]` settings,
// so peers, lists and certificates are configured in one place. Without the node, the port and its sessions close, as
// if an Air node had stopped.
#pragma once

#include <set>
#include <shared_mutex>

#include "access/site/node_dialer.hpp"

namespace hanse::site {

class Relay {
 public:
  // `metrics` and `dialer` must outlive the relay, which is destroyed on the control loop after the link. It removes a
  // stopped group's metrics unless it `shares_metrics` with another node's relay.
  Relay(net::HostPort listen_at, Peer node, NodeDialer& dialer, Registry& metrics, bool shares_metrics, Log log);
  ~Relay();

  // On the link's loop.
  void handle(Assignment assignment);
  void handle(const Members& members);
  void handle(const HeldElsewhere& held);
  void handle(const Release& release);
  void handle(const Send& send);
  void handle(const ProcessMessage& message);
  void report();  // Sends the node a report if anything has changed.

  std::function<void(const net::TlsContext&)> on_tls;  // If set, it is called once a context is in force.

 private:
  Result<void> assign(Assignment assignment);  // on the control loop
  Result<void> start(Assignment assignment, std::shared_ptr<const net::TlsContext> tls);
  Result<void> follow_groups(gateway::Gateway& running, const std::vector<AssignedGroup>& before,
                             const Assignment& assignment);
  gateway::GroupMembership membership_of(std::size_t place, const Assignment& assignment);
  std::optional<std::string> id_of(std::size_t group);
  gateway::ProcessMessages process_messages();
  gateway::Gateway* started();  // null: not yet

  const net::HostPort listen_at_;
  const Peer node_;
  NodeDialer& dialer_;
  Registry& metrics_;
  const bool shares_metrics_;
  const Log log_;
  GatewayReport reported_;

  // Guards the next three members, which the gateway's threads read.
  std::shared_mutex told_mutex_;
  std::vector<std::optional<std::set<NodeId>>> members_;  // by group; none: everybody
  std::vector<AssignedGroup> groups_;
  std::set<Hash> held_elsewhere_;

  std::mutex start_mutex_;  // the gateway may have sessions before its start has returned
  std::unique_ptr<gateway::Gateway> gateway_;
};

}  // namespace hanse::site
