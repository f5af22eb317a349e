// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/bench_load.hpp"

#include <simdjson.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <deque>
#include <mutex>
#include <numeric>
#include <thread>
#include <unordered_map>

#include "access/sdk/client.hpp"
#include "access/sdk/jsonrpc_text.hpp"
#include "access/sdk/rejection.hpp"
#include "base/cores.hpp"
#include "base/hex.hpp"
#include "base/uint256.hpp"
#include "client/bench/bench_calls.hpp"
#include "net/http/http_client.hpp"

namespace hanse::bench {
namespace {

using Clock = std::chrono::steady_clock;
using Places = std::vector<std::size_t>;

constexpr std::size_t kWindow = 5'000;                        // undecided transactions without a rate; the pool takes 15,000
constexpr std::size_t kBatchWindow = 3'000;  // all of them wait at a node's door at once, which lets 4,000 wait
constexpr std::chrono::milliseconds kPollEvery{5};
constexpr std::chrono::milliseconds kBusyPause{200};
constexpr std::chrono::seconds kStallMax{30};
constexpr std::uint32_t kAnswerWithinMs = 30'000;
constexpr std::size_t kQueueMax = kWindow;  // for a node that may refuse: a client gives up what it cannot send
constexpr std::size_t kWaitingConnections = 48;  // to a node: an answer that waits for a block holds its place

// What the sender, the answers and the watchers of all nodes share.
class Run {
 public:
  explicit Run(const LoadPlan& plan) : plan_(plan) { latencies_ms_.reserve(plan.transactions.size()); }

  void start() { started_at_ = Clock::now(); }
  void sent(const Places& places, std::size_t node) {
    const auto now = Clock::now();
    const std::lock_guard lock(mutex_);
    for (const std::size_t place : places) pending_.emplace(key_of(place), Pending{node, now});
  }

  // A node reported at `now` that `hash` is committed. `previous` is the time of the commit before.
  void committed(const Hash& hash, std::size_t node, Clock::time_point now, Clock::time_point previous) {
    using Milliseconds = std::chrono::duration<double, std::milli>;
    const std::lock_guard lock(mutex_);
    const auto found = pending_.find(hash);
    if (found == pending_.end() || found->second.node != node) return;
    const auto sent_at = found->second.sent_at;
    pending_.erase(found);
    latencies_ms_.push_back(Milliseconds(now - sent_at).count());
    longest_pause_ms_ = std::max(longest_pause_ms_, Milliseconds(now - std::max(sent_at, previous)).count());
    last_commit_.store(now, std::memory_order_relaxed);
    committed_.fetch_add(1);
  }

  // The receipt of a transaction, from the node that took it.
  void received(std::size_t place, const std::string& receipt) {
    const bool is_good = receipt.find("\"status\":0,") != std::string::npos        // of FISCO BCOS
                         || receipt.find("\"status\":\"0x1\"") != std::string::npos;   // of Ethereum
    if (!is_good) return failed({Code::execution_failed, "a transaction failed: " + receipt});
    committed(key_of(place), place % plan_.urls.size(), Clock::now(), last_commit_.load());
  }

  void failed(Error error) {
    const std::lock_guard lock(mutex_);
    if (!error_) error_ = std::move(error);
    over_ = true;
  }
  void refused(Error error) {
    if (plan_.may_refuse) refused_.fetch_add(1);
    else failed(std::move(error));
  }
  // Counts a rejection by a rate limit. Returns false, and fails the run, if the delay is too long to wait for.
  bool pause_for_rate_limit(std::chrono::seconds delay) {
    rate_limited_.fetch_add(1);
    if (delay < kStallMax) return true;
    failed({Code::rate_limited, fmt::format("the node's rate limit requires a pause of {} s", delay.count())});
    return false;
  }
  // Under a rate limit, the watchers may get no response until all transactions of the window are sent.
  void accepted() { accepted_.fetch_add(1, std::memory_order_relaxed); }
  std::size_t progress() const { return accepted_ + settled_count(); }
  std::size_t rate_limited_count() const { return rate_limited_; }
  void end() { over_ = true; }
  bool over() const { return over_; }
  std::size_t committed_count() const { return committed_; }
  std::size_t refused_count() const { return refused_; }
  std::size_t settled_count() const { return committed_ + refused_; }
  double seconds() const { return std::chrono::duration<double>(last_commit_.load() - started_at_).count(); }
  std::optional<Error> error() const {
    const std::lock_guard lock(mutex_);
    return error_;
  }
  const LoadPlan& plan() const { return plan_; }
  // Call these when the run is over.
  std::vector<double>& latencies_ms() { return latencies_ms_; }
  double longest_pause_ms() const { return longest_pause_ms_; }

