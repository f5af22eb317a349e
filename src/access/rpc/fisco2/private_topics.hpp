// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One session's side of the private AMOP topics of FISCO BCOS 2.x. A publisher's SDK knows the public keys that may
// subscribe, and tests a subscriber by having it sign a challenge.
//
// The broker carries everything on reserved topics, to which no client can subscribe by itself. A subscriber first
// proves its key to its own node, which subscribes it to topics named after that key and announces the key to
// publishers. A publisher's node has the SDK test each announced key, and sends only to the keys that pass. A client
// that has another subscriber sign for it therefore gains nothing. The operator of any node can still read the
// messages.
//
// It has no I/O, clock or lock.
#pragma once

#include <map>

#include "access/amop/message.hpp"
#include "access/rpc/fisco2/frame.hpp"

namespace hanse::rpc::fisco2 {

// Returns the name that the user gave to a private topic, or any other topic itself. The access policy applies to it.
std::string_view plain_topic(std::string_view topic);
bool is_challenge(std::string_view topic);
// Returns true if the response is signed by the key to which a publisher sent its challenge.
bool is_own_signature(const amop::Message& challenge, BytesView response);

class PrivateTopics {
 public:
  struct Output {
    std::vector<std::string> frames;  // For the client.
    std::vector<amop::Message> broadcasts;
  };

  // Replaces the client's topics, and ignores the public ones among them. `nonce` is fresh randomness in hex.
  void subscribe(const std::vector<std::string>& topics, const std::string& nonce);
  bool empty() const { return subscriptions_.empty() && publications_.empty(); }
  std::vector<std::string> broker_topics() const;
  Output tick();  // Once per second.

  // Returns true if the response proves a key, which changes broker_topics().
  bool on_response(std::string_view id, BytesView signature);
  void on_verdict(std::string_view json);
  // Returns the topic under which the client gets this message, or nothing if it must not get it.
  std::optional<std::string> on_message(const amop::Message& message);
  // Returns the broker's topics for a message from the client, the most recently announced key first.
  std::vector<std::string> routes_of(std::string_view topic) const;

 private:
  struct Subscription {
    std::string topic;  // The client's own topic for challenges.
    std::string challenge;
    std::string key = {};  // Empty until it is proven.
  };
  struct Subscriber {
    std::uint64_t announced_at = 0;
    bool is_accepted = false;
    bool needs_test = true;
  };
  using Subscribers = std::map<std::string, Subscriber, std::less<>>;  // By key.

  // Both are indexed by the plain topic.
  std::map<std::string, Subscription, std::less<>> subscriptions_;
  std::map<std::string, Subscribers, std::less<>> publications_;
  std::uint64_t ticks_ = 0;
};

}  // namespace hanse::rpc::fisco2
