// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/runtime/client_jobs.hpp"

#include <pthread.h>

#include "node/runtime/thread_priority.hpp"

namespace hanse::node {
namespace {

void enqueue(auto& waiting, auto job) {
  const Requester* const requester = job.requester.get();
  waiting.lane(requester != nullptr ? requester->client() : "").lane(requester).items.push_back(std::move(job));
}

void run_or_drop(auto job) {
  if (std::chrono::steady_clock::now() > job.deadline) {  // The connection's other queries may still be in time.
    job.requester = std::make_shared<Requester>("");
    job.requester->leave();
  }
  const RequesterScope scope(std::move(job.requester));
  if (!RequesterScope::has_left()) job.run();
  job.run = nullptr;  // Its unused replies see the scope.
}

}  // namespace

ClientJobs::ClientJobs(std::size_t thread_count, std::chrono::milliseconds wait_max) : wait_max_(wait_max) {
  for (std::size_t i = 0; i < thread_count; ++i) threads_.emplace_back([this] { run(); });
}

ClientJobs::~ClientJobs() {
  wait();
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_all();
  for (std::thread& thread : threads_) thread.join();
}

void ClientJobs::post(std::move_only_function<void()> job) { push({std::move(job), nullptr}); }

void ClientJobs::post_query(std::move_only_function<void()> job) {
  push({std::move(job), RequesterScope::current(), std::chrono::steady_clock::now() + wait_max_});
}

void ClientJobs::post_in_turn(std::string client, std::move_only_function<void()> job) {
  push({std::move(job), std::make_shared<Requester>(std::move(client))});
}

void ClientJobs::push(Job job) {
  {
    const std::lock_guard lock(mutex_);
    enqueue(waiting_, std::move(job));
  }
  changed_.notify_one();
}

void ClientJobs::wait() {
  std::vector<Job> dropped;  // their replies may be heard elsewhere: not under the lock
  std::unique_lock lock(mutex_);
  while (!waiting_.empty()) dropped.push_back(waiting_.pop());
  lock.unlock();
  dropped.clear();
  lock.lock();
  changed_.wait(lock, [this] { return running_ == 0 && waiting_.empty(); });
}

void ClientJobs::run() {
  pthread_setname_np(pthread_self(), "client jobs");
  lower_thread_priority(Niceness::client_jobs);
  std::unique_lock lock(mutex_);
  for (;;) {
    changed_.wait(lock, [this] { return stopping_ || !waiting_.empty(); });
    if (waiting_.empty()) return;
    std::vector<Job> jobs;
    jobs.push_back(waiting_.pop());
    // Abandoned queries count towards their port's limit, so all of them go at once.
    if (const auto is_abandoned = [](const Job& job) { return job.requester && job.requester->has_left(); };
        is_abandoned(jobs.front())) {
      for (auto rest = std::exchange(waiting_, {}); !rest.empty();) {
        Job job = rest.pop();
        if (is_abandoned(job)) jobs.push_back(std::move(job));
        else enqueue(waiting_, std::move(job));
      }
    }
    ++running_;
    lock.unlock();
    for (Job& job : jobs) run_or_drop(std::move(job));
    lock.lock();
    --running_;
    changed_.notify_all();
  }
}

}  // namespace hanse::node