 private:
  struct Pending {
    std::size_t node = 0;
    Clock::time_point sent_at;
  };

  // Transactions whose responses are receipts need not have a hash.
  Hash key_of(std::size_t place) const {
    return plan_.answers_are_receipts ? U256(place).to_be() : plan_.transactions[place].hash;
  }

  const LoadPlan& plan_;
  Clock::time_point started_at_;
  std::atomic<Clock::time_point> last_commit_{Clock::time_point{}};
  std::atomic<std::size_t> committed_ = 0, refused_ = 0, accepted_ = 0, rate_limited_ = 0;
  std::atomic<bool> over_ = false;
  mutable std::mutex mutex_;
  std::optional<Error> error_;
  std::unordered_map<Hash, Pending> pending_;
  std::vector<double> latencies_ms_;
  double longest_pause_ms_ = 0;
};

Error rejection_at(const net::Endpoint& endpoint, const net::HttpResponse& response) {
  const Error error = sdk::describe_rejection(endpoint, response);
  return error.with_text(fmt::format("{}: {}", endpoint.name(), error.text));
}

// Follows one node's blocks from a number on. Its continuation is always one request or one pause on a loop.
class Watcher {
 public:
  Watcher(Run& run, net::IoLoop& loop, net::HttpClient& client, const net::Endpoint& endpoint, std::size_t node,
          std::uint64_t next)
      : run_(run), loop_(loop), client_(client), endpoint_(endpoint), node_(node), next_(next) {}

  void ask() {
    const std::string params = fmt::format("[\"{:#x}\",false]", next_);
    client_.post(endpoint_.url().target, sdk::request_text("eth_getBlockByNumber", params),
                 [this](const Result<net::HttpResponse>& response) {
                   if (run_.over()) return;
                   const Result<void> handled = response ? handle(*response) : pass(response);
                   if (!handled) run_.failed(handled.error());
                 });
  }

 private:
  void ask_after(std::chrono::milliseconds delay) {
    loop_.after(delay, [this] {
      if (!run_.over()) ask();
    });
  }

  Result<void> handle(const net::HttpResponse& response) {
    if (response.status == sdk::kHttpTooManyRequests) {
      const auto delay = sdk::retry_after(response);
      if (run_.pause_for_rate_limit(delay)) ask_after(delay);
      return {};
    }
    if (response.status != 200) return std::unexpected(rejection_at(endpoint_, response));
    const auto block = TRY(sdk::result_of(response.body));
    if (block == "null") ask_after(kPollEvery);
    else note(block);
    return {};
  }

  void note(const std::string& block) {
    const auto now = Clock::now();
    simdjson::dom::array hashes;
    if (parser_.parse(block)["transactions"].get(hashes) != simdjson::SUCCESS)
      return run_.failed({Code::bad_encoding, "block response has no transactions field"});
    for (const auto item : hashes) {
      std::string_view text;
      if (item.get(text) != simdjson::SUCCESS) continue;
      if (const auto hash = fixed_from_hex<Hash::kSize>(text)) run_.committed(*hash, node_, now, previous_block_at_);
    }
    previous_block_at_ = now;
    ++next_;
    ask();
  }

  Run& run_;
  net::IoLoop& loop_;
  net::HttpClient& client_;
  const net::Endpoint& endpoint_;
  const std::size_t node_;
  std::uint64_t next_;
  simdjson::dom::parser parser_;
  Clock::time_point previous_block_at_;
};

std::string request_of(const LoadPlan& plan, std::size_t place) {
  const std::string& request = plan.transactions[place].request;
  return plan.raw_method.empty() ? request : wrap_transaction(as_bytes(request), plan.raw_method);
}

std::string request_of(const LoadPlan& plan, const Places& places) {
  if (places.size() == 1) return request_of(plan, places.front());
  std::string text;
  for (const std::size_t place : places) text += (text.empty() ? '[' : ',') + request_of(plan, place);
  return text + ']';
}

// One for each, in the order of the requests, which all have the same id.
std::vector<std::string> split(std::string answer, std::size_t count) {
  if (count == 1) return {std::move(answer)};
  std::vector<std::string> answers;
  simdjson::dom::parser parser;
  simdjson::dom::array array;
  if (parser.parse(answer).get(array) == simdjson::SUCCESS)
    for (const auto one : array) answers.push_back(simdjson::minify(one));
  return answers;
}

// Sends transactions to one node. If the node is busy or limits the rate, they are sent again, unless the plan counts
// rejections.
class NodeSender {
 public:
  NodeSender(Run& run, net::IoLoop& loop, const net::Endpoint& endpoint, Line& line)
      : run_(run), loop_(loop), endpoint_(endpoint), line_(line) {}

