// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console's AMOP client, shared by all users. It stays subscribed to a topic while a user polls it. Thread-safe.
#pragma once

#include <deque>
#include <mutex>

#include "access/amop/broker.hpp"
#include "server/console/json.hpp"

namespace hanse::console {

class AmopTester {
 public:
  explicit AmopTester(amop::Broker& broker) : broker_(broker) {}

  // Subscribes if necessary, and returns the topic's latest messages. Errors: rate_limited (too many topics or
  // listeners).
  Result<Json> listen(const std::string& topic, std::int64_t listener);
  // Returns the topic's latest messages, and unsubscribes unless the topic has another listener.
  Json stop(const std::string& topic, std::int64_t listener);
  // Publishes the message and, unless it is a broadcast, waits for the reply. Errors: unreachable, with AMOP's text.
  Result<Json> publish(amop::Message message, bool to_all);
  void forget_old_topics();  // Call it periodically.

 private:
  struct Topic {
    std::map<std::int64_t, std::chrono::steady_clock::time_point> listeners;  // when each last polled
    std::deque<Json> messages;
    std::weak_ptr<amop::Broker::Client> client;
  };
  // Shared with the broker's listener, which may be called for a moment after the tester is gone.
  struct Inbox {
    std::mutex mutex;
    std::map<std::string, Topic> topics;

    // Returns the topic's client, or null if nobody listens any longer.
    std::shared_ptr<amop::Broker::Client> add(const amop::Message& message);
  };
  std::shared_ptr<amop::Broker::Client> join();
  void drop_unused_topics();

  amop::Broker& broker_;
  const std::shared_ptr<Inbox> inbox_ = std::make_shared<Inbox>();
  std::mutex mutex_;  // Guards clients_, and serialises changes to the set of topics.
  // One for each topic, because the broker keeps a topic for some seconds after a remaining client has dropped it.
  std::map<std::string, std::shared_ptr<amop::Broker::Client>> clients_;
};

}  // namespace hanse::console
