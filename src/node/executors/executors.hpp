// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's side of its executors: who is linked, how many threads of each are free, who rests and who was wrong. It
// answers their questions about the states of their jobs. One for a process; it has no socket and no thread, and any
// thread may call it. It outlives its endpoints and all that is given a reference to it.
#pragma once

#include <chrono>
#include <map>

#include "access/site/config.hpp"
#include "access/site/endpoint.hpp"
#include "node/executors/metrics.hpp"
#include "node/executors/recent_diffs.hpp"
#include "node/executors/served_state.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::node {
namespace executors {

using Clock = std::chrono::steady_clock;

// What is worth sending, and how long the node waits. A million gas runs for about a millisecond.
struct Thresholds {
  std::uint64_t block_gas_min = 2'000'000;      // expected of a block that goes out, and besides
  std::uint64_t transaction_gas_min = 200'000;  // so much for each transaction: four token transfers
  std::uint64_t part_gas_min = 500'000;
  std::uint64_t share_gas_min = 50'000'000;  // of a part, where a thread gets several in turn
  std::size_t signers_min = 32;              // of one job
  std::size_t large_batch = 256;             // goes out although admission is not saturated
  std::chrono::milliseconds grace_period{50};    // beyond twice the time of the others
  std::chrono::milliseconds rest{1'000};     // doubles with each trouble in a row, up to 64 times
  bool backs_off = true;                     // when executors mostly wait for rows
};

// One link. Executors guards what is not constant.
struct Link {
  struct Load {
    std::size_t jobs = 0;  // without a reply
    int failures_in_a_row = 0;
    Clock::time_point rests_until;
  };
  const std::shared_ptr<port::Channel> channel;
  const std::string name, build;
  std::size_t threads = 0;  // 0: it is not ready, of another build, or was wrong
  bool is_ready = false, was_wrong = false, is_on_this_machine = false;
  ByKind<Load> loads;
  std::map<Token, std::shared_ptr<ServedState>> states;  // of its jobs; shared with those who wait for them
};
using LinkPtr = std::shared_ptr<Link>;  // shared by Executors and by jobs, which may outlast the link
// The threads that are reserved for one job: one, or one at each of two executors. Empty: none was free.
using Seats = std::vector<LinkPtr>;

std::string this_machine();  // the kernel's boot id, which containers share; empty when it is unknown

}  // namespace executors

class Executors {
 public:
  Executors(site::ExecutorSettings settings, Registry& metrics, Log log, const executors::Thresholds& thresholds = {});

  // `build` is that of the executor's hello.
  std::unique_ptr<site::Endpoint> join(std::shared_ptr<port::Channel> channel, std::string name,
                                       const std::string& build);
  std::vector<port::Problem> problems() const;

  // The rest is for this module.
  bool has_threads() const { return thread_count_.load(std::memory_order_relaxed) > 0; }  // takes no lock
  std::size_t capacity(executors::JobKind kind) const;  // how many jobs could be given out now
  executors::Seats reserve(executors::JobKind kind);
  executors::Token next_token() { return ++last_token_; }
  void serve(executors::Link& link, executors::Token token, std::shared_ptr<executors::ServedState> state);
  void release(executors::Link& link, executors::JobKind kind, executors::Token token = 0);  // a seat, and its state
  // Counts it. After `wrong` the executor gets no more work, and after `late` or `malformed` it rests.
  void record(executors::Link& link, executors::JobKind kind, executors::JobOutcome outcome);
  void rest(executors::Link& link, executors::JobKind kind, std::string_view why);

  const site::ExecutorSettings settings;
  const executors::Thresholds thresholds;
  const executors::JobMetrics metrics;
  Counter &parts_here, &parts_elsewhere;
  Counter &blocks_offered, &blocks_light, &blocks_backing_off, &blocks_without_threads;
  executors::RecentDiffs diffs;

 private:
  class End;
  std::size_t free_threads(const executors::Link& link, executors::JobKind kind,
                           executors::Clock::time_point now) const;
  void count_threads();

  const Log log_;
  const std::string machine_ = executors::this_machine();
  std::atomic<executors::Token> last_token_ = 0;
  std::atomic<std::size_t> thread_count_ = 0;
  mutable std::mutex mutex_;  // of the links
  std::vector<executors::LinkPtr> links_;
};

}  // namespace hanse::node
