// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Routes an RPC service's calls to the nodes of each group, and fails over when a node is lost.
//
// All calls of a group go to one node, so that a client reads what it wrote. Another node takes over when that one is
// gone, halted or catching up, but only once it has the highest block that this service has shown; calls wait for that
// for up to a second. A call whose node is lost is repeated at each other node at most once. That is safe for every
// request of the node port: all but one only read, and a transaction runs once however often it is submitted.
//
// If no node is available, a client's call fails immediately. Subscription calls wait for a node instead, so that their
// sessions survive and miss no block. Routing depends on no socket or clock. The class is thread-safe.
#pragma once

#include <bitset>

#include "access/port/call_log.hpp"
#include "access/port/remote.hpp"
#include "base/prng.hpp"

namespace hanse::port {

struct GroupName {
  std::string id;
  Suite suite = Suite::standard;
  bool operator==(const GroupName&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.id), field(2, self.suite); }
};

struct GroupState {
  BlockNumber number = 0;
  bool is_serving = false;  // neither halted nor catching up
  bool is_stopped = false;  // by its operator
  bool operator==(const GroupState&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.is_serving), field(3, self.is_stopped);
  }
};

class Balancer {
 public:
  static constexpr std::size_t kNodesMax = 64;
  enum class WithoutNode : std::uint8_t { fail, wait };

  // `nodes` are names for the log, and `seed` determines the call ids. `metrics` must outlive the balancer.
  Balancer(const std::vector<GroupName>& groups, const std::vector<std::string>& nodes, std::uint64_t seed,
           Registry& metrics, Log log);
  ~Balancer() { stop(); }

  // Returns the group's index, adding the group if it is unknown.
  std::size_t place_of(const GroupName& name);
  // Returns whether any node runs the group, or nothing if no connected node hosts it.
  std::optional<bool> is_running(std::size_t group);
  GroupPorts ports(std::size_t group, WithoutNode without_node);  // The result must not outlive the balancer.

  // Registers a node. It receives calls once set_states() has given the states of `hosted`, in the same order.
  void node_up(std::size_t node, std::shared_ptr<Channel> channel, std::vector<GroupName> hosted);
  void set_states(std::size_t node, std::vector<GroupState> states,
                  std::vector<GroupName> hosted = {});  // If empty, the groups are unchanged.
  void node_down(std::size_t node);                     // ends its channel
  void advance(TimeMs passed_ms);                       // Call this several times per second.
  void stop();                                          // Fails all pending and future calls.

 private:
  struct Node {
    std::string name;
    std::shared_ptr<Channel> channel;  // null: it is down
    std::vector<GroupName> hosted;
    std::vector<GroupState> states;
  };
  struct Group {
    GroupName name;
    std::optional<std::size_t> node;  // that was asked last
    BlockNumber shown = 0;
  };
  struct Call {
    EncodedCall encoded;
    RawReply reply;
    std::size_t group = 0;
    WithoutNode without_node = WithoutNode::fail;
    CallLog::Clock::time_point began;
    std::bitset<kNodesMax> lost_at;  // the nodes that had it and gave no answer
    BlockNumber not_before = 0;
    std::optional<TimeMs> behind_since_ms;
    RequesterPtr requester = without_node == WithoutNode::fail ? RequesterScope::current() : nullptr;
  };
  using CallPtr = std::unique_ptr<Call>;
  struct Target {
    std::size_t node = 0;
    std::uint16_t group = 0;  // The group's index at that node.
    GroupState state;
  };

  void dispatch(CallPtr call);
  void on_answer(CallPtr call, std::size_t node, Result<EncodedReply> result);
  void finish(Call& call, std::string_view node, Result<EncodedReply> result);
  void dispatch_held();

  // Under the lock.
  std::optional<Target> target_at(std::size_t node, const Group& group) const;
  std::optional<Target> choose(const Call& call) const;
  std::optional<Error> why_not_held(Call& call);

  CallLog log_;
  std::mutex mutex_;  // Guards the members below, except the node names.
  std::vector<Group> groups_;
  std::vector<Node> nodes_;
  std::vector<CallPtr> held_;
  Prng prng_;
  TimeMs now_ms_ = 0;
  bool is_stopped_ = false;
};

}  // namespace hanse::port
