// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The nodes that a light client asks, and whom it asks next when one fails. Nothing here knows what is true: the caller
// judges each answer, and an upstream whose answer it rejects is logged and goes to the end of the line for a while.
// Threads: any but those of the pool; the calls wait for their answers.
#pragma once

#include <mutex>
#include <span>

#include "access/net/address.hpp"
#include "access/net/http/http_client.hpp"
#include "access/rpc/answer.hpp"
#include "base/log.hpp"

namespace hanse::light {

struct Request {
  std::string_view method;
  std::string params;    // a JSON array
  bool is_held = false;  // the node may answer only after a block: such requests have connections of their own
};

class Upstream {
 public:
  Upstream(net::IoPool& io, std::string name, const net::HttpUrl& url, Log log);  // `io` outlives it
  ~Upstream() { is_ending_ = true; }

  // The JSON text of the result. Errors: timeout, unreachable, bad_encoding, and those of error_of.
  Result<std::string> ask(const Request& request);
  // Asks `count` requests, several at a time, and gives the results to `take` in order, up to the first error.
  Result<void> query_many(std::size_t count, const std::function<Request(std::size_t)>& request,
                        const std::function<Result<void>(const std::string&)>& take);

  // Logs what went wrong. A refusal may be the client's fault; anything else also costs the upstream its turn.
  void report(const Error& error);
  const std::string& name() const { return name_; }

 private:
  friend class Upstreams;
  using Clock = std::chrono::steady_clock;
  void post(const Request& request, net::HttpClient::Callback callback);
  bool has_failed_lately() const;

  const std::string name_, target_;
  const Log log_;
  std::atomic<bool> is_silent_ = false;  // the last request that ended got no answer
  std::atomic<bool> is_ending_ = false;  // the requests that this cuts off are not its fault
  mutable std::mutex mutex_;
  Clock::time_point demoted_until_, quiet_until_;
  std::string reported_;
  net::HttpClient http_, held_http_;  // last: their ends call back into the members above
};

class Upstreams {
 public:
  // Errors: bad_config.
  static Result<Upstreams> of(net::IoPool& io, std::span<const std::string> urls, const Log& log);

  // The value of the first attempt that succeeds. Errors: not_found, where one said so; else unreachable, with the
  // reason of each.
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

  // Asks all at once and gives each answer to `take`. After the first that it accepts the others have a second more,
  // but for those that were silent the last time. Errors: as `first`, when it accepts none.
  Result<void> query_all(const Request& request,
                       const std::function<Result<void>(Upstream&, const rpc::Outcome&)>& take) const;

 private:
  std::vector<Upstream*> by_priority() const;
  static Error reported(Upstream& upstream, const Error& error);
  static Error summary_of(std::span<const Error> errors);

  std::vector<std::unique_ptr<Upstream>> all_;
};

}  // namespace hanse::light
