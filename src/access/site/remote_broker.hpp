// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// AMOP for the clients of an RPC service. It uses one node's router while that node is linked, so other organisations
// see one process with one set of topics, and private topics pass through no third router. Topics and key proofs are
// also kept here and replayed to each router that takes over. A proof is valid only for the node that it was made for,
// so its client must reconnect after a switch to another node.
#pragma once

#include "access/amop/subscriptions.hpp"
#include "access/site/messages.hpp"

namespace hanse::site {

// Shared by its service and its clients.
class RemoteBroker final : public amop::Broker, public std::enable_shared_from_this<RemoteBroker> {
 public:
  void node_up(std::size_t node, std::shared_ptr<port::Channel> channel, amop::Identity identity);
  void node_down(std::size_t node);
  void deliver(const Deliver& delivery, port::ReplyTo<Deliver> read);

  std::shared_ptr<Client> join(amop::Listener listener) override;
  bool subscribe(Client& client, std::vector<std::string> topics) override;
  void request(Client& client, amop::Message message, amop::Answered answered) override;
  void answer(Client& client, std::uint64_t number, amop::Answer answer) override;
  void broadcast(Client& client, amop::Message message) override;
  amop::Challenge challenge(const Client& client) const override;
  void prove(Client& client, amop::SignedTopic topic,
             std::move_only_function<void(Result<amop::Rights>)> done) override;
  void set_list(Client& client, amop::SignedList list, std::move_only_function<void(Result<void>)> done) override;

 private:
  struct Router {
    std::shared_ptr<port::Channel> channel;
    amop::Identity identity;
  };
  struct Session {
    amop::Listener listener;
    std::map<std::string, ProveKey> proofs;  // by topic; the router bounds how many it takes
  };

  void leave(std::uint64_t client);
  template <class Request>
  void call(const Request& request, port::ReplyTo<Request> reply);
  void notify(const auto& notice);
  // Under the lock.
  void choose_router();
  void restore(const auto& request, const Session& session);

  // Messages are sent under this lock, so that none overtakes a router change. It is recursive because a call that is
  // rejected immediately replies under it.
  mutable std::recursive_mutex mutex_;
  std::map<std::size_t, Router> linked_;  // Keyed by node index.
  Router router_;                         // The current router, or the last one if it has no channel.
  std::map<std::uint64_t, Session> sessions_;
  amop::Subscriptions subscriptions_;
  std::uint64_t last_client_ = 0;
};

}  // namespace hanse::site
