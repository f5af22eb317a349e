// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The methods of one façade, found by name, counted and timed. Those that may run long are bounded in number and bytes: what
// waits for the node's workers holds memory, and clients can ask faster than any node answers.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <span>
#include <unordered_map>

#include "access/rpc/jsonrpc.hpp"
#include "access/rpc/method.hpp"
#include "base/metrics.hpp"
#include "base/requester.hpp"

namespace hanse::rpc {

// At once, of a façade: two of the largest batches.
inline constexpr int kLongRequestsMax = 2'000;
inline constexpr std::size_t kLongRequestBytesMax = 256u << 20;

template <class Context>
class MethodTable {
 public:
  // `metrics` outlives every reply. `strict`: more parameters than a method has are refused; else its handler decides.
  MethodTable(std::span<const Method<Context>> methods, const std::string& facade, Registry& metrics,
              bool strict = false)
      : strict_(strict),
        seconds_(metrics.histogram("hanse_rpc_request_seconds", "JSON-RPC latency, from parsed request to response.",
                                   kSecondsBounds, {{"facade", facade}})),
        unknown_(counter(metrics, facade, "unknown", "error")) {
    for (const auto& method : methods) {
      rows_.emplace(method.name, Row{described(method), method.handle, &counter(metrics, facade, method.name, "ok"),
                                     &counter(metrics, facade, method.name, "error")});
    }
  }

  // Returns null for an unknown method.
  const Described* find(std::string_view name) const {
    const auto found = rows_.find(name);
    return found == rows_.end() ? nullptr : &found->second.method;
  }

  void dispatch(const Context& context, std::string_view name, Params& params, Reply reply) const {
    const auto found = rows_.find(name);
    if (found == rows_.end()) {
      unknown_.add();
      return reply(refuse(kMethodNotFound, fmt::format("the method {} does not exist/is not available", name.substr(0, 100))));
    }
    const Row& row = found->second;
    if (strict_) check_params(row.method, params);
    if (!params.ok()) {
      row.error->add();
      return reply(params.refusal());
    }
    std::shared_ptr<void> place;   // until the answer; of a request that is dropped too
    if (row.method.runs_long) {
      const std::size_t bytes = params.bytes();
      place = std::shared_ptr<void>(nullptr, [running = long_running_, bytes](void*) { --running->count, running->bytes -= bytes; });
      const bool too_many = ++long_running_->count > kLongRequestsMax;
      if ((long_running_->bytes += bytes) > kLongRequestBytesMax || too_many) {
        row.error->add();
        return reply(refuse(kBusy, "limit exceeded: too many calls and queries in progress on this node; retry later"));
      }
    }
    // Other methods may start work that outlives the request, such as a subscription's feed.
    const RequesterScope scope(row.method.runs_long ? RequesterScope::current() : nullptr);
    const auto start = std::chrono::steady_clock::now();
    row.handle(context, params,
               [ok = row.ok, error = row.error, &seconds = seconds_, start, place = std::move(place),
                reply = std::move(reply)](Outcome outcome) mutable {
                 place.reset();
                 (outcome ? ok : error)->add();
                 seconds.observe(std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
                 reply(std::move(outcome));
               });
  }

 private:
  struct Row {
    Described method;
    void (*handle)(const Context&, Params&, Reply);
    Counter* ok;
    Counter* error;
  };

  static Counter& counter(Registry& metrics, const std::string& facade, std::string_view method, const char* outcome) {
    return metrics.counter("hanse_rpc_requests_total", "JSON-RPC requests handled, by method and outcome.",
                           {{"facade", facade}, {"method", std::string(method)}, {"outcome", outcome}});
  }

  const bool strict_;
  std::unordered_map<std::string_view, Row> rows_;
  Histogram& seconds_;
  Counter& unknown_;
  struct LongRunning {
    std::atomic<int> count = 0;
    std::atomic<std::size_t> bytes = 0;
  };
  std::shared_ptr<LongRunning> long_running_ = std::make_shared<LongRunning>();   // owned by requests under way too
};

}  // namespace hanse::rpc
