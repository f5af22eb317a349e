// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Holds back the receipts of a Go SDK client. That SDK deadlocks if its reader finds a receipt before the sending
// goroutine has finished with the response. A fixed delay is not enough, because a busy client reads both frames late.
// So each response is followed by a probe, an AMOP request without a topic, which the SDK acknowledges by itself. The
// receipt leaves shortly after the acknowledgement, or after a timeout.
//
// The methods are called for one frame at a time. The returned replies may be called from any thread.
#pragma once

#include <chrono>
#include <map>
#include <memory>

#include "access/rpc/fisco/wire_message.hpp"
#include "access/rpc/listener.hpp"

namespace hanse::rpc::fisco2 {

// Runs a task later on another thread, or drops it if the server has stopped.
using Timer = std::function<void(std::move_only_function<void()> task, std::chrono::milliseconds delay)>;

class GoReceipts {
 public:
  explicit GoReceipts(Timer timer) : timer_(std::move(timer)) {}

  // Sends a probe to the client, and returns a reply that holds its frame back. Call it after sending the response.
  fisco::MessageReply hold(fisco::MessageReply reply, const Listener& client);
  // Handles the ID of an AMOP response. IDs that belong to no probe are ignored.
  void acknowledge(std::string_view id);

 private:
  class Gate;

  const Timer timer_;
  std::map<std::string, std::weak_ptr<Gate>, std::less<>> gates_;  // By the probe's ID, and so oldest first.
  std::uint64_t probe_count_ = 0;
};

}  // namespace hanse::rpc::fisco2
