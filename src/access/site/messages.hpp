// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The messages between a site's processes, other than the node and health interfaces (docs/internals/wire/site.md). A
// message's index in its list and its field tags are the wire format, so both are append-only.
#pragma once

#include "access/amop/broker.hpp"
#include "access/auth/policy/policy_files.hpp"
#include "access/gateway/gateway.hpp"
#include "access/port/balancer.hpp"
#include "access/rpc/version.hpp"
#include "net/http/http_server.hpp"

namespace hanse::site {

inline constexpr port::Delivery kOrdered{.is_ordered = true}, kMayDrop{.may_drop = true}, kOrderedMayDrop{true, true};

// ---- both sides of every link

inline constexpr std::uint16_t kLinkVersion = 1, kOldestLinkVersion = 1;

struct Hello {
  std::uint16_t version = kLinkVersion, oldest_version = kOldestLinkVersion;  // that the sender speaks
  std::string build = kVersion, chain_id;
  std::vector<port::GroupName> groups;                // of a node
  amop::Identity amop;                                // of a node
  bool follows_groups = true, handles_access = true;  // Only release 0.4.0 reads these.
  Bytes progress = {};                                // of a service: the last Progress that it received for this node
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(2, self.oldest_version), field(3, self.build), field(4, self.chain_id);
    field(5, self.groups), field(6, self.amop), field(7, self.follows_groups);
    field(8, self.handles_access);
    field(9, self.progress);
  }
};
struct Bye {
  std::string reason;
  static void fields(auto& self, auto&& field) { field(1, self.reason); }
};
// How far the primary of a failover pair has written. A service does not interpret it.
struct Progress {
  static constexpr port::Delivery kDelivery = kOrdered;
  Bytes report;
  static void fields(auto& self, auto&& field) { field(1, self.report); }
};
using LinkWire = port::Wire<port::PortId::link, std::tuple<Hello, Bye, Progress>>;

// ---- from an RPC service: its clients use the node's AMOP router. They are numbered by the service.

struct ClientMessage {
  static constexpr port::Delivery kDelivery = kOrderedMayDrop;
  std::uint64_t client = 0;
};
struct Subscribe : ClientMessage {
  using Reply = std::monostate;
  std::vector<std::string> topics;
  static void fields(auto& self, auto&& field) { field(1, self.client), field(2, self.topics); }
};
struct Publish : ClientMessage {
  using Reply = amop::Answer;
  amop::Message message;
  static void fields(auto& self, auto&& field) { field(1, self.client), field(2, self.message); }
};
struct Broadcast : ClientMessage {
  amop::Message message;
  static void fields(auto& self, auto&& field) { field(1, self.client), field(2, self.message); }
};
struct Respond : ClientMessage {
  std::uint64_t number = 0;
  amop::Answer answer;
  static void fields(auto& self, auto&& field) { field(1, self.client), field(2, self.number), field(3, self.answer); }
};
struct ProveKey : ClientMessage {
  using Reply = amop::Rights;
  amop::SessionNonce nonce;
  Bytes signed_topic;  // tars of amop::SignedTopic
  static void fields(auto& self, auto&& field) {
    field(1, self.client), field(2, self.nonce), field(3, self.signed_topic);
  }
};
struct SetList : ClientMessage {
  using Reply = std::monostate;
  Bytes signed_list;  // tars of amop::SignedList
  static void fields(auto& self, auto&& field) { field(1, self.client), field(2, self.signed_list); }
};
struct Leave {
  static constexpr port::Delivery kDelivery = kOrdered;
  std::uint64_t client = 0;
  static void fields(auto& self, auto&& field) { field(1, self.client); }
};
using AmopWire =
    port::Wire<port::PortId::amop, std::tuple<Subscribe, Publish, Broadcast, Respond, ProveKey, SetList, Leave>>;

// ---- to an RPC service

struct GroupStates {
  std::vector<port::GroupState> states;  // in the order of `groups`
  std::vector<port::GroupName> groups;   // those of the hello, then later ones
  static void fields(auto& self, auto&& field) { field(1, self.states), field(2, self.groups); }
};
struct ClientTls {
  static constexpr port::Delivery kDelivery = kOrdered;
  net::TlsFiles files;
  static void fields(auto& self, auto&& field) { field(1, self.files); }
};
struct Neighbours {
  static constexpr port::Delivery kDelivery = kOrdered;
  std::vector<gateway::Neighbour> processes;
  static void fields(auto& self, auto&& field) { field(1, self.processes); }
};
// The reply confirms that the client has read the message.
struct Deliver : ClientMessage {
  using Reply = std::monostate;
  std::optional<std::uint64_t> number;  // for Respond; none: a broadcast
  amop::Message message;
  static void fields(auto& self, auto&& field) { field(1, self.client), field(2, self.number), field(3, self.message); }
};
// Who may call the node. The service forwards nothing to the node before it has applied the first of these.
struct ClientAccess {
  static constexpr port::Delivery kDelivery = kOrdered;
  auth::PolicyFiles policy = {};
  net::TlsFiles web3_tls = {};  // Without a certificate path, the Web3 port has no TLS.
  std::optional<net::Plain> web3_plain = {};

