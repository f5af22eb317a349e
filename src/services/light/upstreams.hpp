// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The nodes that a light client queries, with failover between them. The caller verifies each response. An upstream
// whose response is rejected is logged and temporarily tried last. Calls block, and may be made from any thread outside
// the I/O pool. After status 429, nothing is sent to an upstream until its Retry-After has passed.
#pragma once

#include <mutex>
#include <span>

#include "access/rpc/answer.hpp"
#include "base/log.hpp"
#include "net/client/endpoint.hpp"
#include "net/http/http_client.hpp"

namespace hanse::light {

struct Request {
  std::string_view method;
  std::string params;    // a JSON array
  bool is_held = false;  // The node may wait for a block before responding, so separate connections are used.
};

class Upstream {
 public:
  Upstream(net::IoPool& io, std::shared_ptr<const net::Endpoint> endpoint, Log log);  // `io` outlives it
  ~Upstream() { is_ending_ = true; }

  // Returns the result's JSON text. Errors: timeout, unreachable, and those of describe_rejection() and error_of().
  Result<std::string> ask(const Request& request);
  // Sends `count` requests, several at a time, and passes the results to `take` in order. Stops at the first error.
  Result<void> query_many(std::size_t count, const std::function<Request(std::size_t)>& request,
                          const std::function<Result<void>(const std::string&)>& take);

  // Logs the error and demotes the upstream. `refused` may be the client's fault and is only logged; not_found is
  // ignored.
  void report(const Error& error);
  const std::string& name() const { return endpoint_->name(); }

 private:
  friend class Upstreams;
  using Clock = std::chrono::steady_clock;
  void post(const Request& request, net::HttpClient::Callback callback);
  Result<rpc::Outcome> outcome_of(const Result<net::HttpResponse>& response) const;
  bool has_failed_lately() const;

  const std::shared_ptr<const net::Endpoint> endpoint_;  // Shared with the HTTP clients.
  const Log log_;
  std::atomic<Clock::time_point> limited_until_{Clock::time_point()};
  std::atomic<bool> is_silent_ = false;  // The last completed request got no response.
  std::atomic<bool> is_ending_ = false;  // Requests cancelled by destruction are not the upstream's fault.
  mutable std::mutex mutex_;
  Clock::time_point demoted_until_, quiet_until_;
  std::string reported_;
  net::HttpClient http_, held_http_;  // Declared last, because their destructors call back into the members above.
};

class Upstreams {
 public:
  // Errors: those of Endpoint::open().
  static Result<Upstreams> of(net::IoPool& io, std::span<const net::ServerUrl> urls, const Log& log);

  // Tries the upstreams in order and returns the first success. Errors: not_found if any upstream reported that,
  // which a stale node never does; otherwise not_current if any upstream is stale, or unreachable; with each upstream's
  // reason.
  template <class T>
  Result<T> first(const std::function<Result<T>(Upstream&)>& attempt) const {
    std::vector<Error> errors;
    for (Upstream* upstream : by_priority()) {
      auto value = attempt(*upstream);
      if (value) return value;
      errors.push_back(reported(*upstream, value.error()));
    }
    return std::unexpected(summary_of(errors));
  }

  // Queries all upstreams concurrently and passes each response to `take`. Once `take` accepts one, the others get one
  // more second, unless they were unresponsive last time. Fails like first() if no response is accepted.
  Result<void> query_all(const Request& request,
                         const std::function<Result<void>(Upstream&, const rpc::Outcome&)>& take) const;

 private:
  Result<void> query_all_once(const Request& request,
                              const std::function<Result<void>(Upstream&, const rpc::Outcome&)>& take) const;
  std::vector<Upstream*> by_priority() const;
  static Error reported(Upstream& upstream, const Error& error);
  static Error summary_of(std::span<const Error> errors);

  std::vector<std::unique_ptr<Upstream>> all_;
};

}  // namespace hanse::light
