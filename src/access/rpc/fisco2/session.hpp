// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One connection of the Channel protocol, versions 1 to 3. It shares the groups, feeds and access checks of the 3.x
// API. receive() is called for one frame at a time; replies and pushes may leave from any thread.
#pragma once

#include <atomic>
#include <map>
#include <set>

#include "access/rpc/fisco/session.hpp"
#include "access/rpc/fisco2/go_receipts.hpp"
#include "access/rpc/fisco2/topics.hpp"

namespace hanse::rpc::fisco2 {

using fisco::MessageReply;
using GroupsDispatch = std::function<void(const fisco::Groups&, std::string_view method, Params&, Reply)>;

// What the sessions of a port share.
struct Service {
  std::shared_ptr<fisco::GroupDirectory> groups;  // Second owner: the 3.x API.
  GroupsDispatch dispatch;                        // Its sendRawTransaction returns the receipt.
  amop::Broker& broker;
  Timer timer;
  std::size_t request_bytes_max = 0;
  Log log;
};

struct Facade {
  JsonRpc http;
  std::shared_ptr<const Service> service;  // Second owners: the sessions.
};
// It is defined in facades.cpp, beside the other APIs.
Facade facade(const RpcConfig& config, const std::shared_ptr<fisco::GroupDirectory>& groups, amop::Broker& broker,
              Registry& metrics, Timer timer, Log log = {});

class Session {
 public:
  Session(std::shared_ptr<const Service> service, Listener listener, std::string peer, auth::ClientPtr client);

  // Closes the connection if the frame is invalid.
  void receive(std::string_view bytes, MessageReply reply);

 private:
  Result<void> handle(const Frame& frame, MessageReply reply);
  Result<void> shake_hands(const Frame& frame, MessageReply reply);
  void call(const Frame& frame, MessageReply reply);
  Result<void> set_topics(std::string_view json);
  void depend_on(const std::string& group_id);
  Result<void> change_subscription(const Frame& frame, MessageReply reply);
  MessageReply delayed(MessageReply reply) const;
  MessageReply repeated(MessageReply reply) const;

  const std::shared_ptr<const Service> service_;
  // Feeds hold the listeners weakly, so subscriptions end with them.
  const std::shared_ptr<const Listener> listener_, event_listener_;
  std::map<std::string, std::shared_ptr<const Listener>> block_listeners_;  // By group.
  const auth::ClientPtr client_;
  const std::string peer_;
  std::set<std::string> used_groups_;     // The session ends when one of them stops or starts.
  const std::shared_ptr<Topics> topics_;  // Its timer and the broker hold it weakly.
  // 1 until the response to a handshake has left. Second owners: that response, and the block listeners.
  const std::shared_ptr<std::atomic<std::int64_t>> version_ = std::make_shared<std::atomic<std::int64_t>>(1);
  GoReceipts go_receipts_;
  bool has_shaken_hands_ = false, is_java_ = false, is_go_ = false;
  bool has_failed_ = false;
  // The size of the repeated receipts that have not left yet. Second owners: those receipts.
  const std::shared_ptr<std::atomic<std::size_t>> repeated_bytes_ = std::make_shared<std::atomic<std::size_t>>();
};

}  // namespace hanse::rpc::fisco2
