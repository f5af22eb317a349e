// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/upstreams.hpp"

#include <algorithm>
#include <condition_variable>
#include <map>
#include <thread>

#include "access/sdk/jsonrpc_text.hpp"
#include "access/sdk/rejection.hpp"
#include "base/text_encoding.hpp"
#include "services/light/upstream_answer.hpp"

namespace hanse::light {
namespace {

using Time = std::chrono::steady_clock::time_point;

constexpr std::uint32_t kAnswerMsMax = 10'000;      // a node may take two seconds to rebuild the tries of an old block
constexpr std::size_t kAnswerBytesMax = 64u << 20;  // of one answer, and of all answers of query_many together
constexpr std::size_t kWindow = 32;                 // requests of query_many that are under way
constexpr std::chrono::seconds kManyTimeMax{30}, kGrace{1}, kDemotionTime{30}, kRepeatAfter{10};
// A longer Retry-After fails the request, which then goes to another upstream.
constexpr std::chrono::seconds kRateLimitWaitMax{5}, kRateLimitPauseMax{60};
constexpr int kRateLimitRetriesMax = 3;

net::HttpClientConfig client_config(const std::shared_ptr<const net::Endpoint>& endpoint) {
  return {.connection_count = 4,
          .queue_count_max = 1'024,
          .timeout_ms = kAnswerMsMax,
          .limits = {.body_bytes_max = kAnswerBytesMax},
          .endpoint = endpoint};
}

bool is_rate_limited(const Result<net::HttpResponse>& response) {
  return response && response->status == sdk::kHttpTooManyRequests;
}

bool is_soon(Time time) { return time <= std::chrono::steady_clock::now() + kRateLimitWaitMax; }

// Collects responses by request index. The callbacks share ownership, because they may outlive the caller's wait.
class Mailbox {
 public:
  using Letter = std::pair<std::size_t, Result<net::HttpResponse>>;

  explicit Mailbox(std::size_t bytes_max) : bytes_left_(bytes_max) {}

  void put(std::size_t place, Result<net::HttpResponse> response) {
    const std::lock_guard lock(mutex_);
    if (response && response->body.size() > bytes_left_)
      response = fail(Code::too_large, "the responses exceed {} MiB", kAnswerBytesMax >> 20);
    if (response) bytes_left_ -= response->body.size();
    letters_.emplace(place, std::move(response));
    arrived_.notify_one();
  }
  // Waits for the response at index `place`, or for any response if no index is given. Returns nothing at `end`.
  std::optional<Letter> take(std::optional<std::size_t> place, Time end) {
    std::unique_lock lock(mutex_);
    const auto wanted = [&] { return place ? letters_.find(*place) : letters_.begin(); };
    if (!arrived_.wait_until(lock, end, [&] { return wanted() != letters_.end(); })) return std::nullopt;
    auto letter = letters_.extract(wanted());
    return Letter(letter.key(), std::move(letter.mapped()));
  }