  bool has_policy() const { return !policy.path.empty(); }
  bool has_web3_tls() const { return !web3_tls.certificate.path.empty(); }
  static void fields(auto& self, auto&& field) {
    field(1, self.policy);
    field(2, self.web3_tls);
    field(3, self.web3_plain);
  }
};
using ToRpcWire =
    port::Wire<port::PortId::to_rpc, std::tuple<GroupStates, ClientTls, Neighbours, Deliver, ClientAccess>>;

// ---- from a gateway. A group is identified by its index in the node's hello; later groups are appended.

struct ProveSession {
  using Reply = Bytes;  // the hello for the peer
  gateway::SessionView session;
  static void fields(auto& self, auto&& field) { field(1, self.session); }
};
struct Received {
  static constexpr port::Delivery kDelivery = kMayDrop;
  std::uint16_t group = 0;
  NodeId from;
  Bytes message;
  static void fields(auto& self, auto&& field) { field(1, self.group), field(2, self.from), field(3, self.message); }
};
struct PeerChanged {
  std::uint16_t group = 0;
  NodeId peer;
  bool is_connected = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.group), field(2, self.peer), field(3, self.is_connected);
  }
};
struct ProcessChanged {
  Hash process;
  bool is_connected = false;
  static void fields(auto& self, auto&& field) { field(1, self.process), field(2, self.is_connected); }
};
// A message from `process` or, in the other direction, to it.
struct ProcessMessage {
  static constexpr port::Delivery kDelivery = kOrderedMayDrop;
  Hash process;
  BytesView message;
  static void fields(auto& self, auto&& field) { field(1, self.process), field(2, self.message); }
};
struct GroupOutlook {  // gateway::Outlook
  std::vector<std::pair<NodeId, std::string>> names, two_processes;
  bool rejects_peers = false;
  bool operator==(const GroupOutlook&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, tars::required(self.names)), field(2, tars::required(self.two_processes));
    field(3, self.rejects_peers);
  }
};
// The first report signals that the gateway is listening.
struct GatewayReport {
  static constexpr port::Delivery kDelivery = kOrdered;
  std::vector<gateway::Neighbour> neighbours;
  std::vector<GroupOutlook> groups;
  bool operator==(const GatewayReport&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.neighbours), field(2, self.groups); }
};
using FromGatewayWire =
    port::Wire<port::PortId::from_gateway,
               std::tuple<ProveSession, Received, PeerChanged, ProcessChanged, ProcessMessage, GatewayReport>>;

// ---- to a gateway

struct AssignedGroup {
  port::GroupName name;
  bool is_stopped = false;
  static void fields(auto& self, auto&& field) { field(1, self.name), field(2, self.is_stopped); }
};
// The node's [p2p] settings. A later assignment updates the lists, TLS and the groups.
struct Assignment {
  static constexpr port::Delivery kDelivery = kOrdered;
  gateway::Instance instance;
  std::vector<NodeId> node_ids;  // by group
  std::vector<std::string> peers, allow, deny;
  net::TlsFiles tls;
  std::uint64_t frame_bytes_max = 0, queue_bytes_max = 0, peer_bytes_per_second_max = 0;
  std::vector<AssignedGroup> groups;
  static void fields(auto& self, auto&& field) {
    field(1, self.instance), field(2, self.node_ids), field(3, self.peers), field(4, self.allow);
    field(5, self.deny), field(6, self.tls), field(7, self.frame_bytes_max), field(8, self.queue_bytes_max);
    field(9, self.peer_bytes_per_second_max), field(10, self.groups);
  }
};
struct Members {
  static constexpr port::Delivery kDelivery = kOrdered;
  std::uint16_t group = 0;
  std::optional<std::vector<NodeId>> nodes;  // none: everybody
  static void fields(auto& self, auto&& field) { field(1, self.group), field(2, self.nodes); }
};
struct HeldElsewhere {  // the processes that this gateway is not to dial
  static constexpr port::Delivery kDelivery = kOrdered;
  std::vector<Hash> processes;
  static void fields(auto& self, auto&& field) { field(1, self.processes); }
};
struct Release {
  static constexpr port::Delivery kDelivery = kOrdered;
  Hash process;
  static void fields(auto& self, auto&& field) { field(1, self.process); }
};
struct Send {
  static constexpr port::Delivery kDelivery = kMayDrop;
  std::uint16_t group = 0;
  std::vector<NodeId> to;
  BytesView message;
  static void fields(auto& self, auto&& field) { field(1, self.group), field(2, self.to), field(3, self.message); }
};
using ToGatewayWire =
    port::Wire<port::PortId::to_gateway, std::tuple<Assignment, Members, HeldElsewhere, Release, Send, ProcessMessage>>;

}  // namespace hanse::site
