// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Jobs of clients: calls, estimates, log queries, whole blocks. A call may burn all the gas of a transaction for
// seconds, and anybody may send thousands; so they have a few threads of their own, of low priority, and never stand in
// the arena's queue before what a group needs to go on. How many may wait is bounded where they come in
// (access/rpc/method_table.hpp).
//
// Clients are served in turn, and so are the connections of one client. Jobs without a requester share one turn. A
// query is dropped if its requester has left or it has waited too long.
#pragma once

#include <condition_variable>
#include <mutex>
#include <thread>
#include <vector>

#include "base/requester.hpp"
#include "node/runtime/round_robin.hpp"
#include "node/runtime/runtime.hpp"

namespace hanse::node {

class ClientJobs final : public Jobs {
 public:
  // The default is the time after which an RPC service gives up on its node.
  explicit ClientJobs(std::size_t thread_count, std::chrono::milliseconds wait_max = std::chrono::seconds(120));
  ~ClientJobs() override;

  void post(std::move_only_function<void()> job) override;
  void post_query(std::move_only_function<void()> job) override;
  void post_in_turn(std::string client, std::move_only_function<void()> job) override;
  void wait() override;  // drops the jobs that have not begun, whose replies then say that the node stops

 private:
  struct Job {
    std::move_only_function<void()> run;
    RequesterPtr requester;
    std::chrono::steady_clock::time_point deadline = std::chrono::steady_clock::time_point::max();
  };
  void push(Job job);
  void run();

  const std::chrono::milliseconds wait_max_;
  std::mutex mutex_;
  std::condition_variable changed_;
  RoundRobin<std::string, RoundRobin<const Requester*, FifoLane<Job>>> waiting_;
  std::size_t running_ = 0;
  bool stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace hanse::node
