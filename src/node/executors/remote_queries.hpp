// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The calls, estimates and traces of one group's clients, in one queue from which both executors and the node's own
// client threads take. No thread of the node waits for an executor, so as many queries run at once as there are threads
// on both sides. Any thread.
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
  // Takes the result, and owns what the two pointers point to.
  std::move_only_function<void(Result<QueryResult>)> finish;
};

class RemoteQueries {
 public:
  // Called once, when a thread is free for the query. None: it has answered the client by itself.
  using Prepare = std::move_only_function<std::optional<PreparedQuery>()>;
  // Hands a job to the node's client threads, which may drop it. It is not called once the destructor has returned.
  using Post = std::function<void(std::move_only_function<void()>)>;

  RemoteQueries(Executors& executors, Post post);
  RemoteQueries(const RemoteQueries&) = delete;
  ~RemoteQueries();  // drops the queries that executors have; those that wait still run on the client threads

  bool has_executors() const;
  void run(Prepare prepare);

 private:
  class Queue;
  const std::shared_ptr<Queue> queue_;  // shared with the jobs on both sides
};

}  // namespace hanse::node::executors
