// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An executor's reader for one job's state. It reads from the cache, then from the node. Not thread-safe.
//
// Fetching many cold slots one by one is slow. Once waits exceed a small share of the run, the reader guesses that
// slots are absent, as new slots are, and fetches them in a batch afterwards. A run is accepted only if every guess was
// right, so that it read only true state. Otherwise the job runs again with the fetched values, and the last attempt
// does not guess. Gas bounds a mispredicted run.
#pragma once

#include <chrono>
#include <deque>
#include <map>
#include <set>

#include "base/metrics.hpp"
#include "node/executors/messages.hpp"
#include "storage/ledger/latest_rows.hpp"

namespace hanse::node::executors {

// The cache as one job sees it.
struct CachedState {
  std::shared_ptr<ledger::LatestRows> rows;  // Null if uncached. Shared with the cache, which may be reset.
  ledger::LatestRows::Version version = 0;
};

// An executor's state cache for one group of one node. It follows a single chain of states, and finds the most recent
// ones by header hash. Thread-safe.
class RowCache {
 public:
  using AskDiffs = std::function<Result<std::vector<BlockDiff>>(const Hash& from)>;

  explicit RowCache(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  // Returns the view of `state`. The cache advances to an unknown state if that state is newer than its own, or if a
  // block runs on it. Forwards the errors of `ask`.
  Result<CachedState> at(const StateName& state, bool is_for_block, const AskDiffs& ask);

 private:
  const std::size_t bytes_max_;
  std::mutex mutex_;  // Held during requests to the node, because other jobs would send the same request.
  std::shared_ptr<ledger::LatestRows> rows_;
  std::deque<Hash> headers_;  // The header hashes of the latest versions, newest first.
  BlockNumber number_ = 0;    // The block number of the newest version.
};

enum class Guessing : std::uint8_t { when_slow, always, never };

struct RowMetrics {
  explicit RowMetrics(Registry& registry);
  Counter &cached, &fetched, &requests, &repeated_runs;
};

class RemoteState final : public state::StateReader {
 public:
  RemoteState(port::Channel& node, Token token, const RowMetrics& metrics)
      : node_(node), token_(token), metrics_(metrics) {}

  Result<void> open(RowCache& cache, const StateName& name, bool is_for_block);
  // Calls `run` until its guesses were right. Errors: those of that run and of the link.
  Result<Done> run(Guessing guessing, std::uint64_t expected_gas, const std::function<Result<Bytes>()>& run);

  Result<std::optional<Bytes>> get(BytesView key) const override;
  Result<std::vector<std::optional<Bytes>>> get_all(std::span<const Bytes> keys) const override;
  Hash block_hash(BlockNumber number) const;  // A failed fetch fails the job.

 private:
  using Clock = std::chrono::steady_clock;
  using Value = std::optional<Bytes>;

  template <class Request>
  Result<typename Request::Reply> ask(const Request& request) const;
  std::optional<Value> known(const Bytes& key) const;
  Result<void> fetch(std::span<const Bytes> keys) const;
  bool should_guess() const;
  Result<bool> were_guesses_right();

  port::Channel& node_;
  const Token token_;
  const RowMetrics& metrics_;
  const Clock::time_point began_ = Clock::now();
  CachedState cache_;
  Guessing guessing_ = Guessing::never;
  Clock::duration expected_{};
  mutable std::map<Bytes, Value> fetched_;  // Kept here because the cache may reject or evict a row.
  mutable std::set<Bytes> guessed_;         // in this run
  mutable std::map<BlockNumber, Hash> hashes_;
  mutable std::optional<Error> unread_hash_;
  mutable Clock::duration waited_{}, waited_for_slots_{};
  mutable std::size_t slot_waits_ = 0, cache_hits_ = 0;
};

}  // namespace hanse::node::executors
