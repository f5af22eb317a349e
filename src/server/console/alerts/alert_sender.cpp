// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/alerts/alert_sender.hpp"

#include <algorithm>
#include <future>
#include <thread>
#include <utility>

namespace hanse::console {
namespace {

// Robots of DingTalk and WeCom accept 20 messages per minute, and several nodes may share a robot.
TimeMs message_interval_ms(const Receiver& receiver) {
  return receiver.kind == "dingtalk" || receiver.kind == "wecom" ? 12'000 : 0;
}

}  // namespace

void AlertQueue::add(const Alert& change) {
  if (change.is_raised)
    std::erase_if(waiting_, [&](const Alert& earlier) { return earlier.finding.key == change.finding.key; });
  waiting_.push_back(change);
  std::ranges::stable_partition(waiting_, [](const Alert& alert) { return alert.finding.is_error; });
  if (waiting_.size() > kSizeMax) waiting_.pop_back();
}

void AlertQueue::start_sending(std::size_t count) {
  const auto end = waiting_.begin() + static_cast<std::ptrdiff_t>(count);
  in_flight_.assign(waiting_.begin(), end);
  waiting_.erase(waiting_.begin(), end);
}

void AlertQueue::mark_delivered(TimeMs next_send_ms) {
  in_flight_.clear();
  failures_ = 0;
  next_send_ms_ = next_send_ms;
}

void AlertQueue::mark_failed(TimeMs now_ms) {
  constexpr std::array<TimeMs, 3> kRetryAfterMs{3'000, 15'000, 30'000};
  const std::vector<Alert> newer = std::exchange(waiting_, std::exchange(in_flight_, {}));
  for (const Alert& change : newer) add(change);
  next_send_ms_ = now_ms + kRetryAfterMs[std::min(failures_, kRetryAfterMs.size() - 1)];
  ++failures_;
}

struct AlertSender::Channel {
  void send(const Receiver& receiver, const std::string& node_name, TimeMs wall_time_ms) {
    std::packaged_task<Result<void>(const std::stop_token&)> task(
        std::bind_front(notify, notification(receiver, node_name, queue.waiting(), wall_time_ms)));
    queue.start_sending(alerts_per_message(receiver, node_name, queue.waiting()));
    outcome = task.get_future();
    thread = std::jthread(std::move(task));
  }
  bool has_outcome() const {
    return outcome.valid() && outcome.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
  }

  AlertQueue queue;
  std::future<Result<void>> outcome;  // valid while a message is in flight
  std::jthread thread;
};

AlertSender::AlertSender(std::string node_name) : node_name_(std::move(node_name)) {}
AlertSender::~AlertSender() = default;

std::map<std::string, Result<void>> AlertSender::update(const Subscriptions& subscriptions,
                                                        std::span<const Alert> changes, TimeMs wall_time_ms) {
  const TimeMs now_ms = std::chrono::steady_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
  std::erase_if(channels_, [&](const auto& entry) { return !subscriptions.contains(entry.first); });
  std::map<std::string, Result<void>> outcomes;
  for (const auto& [name, subscription] : subscriptions) {
    auto& channel = channels_[name];
    if (!channel) channel = std::make_unique<Channel>();
    if (channel->has_outcome()) {
      outcomes[name] = channel->outcome.get();
      if (outcomes[name]) channel->queue.mark_delivered(now_ms + message_interval_ms(subscription.receiver));
      else channel->queue.mark_failed(now_ms);
    }
    for (const Alert& change : changes)
      if (change.finding.is_error || !subscription.errors_only) channel->queue.add(change);
    if (channel->queue.is_due(now_ms)) channel->send(subscription.receiver, node_name_, wall_time_ms);
  }
  return outcomes;
}

}  // namespace hanse::console
