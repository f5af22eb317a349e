// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node in Pro mode, behind one RPC service and two gateways on unreliable links. The hubs, channels and the RPC
// service's balancer are real; the gateways' sessions are simulated.
//
// It checks that each call gets exactly one timely response, that a peer's connect and disconnect events alternate, and
// that a subscriber receives every block once and in order despite link and node failures.
#pragma once

#include "access/site/gateway_hub.hpp"
#include "access/site/rpc_hub.hpp"
#include "sim/whole/site_link.hpp"
#include "sim/whole/vote_watch.hpp"

namespace hanse::whole {

class Node;
class World;

class Site {
 public:
  Site(World& world, Node& node);

  void node_starts();  // before its host sends
  void node_loses_power();
  void node_ends();  // before its host goes
  void break_link();
  void switch_off();

  // Between the node and the other organisations.
  void send(NodeNumber to, const port::SharedBytes& message);
  void receive(NodeNumber from, const Bytes& message);
  void set_reachable(NodeNumber peer, bool is_reachable);

  template <class Request>
  void ask(Request request, port::ReplyTo<Request> reply) {
    ports_.node->send(std::move(request), [this, call = begin_call(),
                                           reply = std::move(reply)](Result<typename Request::Reply> result) mutable {
      end_call(call);
      reply(std::move(result));
    });
  }
  BlockNumber followed_to() const { return followed_to_; }  // by the subscriber

 private:
  class RpcService;
  class GatewayService;
  static constexpr std::size_t kRpc = 0, kServiceCount = 3;

  void dial(std::size_t service);
  void dial_later(std::size_t service);
  TimeUs time_to_notice();
  site::RelayedGroup relayed_group();
  void follow();
  void tick();
  std::uint64_t begin_call();
  void end_call(std::uint64_t call);

  World& world_;
  Node& node_;
  const port::GroupName group_;
  port::Balancer balancer_;
  const port::GroupPorts ports_, feed_;
  std::optional<site::RpcHub> rpc_hub_;  // of the node's last life
  std::optional<site::GatewayHub> gateway_hub_;
  std::vector<std::shared_ptr<SiteLink>> links_;  // with an end that is open
  std::array<GatewayService*, kServiceCount> gateways_{};
  std::set<NodeNumber> reachable_;
  std::set<NodeId> connected_;             // as the group was told
  std::map<std::uint64_t, TimeUs> calls_;  // without an answer, and since when
  std::uint64_t last_call_ = 0;
  BlockNumber followed_to_ = 0;
  bool is_off_ = false;
};

}  // namespace hanse::whole
