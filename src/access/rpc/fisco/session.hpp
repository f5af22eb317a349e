// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A client that speaks the binary protocol: it shakes hands, hears of blocks, groups and events, asks what JSON-RPC
// has, and exchanges messages with other clients. Each type of message has its line in receive().
#pragma once

#include <memory>
#include <mutex>
#include <vector>

#include "access/auth/client.hpp"
#include "access/rpc/fisco/event_news.hpp"
#include "access/rpc/fisco/group_news.hpp"
#include "access/rpc/fisco/groups.hpp"
#include "access/rpc/fisco/mailbox.hpp"
#include "access/rpc/fisco/wire_message.hpp"
#include "access/rpc/jsonrpc.hpp"
#include "access/rpc/listener.hpp"
#include "access/rpc/method.hpp"

namespace hanse::rpc::fisco {

// The session's own messages, as the access policy names them.
inline constexpr Described kHandshake{"handshake",
                                      classes::kStatus,
                                      {},
                                      Type::any,
                                      "Opens a session, and reports new blocks of the role's groups",
                                      kNever,
                                      "0.1"};
inline constexpr Described kSubscribeEvents{
    "event_subscribe", classes::kOwnSubscribe, {}, Type::any, "Subscribes to contract events", kNever, "0.1"};
inline constexpr std::array kSessionMethods{kHandshake, kSubscribeEvents, kAmopSubscribe, kAmopPublish, kAmopPrivate};

// Tracks the groups served by the native API, and notifies clients of new ones. It is thread-safe.
class GroupDirectory {
 public:
  using Snapshot = std::shared_ptr<const Groups>;  // shared with the requests that began under it

  GroupDirectory(std::uint32_t receipt_timeout_ms, Neighbours neighbours, bool is_wasm_port);

  void add(GroupEndpoint endpoint);
  void remove(std::string_view group_id);
  Snapshot snapshot() const;
  // Returns the current groups and subscribes the listener to those later ones that `client` may see.
  Snapshot follow(std::weak_ptr<const Listener> listener, auth::ClientPtr client);
  // Closes the listener when the group is next added or removed. Call it before snapshot(), to miss no change.
  void close_on_change(std::string group_id, std::weak_ptr<const Listener> listener);

 private:
  void close_dependants(std::string_view group_id);

  struct Follower {
    std::weak_ptr<const Listener> listener;
    auth::ClientPtr client;
  };

  const std::uint32_t receipt_timeout_ms_;
  const bool is_wasm_port_;
  mutable std::mutex mutex_;
  Snapshot groups_;
  std::vector<Follower> followers_;
  std::vector<std::pair<std::string, std::weak_ptr<const Listener>>> dependants_;
};

// Checks a subscription against the access policy, and starts it. `text` is the request, for the audit log.
void subscribe_to_events(const Groups& groups, const auth::ClientPtr& client, EventNews::Client listener,
                         EventRequest request, std::string_view text, EventNews::Answer answer);

// What the sessions of a port share.
struct Served {
  JsonRpc jsonrpc;
  std::shared_ptr<GroupDirectory> groups;  // second owner: the server
  amop::Broker& amop;
  Log log;
};

class Session : public std::enable_shared_from_this<Session> {
 public:
  Session(std::shared_ptr<const Served> served, Listener listener, std::string peer, auth::ClientPtr client);

  void receive(std::string_view bytes, MessageReply reply);  // one after the other

 private:
  struct Greeting;
  void shake_hands(const WireMessage& message, MessageReply reply);
  void introduce_next(std::shared_ptr<Greeting> greeting);
  void greet(Greeting& greeting);
  void subscribe(const WireMessage& message, MessageReply reply);
  void unsubscribe(const WireMessage& message, MessageReply reply);
  std::shared_ptr<EventNews> events_of(std::string_view group_id) const;  // null: no such group
  void close_unless(const Result<void>& done);
  void close(const Error& why);

  const std::shared_ptr<const Served> served_;
  const std::shared_ptr<const Listener>
      listener_;  // other owners only while they use it: nobody is told after the session
  const auth::ClientPtr client_;
  Mailbox mailbox_;
  const std::string peer_;
  bool greeted_ = false;
};

}  // namespace hanse::rpc::fisco
