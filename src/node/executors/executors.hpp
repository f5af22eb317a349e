// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's registry of executors. It tracks their links, free threads, backoff and wrong results, and serves their
// requests for the state of their jobs. A process has one instance, which is thread-safe and owns no socket or thread.
// It must outlive its endpoints and every object that refers to it.
#pragma once

#include <chrono>
#include <map>

#include "access/site/config.hpp"
#include "access/site/endpoint.hpp"
#include "node/executors/metrics.hpp"
#include "node/executors/served_state.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::node {
namespace executors {

using Clock = std::chrono::steady_clock;

// Decides which work is offloaded and how long the node waits. A million gas takes about a millisecond.
struct Thresholds {
  std::uint64_t block_gas_min = 2'000'000;      // A block is offloaded if its expected gas exceeds this,
  std::uint64_t transaction_gas_min = 200'000;  // plus this per transaction (four token transfers).
  std::uint64_t part_gas_min = 500'000;
  std::uint64_t share_gas_min = 50'000'000;    // Per partition, if one thread gets several in sequence.
  std::size_t signers_min = 32;                // Per job.
  std::size_t large_batch = 256;               // Offloaded even if admission is not saturated.
  std::chrono::milliseconds grace_period{50};  // Added to twice the time that other jobs took.
  std::chrono::milliseconds rest{1'000};       // The backoff. Doubles per consecutive failure, up to 64 times.
  bool backs_off = true;                       // Pause offloading if executors mostly wait for state.
};

// The link to one executor. The mutex of Executors guards its non-const members.
struct Link {
  struct Load {
    std::size_t jobs = 0;  // Jobs that await a reply.
    int failures_in_a_row = 0;
    Clock::time_point rests_until;
  };
  const std::shared_ptr<port::Channel> channel;
  const std::string name, build;
  std::size_t threads = 0;  // 0 if the executor is not ready, runs another build, or returned a wrong result.
  bool is_ready = false, was_wrong = false, is_on_this_machine = false;
  ByKind<Load> loads;
  std::map<Token, std::shared_ptr<ServedState>> states;  // Shared with the owners of the jobs.
};
using LinkPtr = std::shared_ptr<Link>;  // shared by Executors and by jobs, which may outlast the link
// The threads reserved for one job: one, or one on each of two executors. It is empty if no thread was free.
using Seats = std::vector<LinkPtr>;

std::string this_machine();  // the kernel's boot id, which containers share; empty when it is unknown

}  // namespace executors

class Executors {
 public:
  Executors(site::ExecutorSettings settings, Registry& metrics, Log log, const executors::Thresholds& thresholds = {});

  // Registers an executor. `build` is the version in its hello message.
  std::unique_ptr<site::Endpoint> join(std::shared_ptr<port::Channel> channel, std::string name,
                                       const std::string& build);
  std::vector<port::Problem> problems() const;

  // The rest is for this module.
  bool has_threads() const { return thread_count_.load(std::memory_order_relaxed) > 0; }  // takes no lock
  std::size_t capacity(executors::JobKind kind) const;  // Returns how many jobs could be dispatched now.
  executors::Seats reserve(executors::JobKind kind);
  executors::Token next_token() { return ++last_token_; }
  void serve(executors::Link& link, executors::Token token, std::shared_ptr<executors::ServedState> state);
  // Frees a reserved thread, and stops serving the job's state on that link.
  void release(executors::Link& link, executors::JobKind kind, executors::Token token = 0);
  // Counts a job's outcome. After `wrong` the executor gets no more work; after `late` or `malformed` it is paused.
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
  mutable std::mutex mutex_;  // Guards the links.
  std::vector<executors::LinkPtr> links_;
};

}  // namespace hanse::node
