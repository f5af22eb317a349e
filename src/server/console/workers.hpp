// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A thread pool for work that blocks on the node, the database or another process.
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace hanse::console {

class Workers {
 public:
  using Job = std::move_only_function<void()>;
  explicit Workers(std::size_t count, std::size_t jobs_max = 512);
  ~Workers();  // waits for the jobs that run, and drops the others

  // Queues the job. Returns false and leaves `job` untouched if too many jobs or bytes are queued.
  [[nodiscard]] bool post(Job& job, std::size_t bytes = 0);

 private:
  void work(const std::stop_token& stop);

  const std::size_t jobs_max_;
  std::mutex mutex_;
  std::condition_variable_any wakes_;
  std::deque<std::pair<Job, std::size_t>> jobs_;
  std::size_t bytes_ = 0;
  std::vector<std::jthread> threads_;
};

}  // namespace hanse::console
