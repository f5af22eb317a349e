// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/runtime/worker_pool.hpp"

#include <algorithm>

namespace hanse::node {
namespace {

// Each thread that joins a loop wakes this many more, so that the caller does not pay for waking them all.
constexpr std::size_t kWakeFanOut = 3;

}  // namespace

WorkerPool::WorkerPool(std::size_t concurrency, std::function<void()> on_start)
    : concurrency_(concurrency), on_start_(std::move(on_start)) {}

WorkerPool::~WorkerPool() {
  Lock lock(mutex_);
  stopping_ = true;
  lock.unlock();
  has_work_.notify_all();
  for (std::thread& worker : workers_) worker.join();
}

void WorkerPool::post(Job job) {
  Lock lock(mutex_);
  jobs_.push_back(std::move(job));
  unlock_and_wake(lock, 1);
}

void WorkerPool::Loop::run() noexcept {
  for (std::size_t i = next++; i < count; i = next++) each(i);
}

void WorkerPool::for_each(std::size_t count, const Each& each) {
  Loop loop{count, each};
  if (count < 2 || concurrency_ < 2) {
    loop.run();
    return;
  }
  Lock lock(mutex_);
  loops_.push_back(&loop);
  unlock_and_wake(lock, count - 1);
  loop.run();
  lock.lock();
  std::erase(loops_, &loop);
  loop.helpers_left.wait(lock, [&] { return loop.helpers == 0; });
}

void WorkerPool::unlock_and_wake(Lock& lock, std::size_t count) {
  const std::size_t worker_count = std::max<std::size_t>(concurrency_, 2) - 1;
  while (workers_.size() < worker_count) workers_.emplace_back([this] { work(); });
  lock.unlock();
  for (std::size_t i = 0; i < std::min(count, kWakeFanOut); ++i) has_work_.notify_one();
}

// Jobs go first, because a loop makes progress without workers.
void WorkerPool::work() {
  on_start_();
  Lock lock(mutex_);
  while (!stopping_ || !jobs_.empty()) {
    if (!jobs_.empty()) {
      Job job = std::move(jobs_.front());
      jobs_.pop_front();
      lock.unlock();
      job();
      job = nullptr;
      lock.lock();
    } else if (const auto loop = std::ranges::find_if(loops_, &Loop::unclaimed); loop != loops_.end()) {
      help(**loop, lock);
    } else {
      has_work_.wait(lock);
    }
  }
}

void WorkerPool::help(Loop& loop, Lock& lock) {
  ++loop.helpers;
  unlock_and_wake(lock, std::max<std::size_t>(loop.unclaimed(), 1) - 1);
  loop.run();
  lock.lock();
  if (--loop.helpers == 0) loop.helpers_left.notify_one();  // under the lock, because the caller then destroys the loop
}

}  // namespace hanse::node
