// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Channel client's AMOP topics. It shares the public ones with the clients of the 3.x API. The session calls the
// methods for one frame at a time, while the broker and the timer call back from any thread.
#pragma once

#include <mutex>

#include "access/amop/broker.hpp"
#include "access/auth/client.hpp"
#include "access/rpc/fisco2/go_receipts.hpp"
#include "access/rpc/fisco2/private_topics.hpp"

namespace hanse::rpc::fisco2 {

class Topics : public std::enable_shared_from_this<Topics> {
 public:
  static std::shared_ptr<Topics> create(amop::Broker& broker, Timer timer, std::weak_ptr<const Listener> owner,
                                        auth::ClientPtr caller);

  // Errors end the session.
  Result<void> subscribe(const std::vector<std::string>& topics);
  Result<void> publish(const Frame& frame, fisco::MessageReply reply);  // A request or a broadcast.
  Result<void> respond(const Frame& frame);
  void on_verdict(std::string_view json);

 private:
  Topics(amop::Broker& broker, Timer timer, std::weak_ptr<const Listener> owner, auth::ClientPtr caller);
  Result<void> update_broker();
  void deliver(std::optional<std::uint64_t> request, const amop::Message& message, amop::Read read);
  void tick(bool repeats = true);

  amop::Broker& broker_;  // Outlives the server.
  const Timer timer_;
  const std::weak_ptr<const Listener> owner_;
  const auth::ClientPtr caller_;
  std::shared_ptr<amop::Broker::Client> client_;
  std::vector<std::string> public_topics_;
  std::mutex mutex_;  // Guards what follows.
  PrivateTopics private_topics_;
  bool is_ticking_ = false;
};

}  // namespace hanse::rpc::fisco2
