// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One queue for a group's calls, gas estimates and traces, served by both executors and the node's client threads. No
// node thread blocks on an executor, so concurrency is the sum of the threads on both sides. Thread-safe.
#pragma once

#include "node/executors/messages.hpp"

namespace hanse::node {
class Executors;
}

namespace hanse::node::executors {

// A query with all that it needs to run anywhere.
struct PreparedQuery {
  Query query;
  StateName state_name;
  const executor::BlockContext* context = nullptr;
  const state::StateReader* state = nullptr;
  // Receives the result, and owns the objects behind `context` and `state`.
  std::move_only_function<void(Result<QueryResult>)> finish;
};

class RemoteQueries {
 public:
  // Is called once, when a thread is free for the query. Returns nothing if it has already replied to the client.
  using Prepare = std::move_only_function<std::optional<PreparedQuery>()>;
  // Hands a job to the node's client threads, which may drop it. It is not called once the destructor has returned.
  using Post = std::function<void(std::move_only_function<void()>)>;

  RemoteQueries(Executors& executors, Post post);
  RemoteQueries(const RemoteQueries&) = delete;
  ~RemoteQueries();  // Drops the queries that are on executors. Queued queries still run on the client threads.

  bool has_executors() const;
  void run(Prepare prepare);

 private:
  class Queue;
  const std::shared_ptr<Queue> queue_;  // shared with the jobs on both sides
};

}  // namespace hanse::node::executors