 private:
  std::mutex mutex_;
  std::condition_variable arrived_;
  std::map<std::size_t, Result<net::HttpResponse>> letters_;
  std::size_t bytes_left_;
};

}  // namespace

Upstream::Upstream(net::IoPool& io, std::shared_ptr<const net::Endpoint> endpoint, Log log)
    : endpoint_(std::move(endpoint)),
      log_(std::move(log)),
      http_(io, client_config(endpoint_)),
      held_http_(io, client_config(endpoint_)) {}

void Upstream::post(const Request& request, net::HttpClient::Callback callback) {
  if (const auto left = limited_until_.load() - Clock::now(); left.count() > 0) {
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(left).count();
    callback(
        net::HttpResponse{.status = sdk::kHttpTooManyRequests, .fields = {{"Retry-After", std::to_string(seconds)}}});
    return;
  }
  (request.is_held ? held_http_ : http_)
      .post(endpoint_->url().target, sdk::request_text(request.method, request.params),
            [this, callback = std::move(callback)](Result<net::HttpResponse> response) mutable {
              is_silent_ = !response;
              if (is_rate_limited(response))
                limited_until_ = Clock::now() + std::min(sdk::retry_after(*response), kRateLimitPauseMax);
              callback(std::move(response));
            });
}

Result<rpc::Outcome> Upstream::outcome_of(const Result<net::HttpResponse>& response) const {
  if (!response) return pass(response);
  if (response->status != 200) return std::unexpected(sdk::describe_rejection(*endpoint_, *response));
  return read_outcome(response->body);
}

Result<std::string> Upstream::ask(const Request& request) {
  std::string result;
  TRY(query_many(
      1, [&](std::size_t) { return request; },
      [&](const std::string& text) {
        result = text;
        return Result<void>();
      }));
  return result;
}

Result<void> Upstream::query_many(std::size_t count, const std::function<Request(std::size_t)>& request,
                                  const std::function<Result<void>(const std::string&)>& take) {
  const auto mailbox = std::make_shared<Mailbox>(kAnswerBytesMax);
  const Time end = Clock::now() + kManyTimeMax;
  const auto send = [&](std::size_t index) {
    post(request(index),
         [mailbox, index](Result<net::HttpResponse> response) { mailbox->put(index, std::move(response)); });
  };
  for (std::size_t taken = 0, sent = 0; taken < count; ++taken) {
    for (; sent < std::min(count, taken + kWindow); ++sent) send(sent);
    auto letter = Clock::now() < end ? mailbox->take(taken, end) : std::nullopt;
    for (int retry = 0; retry < kRateLimitRetriesMax; ++retry) {
      const Time resume = limited_until_;
      if (!letter || !is_rate_limited(letter->second) || !is_soon(resume) || resume >= end) break;
      std::this_thread::sleep_until(resume);
      send(taken);
      letter = mailbox->take(taken, end);
    }
    if (!letter)
      return fail(Code::timeout, "only {} of {} requests completed within {} s", taken, count, kManyTimeMax.count());
    const auto outcome = TRY(outcome_of(letter->second));
    if (!outcome) return std::unexpected(error_of(outcome.error()));
    TRY(take(*outcome));
  }
  return {};
}

void Upstream::report(const Error& error) {
  if (error.code == Code::not_found || is_ending_) return;
  const std::lock_guard lock(mutex_);
  const Time now = Clock::now();
  const bool is_denied = sdk::is_access_error(error);
  if (error.code != Code::refused || is_denied) demoted_until_ = now + kDemotionTime;
  if (error.text == reported_ && now < quiet_until_) return;
  reported_ = error.text;
  quiet_until_ = now + kRepeatAfter;
  if (is_denied || error.code == Code::bad_certificate || error.code == Code::bad_config) {
    log_.warn("upstream {} cannot be used: {}", name(), printable(error.text));
    return;
  }
  if (error.code == Code::refused) return log_.info("upstream {} rejected a request: {}", name(), error.text);
  if (error.code == Code::older_data || error.code == Code::not_current)
    return log_.warn("upstream {} is behind: {}", name(), error.text);
  const bool is_down =
      error.code == Code::timeout || error.code == Code::unreachable || error.code == Code::rate_limited;
  log_.warn("upstream {} {}: {}", name(), is_down ? "is not responding" : "sent an invalid response", error.text);
}

bool Upstream::has_failed_lately() const {
  const std::lock_guard lock(mutex_);
  return Clock::now() < demoted_until_;
}

Result<Upstreams> Upstreams::of(net::IoPool& io, std::span<const net::ServerUrl> urls, const Log& log) {
  if (urls.empty()) return fail(Code::bad_config, "at least one upstream node is required");
  Upstreams upstreams;
  for (const net::ServerUrl& url : urls) {
    auto endpoint = TRY(net::Endpoint::open(url));
    upstreams.all_.push_back(std::make_unique<Upstream>(io, std::move(endpoint), log));
  }
  return upstreams;
}

Result<void> Upstreams::query_all(const Request& request,
                                  const std::function<Result<void>(Upstream&, const rpc::Outcome&)>& take) const {
  for (int retry = 0;; ++retry) {
    const Time start = Upstream::Clock::now();
    Result<void> outcome = query_all_once(request, take);
    Time resume = Time::max();
    for (const auto& upstream : all_)
      if (const Time until = upstream->limited_until_; until > start) resume = std::min(resume, until);
    if (outcome || retry == kRateLimitRetriesMax || !is_soon(resume)) return outcome;
    std::this_thread::sleep_until(resume);
  }
}

Result<void> Upstreams::query_all_once(const Request& request,
                                       const std::function<Result<void>(Upstream&, const rpc::Outcome&)>& take) const {
  const auto mailbox = std::make_shared<Mailbox>(all_.size() * kAnswerBytesMax);
  std::vector<bool> is_awaited;
  for (const auto& upstream : all_) {
    is_awaited.push_back(!upstream->is_silent_);
    upstream->post(request,
                   [mailbox, place = is_awaited.size() - 1, &upstream = *upstream](Result<net::HttpResponse> response) {
                     if (!response) upstream.report(response.error());  // also when nobody waits any more
                     mailbox->put(place, std::move(response));
                   });
  }
  std::vector<Error> errors;
  bool is_accepted = false;
  Time end = Upstream::Clock::now() + kManyTimeMax;
  for (std::size_t left = all_.size(); left > 0; --left) {
    const bool is_done = is_accepted && std::ranges::count(is_awaited, true) == 0;
    const auto letter = mailbox->take(std::nullopt, is_done ? Time() : end);
    if (!letter) break;
    Upstream& upstream = *all_[letter->first];
    is_awaited[letter->first] = false;
    const auto outcome = upstream.outcome_of(letter->second);
    const Result<void> taken = outcome ? take(upstream, *outcome) : pass(outcome);
    if (!taken) errors.push_back(reported(upstream, taken.error()));
    else if (!std::exchange(is_accepted, true)) end = Upstream::Clock::now() + kGrace;
  }
  if (!is_accepted) return std::unexpected(summary_of(errors));
  for (std::size_t place = 0; place < all_.size(); ++place)
    if (is_awaited[place]) all_[place]->report({Code::timeout, "more than 1 s slower than another upstream"});
  return {};
}

std::vector<Upstream*> Upstreams::by_priority() const {
  std::vector<Upstream*> line, failed;
  for (const auto& upstream : all_) (upstream->has_failed_lately() ? failed : line).push_back(upstream.get());
  line.insert(line.end(), failed.begin(), failed.end());
  return line;
}

Error Upstreams::reported(Upstream& upstream, const Error& error) {
  upstream.report(error);
  return error.with_text(fmt::format("{}: {}", upstream.name(), printable(error.text)));
}

Error Upstreams::summary_of(std::span<const Error> errors) {
  Error summary{Code::unreachable, "no upstream returned a valid response"};
  for (const Error& error : errors) {
    if (error.code == Code::not_found) summary.code = error.code;
    if (error.code == Code::not_current && summary.code != Code::not_found) summary.code = error.code;
    summary.text += "; " + error.text;
  }
  return summary;
}

}  // namespace hanse::light
