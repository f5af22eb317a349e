// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Channel client's public AMOP topics, which it shares with the clients of the 3.x API. The private topics of 2.x are
// rejected: without their verification, anybody could subscribe to them.
#pragma once

#include "access/amop/broker.hpp"
#include "access/auth/client.hpp"
#include "access/rpc/fisco/wire_message.hpp"
#include "access/rpc/fisco2/frame.hpp"
#include "access/rpc/listener.hpp"

namespace hanse::rpc::fisco2 {

// Fails with not_supported, which names the replacement, for a topic of the private topic protocol.
Result<void> check_public_topic(std::string_view topic);

class Topics {
 public:
  Topics(amop::Broker& broker, const std::weak_ptr<const Listener>& owner, auth::ClientPtr caller);

  // Errors end the session.
  Result<void> subscribe(std::vector<std::string> topics);
  Result<void> publish(const Frame& frame, fisco::MessageReply reply);  // A request or a broadcast.
  void respond(const Frame& frame);

 private:
  const auth::ClientPtr caller_;
  amop::Broker& broker_;  // Outlives the server.
  const std::shared_ptr<amop::Broker::Client> client_;
};

}  // namespace hanse::rpc::fisco2
