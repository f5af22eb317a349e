// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's side of its gateway services. They all present the node's certificate and instance, so a peer sees one
// process with several addresses and keeps one session with it. The hub signs their hellos and routes each message to
// the gateway with the session. It tells each gateway which peers the others serve, so that they dial a failed
// gateway's peers immediately. When a gateway joins, peers are handed over until the load is balanced.
//
// It has no socket and no clock. All endpoints are called on one thread; the functions of PeerNetwork on any.
#pragma once

#include <deque>
#include <set>

#include "access/site/endpoint.hpp"
#include "access/site/messages.hpp"
#include "access/site/resend_buffer.hpp"
#include "access/site/routes.hpp"

namespace hanse::site {

struct RelayedGroup : gateway::GroupMembership {
  // Lists the nodes for which is_member is true, or returns nothing if it is true for all.
  std::function<std::optional<std::vector<NodeId>>()> members;
  bool is_stopped = false;
};

class GatewayHub final : public gateway::PeerNetwork {
 public:
  // `tls` is loaded from the files in `config`. It is null in the simulator.
  GatewayHub(gateway::GatewayConfig config, std::shared_ptr<const net::TlsContext> tls, gateway::NodeIdentity node,
             std::vector<RelayedGroup> groups, gateway::ProcessMessages processes);

  // Adds a gateway. The hub must outlive the endpoint.
  std::unique_ptr<Endpoint> join(std::shared_ptr<port::Channel> channel);
  std::size_t gateway_count() const;  // Counts the gateways that are listening.

  // Call these on the endpoints' thread. A stopped group keeps its index and callbacks.
  void add_group(RelayedGroup group);
  void start_group(const std::string& group_id, const NodeId& node_id);
  void stop_group(const std::string& group_id);

  void multicast(const std::string& group_id, std::span<const NodeId> to, port::SharedBytes message) override;
  void broadcast(const std::string& group_id, port::SharedBytes message) override;
  void send_to_process(const Hash& process, port::SharedBytes message) override;
  Result<void> set_lists(const std::vector<std::string>& allow, const std::vector<std::string>& deny) override;
  Result<void> set_peers(const std::vector<std::string>& addresses) override;
  Result<void> reload_certificates() override;
  std::vector<gateway::Neighbour> neighbours() const override;
  gateway::Outlook outlook(const std::string& group_id) const override;

 private:
  class GatewayEnd;
  struct Gateway {
    std::shared_ptr<port::Channel> channel;
    std::optional<GatewayReport> report;
    std::vector<Hash> held_elsewhere;  // as it was told
    TimeMs heard_ms = 0;
  };
  struct Handover {
    Hash process;
    GatewayId to = 0;
  };

  // On the endpoints' thread.
  void leave(GatewayId id);
  void set_peer(GatewayId id, std::size_t group, const NodeId& peer, bool is_connected);
  void set_process(GatewayId id, const Hash& process, bool is_connected);
  void tick();
  void tell_members();
  void tell_held_elsewhere();
  void hand_over_one();
  void drop_old_messages();
  void unpark(const Hash& process, port::Channel* to);  // Requires the lock. Drops the messages if `to` is null.

  std::size_t index_of(const std::string& group_id) const;
  void assign(port::Channel& channel) const;  // under the lock

  const gateway::NodeIdentity node_;
  const gateway::ProcessMessages processes_;

  // Of the endpoints' thread.
  GatewayId last_id_ = 0;
  TimeMs now_ms_ = 0, next_handover_ms_ = 0;
  std::vector<Members> members_;           // as the gateways were told
  std::map<Hash, TimeMs> announce_at_ms_;  // processes whose route changed, and when AMOP hears how it ended
  std::optional<Handover> handover_;
  std::set<Hash> handed_over_;  // since a gateway joined: a peer that only one gateway can reach is not moved for ever

  // The endpoints' thread, which alone changes groups, gateways and routes, reads them without the lock.
  mutable std::mutex mutex_;
  gateway::GatewayConfig config_;
  std::shared_ptr<const net::TlsContext> tls_;  // second owner: whoever read it
  std::deque<RelayedGroup> groups_;
  std::map<GatewayId, Gateway> gateways_;
  std::vector<Routes<NodeId>> peer_routes_;  // by group
  std::vector<ResendBuffer> resend_;         // by group; always under the lock
  Routes<Hash> process_routes_;
  std::map<Hash, std::vector<port::SharedBytes>> parked_;  // AMOP for processes that another gateway is taking over
  std::size_t parked_bytes_ = 0;
};

}  // namespace hanse::site