  void send(Places places) {
    std::string request = request_of(run_.plan(), places);
    line_.post(std::move(request), [this, places = std::move(places)](Result<net::HttpResponse> response) {
      if (run_.over()) return;
      if (response) handle(places, std::move(*response));
      else if (response.error().code == Code::rate_limited) run_.refused(response.error());
      else run_.failed(response.error());
    });
  }

 private:
  void handle(const Places& places, net::HttpResponse response) {
    if (response.status == sdk::kHttpTooManyRequests) {
      handle_rate_limit(places, sdk::retry_after(response));
      return;
    }
    // A node whose buffers are full responds with status 503 and a JSON-RPC error, which a flood counts.
    if (response.status != 200 && response.status != 503) {
      run_.failed(rejection_at(endpoint_, response));
      return;
    }
    const auto answers = split(std::move(response.body), places.size());
    if (answers.size() != places.size()) {
      run_.failed({Code::bad_encoding, "batch response has the wrong length"});
      return;
    }
    for (std::size_t i = 0; i < places.size(); ++i) handle_result(places[i], sdk::result_of(answers[i]));
  }

  void handle_result(std::size_t place, const Result<std::string>& result) {
    if (result) {
      run_.accepted();
      if (run_.plan().answers_are_receipts) run_.received(place, *result);
      return;
    }
    const Error& error = result.error();
    if (const auto delay = sdk::retry_after(error)) handle_rate_limit({place}, *delay);
    else if (sdk::is_access_error(error)) run_.failed(sdk::with_credential_hint(endpoint_, error));
    else if (run_.plan().may_refuse || error.cause != Cause::web3_pool_full) run_.refused(error);
    else send_after(kBusyPause, {place});
  }

  void handle_rate_limit(const Places& places, std::chrono::seconds delay) {
    if (!run_.pause_for_rate_limit(delay)) return;
    if (!run_.plan().may_refuse) send_after(delay, places);
    else
      for (std::size_t i = 0; i < places.size(); ++i) run_.refused({Code::rate_limited, ""});
  }

  void send_after(std::chrono::milliseconds delay, Places places) {
    loop_.after(delay, [this, places = std::move(places)] {
      if (!run_.over()) send(places);
    });
  }

  Run& run_;
  net::IoLoop& loop_;
  const net::Endpoint& endpoint_;
  Line& line_;
};

// Transactions leave at their times, or as long as the window is open; then the rest of the commits is waited for.
void send_all(Run& run, std::deque<NodeSender>& senders) {
  const LoadPlan& plan = run.plan();
  std::vector<Places> batches(senders.size());
  std::size_t count = plan.transactions.size();
  ProgressStage stage(plan.on_progress, "running", ProgressUnit::transactions, count);
  const auto start = Clock::now();
  std::size_t sent = 0, seen = 0;
  bool is_ending = false;
  auto progress_at = start;
  while (!run.over() && run.settled_count() < count) {
    const auto now = Clock::now();
    const std::size_t settled = run.settled_count();
    stage.set_done(settled);
    const double elapsed = std::chrono::duration<double>(now - start).count();
    // One more transaction for each node completes the open batches.
    if (plan.seconds_max > 0 && elapsed > plan.seconds_max && !is_ending) {
      is_ending = true;
      count = std::min(count, sent + senders.size());
    }
    std::size_t due = plan.rate > 0 ? static_cast<std::size_t>(elapsed * plan.rate) + 1
                                    : settled + (plan.batch > 1 ? kBatchWindow : kWindow);
    due = std::min(due, count);
    for (; sent < due; ++sent) {
      const std::size_t node = sent % senders.size();
      batches[node].push_back(sent);
      if (batches[node].size() < plan.batch && sent + senders.size() < count) continue;
      run.sent(batches[node], node);
      senders[node].send(std::exchange(batches[node], {}));
    }
    if (const std::size_t progress = run.progress(); progress > seen) {
      seen = progress;
      progress_at = now;
    }
    if (now - progress_at > kStallMax)
      return run.failed({Code::timeout, fmt::format("no commit for {} s: {} of {} sent transactions are committed",
                                                    kStallMax.count(), run.committed_count(), sent)});
    // Waking for each transaction of a flood would take a good part of the machine from the nodes.
    const auto soon = now + std::chrono::milliseconds(1);
    const auto next = plan.rate > 0 && sent < count ? start + std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(
                                                                  static_cast<double>(sent) / plan.rate))
                                                    : soon;
    std::this_thread::sleep_until(std::clamp(next, soon, now + std::chrono::milliseconds(50)));
  }
}

Result<double> cpu_of(const std::vector<int>& pids) {
  double sum = 0;
  for (const int pid : pids) sum += TRY(process_cpu_us(pid));
  return sum;
}

// The least value that `share` of them do not exceed.
double percentile(std::vector<double>& values, double share) {
  if (values.empty()) return 0;
  const auto place = std::min(values.size() - 1, static_cast<std::size_t>(share * static_cast<double>(values.size())));
  std::ranges::nth_element(values, values.begin() + static_cast<std::ptrdiff_t>(place));
  return values[place];
}

Result<std::vector<net::HttpClientConfig>> configs_of(const LoadPlan& plan) {
  std::vector<net::HttpClientConfig> configs;
  for (const net::ServerUrl& url : plan.urls) {
    net::HttpClientConfig config{.timeout_ms = kAnswerWithinMs};
    config.endpoint = TRY(net::Endpoint::open(url));
    config.connection_count = plan.answers_are_receipts && plan.way == Way::http
                                  ? kWaitingConnections
                                  : std::clamp<std::size_t>(core_count(), 2, kWaitingConnections);
    config.queue_count_max = plan.may_refuse ? kQueueMax : plan.transactions.size() + 16;
    configs.push_back(std::move(config));
  }
  return configs;
}

}  // namespace

