// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The peer's side of the shim protocol, on one stream to a chaincode that has registered. Any number of transactions
// run at once, each with one request at a time. Every invocation ends exactly once, whatever the chaincode does.
#pragma once
#include <boost/container_hash/hash.hpp>
#include <stop_token>
#include <unordered_map>

#include "fabric/chaincode/invocation.hpp"
#include "fabric/transport/transport.hpp"
#include "node/runtime/runtime.hpp"

namespace hanse::fabric {

struct SessionContext {
  net::IoLoop& loop;
  node::Runtime& runtime;
  node::Jobs& queries;
  std::stop_token stop;  // Cancels running queries.
  // Handles a call from one chaincode to another. The target is "name" or "name/channel".
  std::function<void(const Invocation& caller, const std::string& name, ChaincodeInput input, Completed)> invoke;
};

class Session : public std::enable_shared_from_this<Session> {
 public:
  Session(const SessionContext& context, GrpcStreamPtr stream, Log log);  // Confirms the registration to the chaincode.

  bool is_open() const { return stream_->is_open(); }
  bool is_idle() const { return running_.empty(); }
  void invoke(Invocation invocation, TimeMs deadline_ms, Completed completed);
  void on_message(ShimMessage message);
  std::size_t expire(TimeMs now_ms);  // Fails the invocations that are past their deadline, and returns their number.
  void end();                         // Closes the stream and fails all running invocations.

 private:
  struct Running {
    Running(Invocation of, TimeMs deadline_ms, Completed completed)
        : invocation(std::move(of)), deadline_ms(deadline_ms), completed(std::move(completed)) {}
    Invocation invocation;
    StateRequests requests{invocation};
    TimeMs deadline_ms;
    Completed completed;
    bool is_waiting = false;  // True while a request of the chaincode is pending.
  };
  using RunningPtr = std::shared_ptr<Running>;      // A pending request shares ownership.
  using Key = std::pair<std::string, std::string>;  // The channel id and the transaction id.

  void reply(const Key& key, ShimType request, Result<std::string> answer);
  std::move_only_function<void(Result<std::string>)> reply_later(const Key& key, const RunningPtr& running,
                                                                 ShimType request);
  void query(const Key& key, const RunningPtr& running, ShimType type, StateRequests::RichQueryStep step);
  void report_missing_index(const Scope& scope, const QueryResults& results);
  void call_other(const Key& key, const RunningPtr& running, std::string_view payload);

  const SessionContext& context_;
  const GrpcStreamPtr stream_;
  const Log log_;
  std::set<std::string> reported_indexes_;
  std::unordered_map<Key, RunningPtr, boost::hash<Key>> running_;
};

}  // namespace hanse::fabric
