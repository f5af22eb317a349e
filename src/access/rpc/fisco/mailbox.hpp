// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A client's place in AMOP: what it says to other clients by topic, and what comes for it. It leaves when this goes.
#pragma once

#include <memory>

#include "access/amop/broker.hpp"
#include "access/auth/client.hpp"
#include "access/rpc/fisco/wire_message.hpp"
#include "access/rpc/listener.hpp"
#include "access/rpc/method.hpp"

namespace hanse::rpc::fisco {

// AMOP's messages, as the access policy names them.
inline constexpr Described kAmopSubscribe{"amop_subscribe",
                                          classes::kOwnMessaging,
                                          {},
                                          Type::any,
                                          "Subscribes to AMOP topics; denied topics are skipped",
                                          kNever,
                                          "0.1"};
inline constexpr Described kAmopPublish{"amop_publish",
                                        classes::kOwnMessaging,
                                        {},
                                        Type::any,
                                        "Sends an AMOP request or broadcast; a denied broadcast is dropped",
                                        kNever,
                                        "0.1"};
inline constexpr Described kAmopPrivate{"amop_private",
                                        classes::kOwnMessaging,
                                        {},
                                        Type::any,
                                        "Proves key ownership for a private topic, or sets its access list",
                                        kNever,
                                        "0.1"};

// Starts the topics that carry the private topics of FISCO BCOS 2.x (fisco2/private_topics.hpp).
inline constexpr std::string_view kReservedTopicPrefix = "#!$";

// Returns true, and records it, if `caller` may subscribe to the topic. Nobody may subscribe to a reserved one.
bool admit_subscription(const auth::ClientPtr& caller, std::string_view topic);
// Replaces the client's topics. Errors: rate_limited.
Result<void> subscribe(amop::Broker& amop, amop::Broker::Client& client, std::vector<std::string> topics);

class Mailbox {
 public:
  Mailbox(amop::Broker& amop, const std::weak_ptr<const Listener>& owner, auth::ClientPtr caller);

  // Errors end the session: there is no answer that could carry them.
  Result<void> subscribe(const WireMessage& message);
  Result<void> broadcast(const WireMessage& message);
  void request(const WireMessage& message, MessageReply reply);
  void answer(const WireMessage& message);  // to a request that came for it

  // Private topics: what the client's keys sign, a key for one topic, and the list of a topic that is the client's own.
  void challenge(const WireMessage& message, MessageReply reply);
  void show_key(const WireMessage& message, MessageReply reply);
  void set_list(const WireMessage& message, MessageReply reply);

 private:
  Result<void> check_publishing(const amop::Message& message) const;
  Result<void> check_private(std::string_view topic) const;

  const auth::ClientPtr caller_;
  amop::Broker& amop_;  // outlives the server
  const std::shared_ptr<amop::Broker::Client> client_;
};

}  // namespace hanse::rpc::fisco