Result<LoadReport> run_load(const LoadPlan& plan) {
  // In this order, so that the threads end first, then the watchers that they call, then what all of them share.
  Run run(plan);
  const auto configs = TRY(configs_of(plan));
  std::vector<std::unique_ptr<Watcher>> watchers;
  std::deque<NodeSender> senders;
  net::IoPool io(1);
  std::vector<std::unique_ptr<Line>> lines;
  // Blocks are asked for on connections of their own: not behind the transactions that are being sent.
  std::vector<std::unique_ptr<net::HttpClient>> readers;
  for (const net::HttpClientConfig& config : configs) {
    lines.push_back(TRY(connect_line(io, plan.way, config)));
    senders.emplace_back(run, io.at(0), *config.endpoint, *lines.back());
    readers.push_back(std::make_unique<net::HttpClient>(io, config));
  }
  for (std::size_t node = 0; node < plan.urls.size() && !plan.answers_are_receipts; ++node) {
    const auto head = TRY(sdk::Web3Client(plan.urls[node]).block_number());
    watchers.push_back(std::make_unique<Watcher>(run, io.at(0), *readers[node], *configs[node].endpoint, node,
                                                 static_cast<std::uint64_t>(head) + 1));
  }
  const std::vector<int> self{static_cast<int>(::getpid())};
  const double cpu_before = TRY(cpu_of(plan.pids));
  const double own_before = TRY(cpu_of(self));
  run.start();
  for (const auto& watcher : watchers) watcher->ask();
  send_all(run, senders);
  run.end();
  const auto cpu_after = cpu_of(plan.pids), own_after = cpu_of(self);
  lines.clear(), readers.clear();  // ends every callback
  if (const auto error = run.error()) return std::unexpected(*error);
  if (!cpu_after) return pass(cpu_after);
  if (!own_after) return pass(own_after);

  std::vector<double>& latencies_ms = run.latencies_ms();
  LoadReport report{.committed = run.committed_count(),
                    .refused = run.refused_count(),
                    .rate_limited = run.rate_limited_count(),
                    .seconds = run.seconds(),
                    .longest_pause_ms = run.longest_pause_ms()};
  if (!latencies_ms.empty()) report.latency_ms_mean = std::reduce(latencies_ms.begin(), latencies_ms.end()) / static_cast<double>(latencies_ms.size());
  report.latency_ms_p50 = percentile(latencies_ms, 0.5);
  report.latency_ms_p99 = percentile(latencies_ms, 0.99);
  report.latency_ms_max = percentile(latencies_ms, 1);
  const double committed = static_cast<double>(report.committed);
  if (!plan.pids.empty()) report.cpu_us_per_tx = (*cpu_after - cpu_before) / committed;
  report.generator_cpu_us_per_tx = (*own_after - own_before) / committed;
  return report;
}

}  // namespace hanse::bench
