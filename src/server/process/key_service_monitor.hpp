// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An encrypted node needs its key service only to start, so an expired token would go unnoticed until the next restart.
// This monitor has the service unwrap the node's key every hour, and every minute after a failure, on its own thread.
// Any thread may call it. The destructor waits for a request in flight, which the service's timeout bounds.
#pragma once

#include <condition_variable>
#include <mutex>
#include <thread>

#include "protocol/ports/health_port.hpp"

namespace hanse::node {

class KeyServiceMonitor {
 public:
  explicit KeyServiceMonitor(std::string keys_file);

  void request_check();
  // Returns a warning if the latest check failed.
  std::vector<port::Problem> problems() const;

 private:
  void run(const std::stop_token& stop);

  const std::string keys_file_;
  mutable std::mutex mutex_;
  std::condition_variable_any requested_;
  bool is_requested_ = false;
  std::vector<port::Problem> problems_;
  std::jthread thread_;
};

}  // namespace hanse::node
