// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Threads that run jobs and help with parallel loops. An idle worker sleeps and never spins: a node's work comes in
// short bursts, and spinning after each would cost about as much as the burst. Workers start when first needed. All
// functions may be called from any thread, including the workers.
#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace hanse::node {

class WorkerPool {
 public:
  using Job = std::move_only_function<void()>;
  using Each = std::function<void(std::size_t)>;

  // `concurrency` is the number of threads that share a loop, including its caller. Each new worker calls `on_start`.
  WorkerPool(std::size_t concurrency, std::function<void()> on_start);
  ~WorkerPool();  // Runs the queued jobs first.

  std::size_t concurrency() const { return concurrency_; }
  // Queues a job. The caller bounds the number of its jobs.
  void post(Job job);
  // Calls each(i) for 0 <= i < count, and returns when all calls have ended. The caller takes part and runs nothing
  // else, so the loop ends even if every worker is busy.
  void for_each(std::size_t count, const Each& each);

 private:
  struct Loop {
    const std::size_t count;
    const Each& each;
    std::atomic<std::size_t> next = 0;
    std::size_t helpers = 0;  // Guarded by mutex_.
    std::condition_variable helpers_left;

    std::size_t unclaimed() const { return count - std::min(count, next.load()); }
    void run() noexcept;
  };
  using Lock = std::unique_lock<std::mutex>;

  void work();
  void help(Loop& loop, Lock& lock);
  void unlock_and_wake(Lock& lock, std::size_t count);

  const std::size_t concurrency_;
  const std::function<void()> on_start_;
  std::mutex mutex_;  // Guards the members below.
  std::condition_variable has_work_;
  std::deque<Job> jobs_;
  std::vector<Loop*> loops_;
  std::vector<std::thread> workers_;
  bool stopping_ = false;
};

}  // namespace hanse::node
