// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console as a client of AMOP: one for all its users. It listens to a topic for as long as somebody asks for what
// has come. Any thread.
#pragma once

#include <deque>
#include <mutex>

#include "access/amop/broker.hpp"
#include "management/console/json.hpp"

namespace hanse::console {

class AmopTester {
 public:
  explicit AmopTester(amop::Broker& broker) : broker_(broker) {}

  // The last messages of the topic. Errors: rate_limited (too many topics).
  Result<Json> listen(const std::string& topic);
  // Waits for the answer, unless it goes to all. Errors: unreachable, with AMOP's text.
  Result<Json> publish(amop::Message message, bool to_all);
  void forget_old_topics();  // from time to time

 private:
  struct Topic {
    std::chrono::steady_clock::time_point asked_at;
    std::deque<Json> messages;
  };
  // Shared with the broker's listener, which may be called for a moment after the tester is gone.
  struct Inbox {
    std::mutex mutex;
    std::map<std::string, Topic> topics;
    std::weak_ptr<amop::Broker::Client> client;

    void add(const amop::Message& message);
  };
  bool subscribe();

  amop::Broker& broker_;
  const std::shared_ptr<Inbox> inbox_ = std::make_shared<Inbox>();
  std::mutex mutex_;  // of the next one, and for changing the topics
  std::shared_ptr<amop::Broker::Client> client_;
};

}  // namespace hanse::console
