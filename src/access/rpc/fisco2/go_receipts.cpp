// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/go_receipts.hpp"

#include <mutex>
#include <optional>

#include "access/rpc/fisco2/frame.hpp"

namespace hanse::rpc::fisco2 {
namespace {

constexpr std::chrono::milliseconds kDelay{50};  // After the acknowledgement, for the sending goroutine to run.
constexpr std::chrono::milliseconds kTimeout{2'000};

}  // namespace

// Sends the frame once it has been both opened and given the frame. Its owners are the reply and the timers.
class GoReceipts::Gate {
 public:
  explicit Gate(fisco::MessageReply reply) : reply_(std::move(reply)) {}

  void open() {
    std::unique_lock lock(mutex_);
    is_open_ = true;
    send_if_ready(std::move(lock));
  }

  void put(std::string frame) {
    std::unique_lock lock(mutex_);
    frame_ = std::move(frame);
    send_if_ready(std::move(lock));
  }

 private:
  void send_if_ready(std::unique_lock<std::mutex> lock) {
    if (!is_open_ || !frame_) return;
    std::string frame = std::move(*frame_);
    frame_.reset();
    fisco::MessageReply reply = std::move(reply_);
    lock.unlock();
    reply(std::move(frame));
  }

  std::mutex mutex_;
  fisco::MessageReply reply_;
  std::optional<std::string> frame_;
  bool is_open_ = false;
};

fisco::MessageReply GoReceipts::hold(fisco::MessageReply reply, const Listener& client) {
  while (!gates_.empty() && gates_.begin()->second.expired()) gates_.erase(gates_.begin());
  const auto gate = std::make_shared<Gate>(std::move(reply));
  const std::string id = fmt::format("e{:031x}", ++probe_count_);  // Too large to be the number of a real request.
  gates_.emplace(id, gate);
  timer_([gate] { gate->open(); }, kTimeout);
  client.tell(encode(Frame{FrameType::amop_request, id, 0, encode(TopicBody{})}), {});
  return [gate](std::string frame) { gate->put(std::move(frame)); };
}

void GoReceipts::acknowledge(std::string_view id) {
  const auto found = gates_.find(id);
  if (found == gates_.end()) return;
  if (const auto gate = found->second.lock()) timer_([gate] { gate->open(); }, kDelay);
  gates_.erase(found);
}

}  // namespace hanse::rpc::fisco2
