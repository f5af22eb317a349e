// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/workers.hpp"

#include <pthread.h>

namespace hanse::console {

Workers::Workers(std::size_t count, std::size_t jobs_max) : jobs_max_(jobs_max) {
  threads_.reserve(count);
  for (std::size_t i = 0; i < count; ++i) threads_.emplace_back([this](const std::stop_token& stop) { work(stop); });
}

Workers::~Workers() {
  for (std::jthread& thread : threads_) thread.request_stop();
}

bool Workers::post(Job& job, std::size_t bytes) {
  constexpr std::size_t kBytesMax = 32u << 20;
  const std::lock_guard lock(mutex_);
  if (jobs_.size() == jobs_max_ || bytes_ + bytes > kBytesMax) return false;
  bytes_ += bytes;
  jobs_.emplace_back(std::move(job), bytes);
  wakes_.notify_one();
  return true;
}

void Workers::work(const std::stop_token& stop) {
  ::pthread_setname_np(::pthread_self(), "hanse-console");
  for (;;) {
    std::unique_lock lock(mutex_);
    if (!wakes_.wait(lock, stop, [this] { return !jobs_.empty(); }) || stop.stop_requested()) return;
    auto [job, bytes] = std::move(jobs_.front());
    jobs_.pop_front();
    bytes_ -= bytes;
    lock.unlock();
    job();
  }
}

}  // namespace hanse::console
