// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a client's query on the first free thread, either on an executor or among the node's client jobs.
#pragma once

#include "node/executors/remote_queries.hpp"
#include "node/queries/state_point.hpp"

namespace hanse::node {

struct PointedQuery {
  std::unique_ptr<StatePoint> point;  // where it runs
  executors::Query query;
};
using FindQuery = std::move_only_function<Result<PointedQuery>()>;

// `answer_of`(point, result) makes the reply.
template <class Value, class AnswerOf>
void run_anywhere(executors::RemoteQueries& remote, FindQuery find, port::OneReply<Value> reply, AnswerOf answer_of) {
  remote.run([find = std::move(find), reply = std::move(reply), requester = RequesterScope::current(),
              answer_of]() mutable -> std::optional<executors::PreparedQuery> {
    const RequesterScope scope(requester);
    if (RequesterScope::has_left()) {
      reply(std::unexpected(port::abandoned_error()));
      return std::nullopt;
    }
    auto found = find();
    if (!found) {
      reply(pass(found));
      return std::nullopt;
    }
    const StatePoint& point = *found->point;
    auto finish = [point = std::move(found->point), reply = std::move(reply),
                   answer_of](Result<executors::QueryResult> result) mutable {
      result = point->unless_unread(std::move(result));
      reply(result ? Result<Value>(answer_of(*point, std::move(*result))) : pass(result));
    };
    return executors::PreparedQuery{std::move(found->query),
                                    {point.state_header(), point.state_number()},
                                    &point.context(),
                                    &point.state(),
                                    std::move(finish)};
  });
}

inline std::string json_of(const StatePoint&, executors::QueryResult trace) { return std::move(trace.text); }

}  // namespace hanse::node
