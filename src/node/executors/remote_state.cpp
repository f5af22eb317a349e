// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/executors/remote_state.hpp"

#include <future>

namespace hanse::node::executors {
namespace {

constexpr TimeMs kAnswerWithinMs = 10'000;
constexpr int kGuessingRunsMax = 3;
constexpr std::size_t kSlotWaitsMin = 4;  // fewer are not worth the risk of a second run
constexpr int kWaitShare = 4;             // guess once waits exceed 1/kWaitShare of the run

constexpr std::size_t kNamedVersionsMax = 64;

Counter& rows_from(Registry& registry, const char* source) {
  return registry.counter("hanse_executor_rows_total", "State entries read by jobs, by source.", {{"from", source}});
}

std::uint32_t us_of(std::chrono::steady_clock::duration time) {
  const std::int64_t us = time / std::chrono::microseconds(1);
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(us, 0, std::numeric_limits<std::uint32_t>::max()));
}

}  // namespace

Result<CachedState> RowCache::at(const StateName& state, bool is_for_block, const AskDiffs& ask) {
  const std::lock_guard lock(mutex_);
  if (const auto known = std::ranges::find(headers_, state.header); known != headers_.end())
    return CachedState{rows_, rows_->newest() - static_cast<std::size_t>(known - headers_.begin())};
  const bool is_later = !rows_ || state.number > number_;
  if (!is_later && !is_for_block) return CachedState{};

  const auto diffs = TRY(rows_ && is_later ? ask(headers_.front()) : std::vector<BlockDiff>());
  const bool lead_there = !diffs.empty() && diffs.back().header == state.header &&
                          std::ranges::all_of(diffs, [](const BlockDiff& one) { return one.diff.is_well_formed(); });
  if (lead_there) {
    for (const auto& [header, diff] : diffs) {
      rows_->change(diff);
      headers_.push_front(header);
    }
    headers_.resize(std::min(headers_.size(), kNamedVersionsMax));
  } else {
    rows_ = std::make_shared<ledger::LatestRows>(bytes_max_);
    headers_ = {state.header};
  }
  number_ = state.number;
  return CachedState{rows_, rows_->newest()};
}

RowMetrics::RowMetrics(Registry& registry)
    : cached(rows_from(registry, "cache")),
      fetched(rows_from(registry, "node")),
      requests(registry.counter("hanse_executor_row_requests_total", "Requests to the node for state entries.")),
      repeated_runs(
          registry.counter("hanse_executor_repeated_runs_total", "Reruns after a mispredicted storage slot.")) {}

template <class Request>
Result<typename Request::Reply> RemoteState::ask(const Request& request) const {
  using Answer = Result<typename Request::Reply>;
  const auto began = Clock::now();
  std::promise<Answer> promise;
  auto future = promise.get_future();
  FromExecutor::call(node_, request, kAnswerWithinMs,
                     [promise = std::move(promise)](Answer answer) mutable { promise.set_value(std::move(answer)); });
  Answer answer = future.get();
  waited_ += Clock::now() - began;
  return answer;
}

Result<void> RemoteState::open(RowCache& cache, const StateName& name, bool is_for_block) {
  cache_ = TRY(cache.at(name, is_for_block, [this](const Hash& from) { return ask(GetDiffs{token_, from}); }));
  return {};
}

Result<Done> RemoteState::run(Guessing guessing, std::uint64_t expected_gas,
                              const std::function<Result<Bytes>()>& run) {
  expected_ = std::chrono::nanoseconds(expected_gas);
  for (int runs = 0;; ++runs) {
    guessing_ = runs < kGuessingRunsMax ? guessing : Guessing::never;
    const auto began = Clock::now();
    const auto waited_before = waited_;
    auto result = run();
    const auto ran = Clock::now() - began - (waited_ - waited_before);
    metrics_.cached.add(std::exchange(cache_hits_, 0));
    if (unread_hash_) return std::unexpected(*unread_hash_);
    const auto right = TRY(were_guesses_right());
    if (right && !result) return pass(result);
    if (right) return Done{std::move(*result), us_of(ran), us_of(Clock::now() - began_ - ran)};
    metrics_.repeated_runs.add();
  }
}

Result<bool> RemoteState::were_guesses_right() {
  const std::vector<Bytes> keys(guessed_.begin(), guessed_.end());
  guessed_.clear();
  TRY(fetch(keys));
  return std::ranges::none_of(keys, [this](const Bytes& key) { return fetched_.at(key).has_value(); });
}

// One wrong guess already forces a rerun, so further guesses in the same run are free.
bool RemoteState::should_guess() const {
  if (guessing_ != Guessing::when_slow) return guessing_ == Guessing::always;
  if (!guessed_.empty()) return true;
  return slot_waits_ >= kSlotWaitsMin && kWaitShare * waited_for_slots_ > std::max(expected_, Clock::now() - began_);
}

std::optional<RemoteState::Value> RemoteState::known(const Bytes& key) const {
  if (guessed_.contains(key)) return std::optional<Value>(std::in_place);  // another job may have cached it meanwhile
  if (const auto found = fetched_.find(key); found != fetched_.end()) return std::optional<Value>(found->second);
  auto value = cache_.rows ? cache_.rows->find(key, cache_.version) : std::nullopt;
  if (value) ++cache_hits_;
  return value;
}

Result<void> RemoteState::fetch(std::span<const Bytes> keys) const {
  while (!keys.empty()) {
    const auto asked = keys.first(std::min(keys.size(), kRowsMax));
    auto rows = TRY(ask(GetRows{token_, {asked.begin(), asked.end()}}));
    if (rows.empty() || rows.size() > asked.size())
      return fail(Code::bad_frame, "received {} entries for {} keys", rows.size(), asked.size());
    metrics_.requests.add();
    metrics_.fetched.add(rows.size());
    for (std::size_t i = 0; i < rows.size(); ++i) {
      if (cache_.rows) cache_.rows->remember(asked[i], rows[i].value, cache_.version);
      fetched_.insert_or_assign(asked[i], std::move(rows[i].value));
    }
    keys = keys.subspan(rows.size());
  }
  return {};
}

Result<std::optional<Bytes>> RemoteState::get(BytesView key) const {
  const Bytes own = to_bytes(key);
  if (auto value = known(own)) return std::move(*value);
  const bool is_slot = key[0] == 's';
  if (is_slot && should_guess()) {
    guessed_.insert(own);
    return std::nullopt;
  }
  const auto waited_before = waited_;
  TRY(fetch({&own, 1}));
  if (is_slot) {
    ++slot_waits_;
    waited_for_slots_ += waited_ - waited_before;
  }
  return fetched_.at(own);
}

Result<std::vector<std::optional<Bytes>>> RemoteState::get_all(std::span<const Bytes> keys) const {
  std::vector<Value> values(keys.size());
  std::vector<Bytes> missing;
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (auto value = known(keys[i])) values[i] = std::move(*value);
    else {
      missing.push_back(keys[i]);
      places.push_back(i);
    }
  }
  TRY(fetch(missing));
  for (std::size_t i = 0; i < places.size(); ++i) values[places[i]] = fetched_.at(missing[i]);
  return values;
}

Hash RemoteState::block_hash(BlockNumber number) const {
  if (const auto found = hashes_.find(number); found != hashes_.end()) return found->second;
  if (unread_hash_) return {};
  const auto hash = ask(GetBlockHash{token_, number});
  if (!hash) unread_hash_ = hash.error();
  return hashes_[number] = hash.value_or(Hash{});
}

}  // namespace hanse::node::executors
