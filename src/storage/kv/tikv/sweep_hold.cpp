// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/sweep_hold.hpp"

#include <condition_variable>
#include <tuple>

namespace hanse::kv::tikv {
namespace {

constexpr std::chrono::seconds kRenewalInterval{10};

}  // namespace

Result<std::unique_ptr<SweepHold>> SweepHold::place(Client client) {
  Bytes key{kHoldsSpace};
  append(key, TRY(random_id()));
  std::unique_ptr<SweepHold> hold(new SweepHold(std::move(client), std::move(key)));
  TRY(hold->renew());
  hold->thread_ = std::jthread(std::bind_front(&SweepHold::keep_renewing, hold.get()));
  return hold;
}

SweepHold::~SweepHold() {
  if (!thread_.joinable()) return;
  thread_ = {};
  std::ignore = client_.erase({&key_, 1});
}

Result<void> SweepHold::check() const {
  if (Clock::now() - renewed_at_.load() < kHoldExpiry / 2) return {};
  return client_.named({Code::io, "the cluster was unreachable for too long, so the data being read may be gone"});
}

// A renewal that comes too late does not count, so that check() keeps failing.
Result<void> SweepHold::renew() {
  const Clock::time_point started_at = Clock::now();
  RawRow row{key_, {}};
  append_be(row.value, ++renewal_count_);
  TRY(client_.put({&row, 1}));
  TRY(check());
  renewed_at_ = started_at;
  return {};
}

void SweepHold::keep_renewing(const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any stopped;
  while (!stopped.wait_for(lock, stop, kRenewalInterval, [&] { return stop.stop_requested(); })) std::ignore = renew();
}

Result<bool> HoldWatcher::is_held(const Client& client) {
  const RawRange all{{kHoldsSpace}, {kHoldsSpace + 1}};
  auto rows = TRY(client.scan({&all, 1}, kPageRowsMax, Fetch::rows));
  const auto now = std::chrono::steady_clock::now();
  const auto earlier = std::exchange(first_seen_, {});
  std::vector<Bytes> expired;
  for (RawRow& row : rows) {
    std::pair hold(std::move(row.key), std::move(row.value));
    const auto found = earlier.find(hold);
    const auto since = found == earlier.end() ? now : found->second;
    if (now - since > expiry_) expired.push_back(std::move(hold.first));
    else first_seen_.emplace(std::move(hold), since);
  }
  TRY(client.erase(expired));
  return !first_seen_.empty();
}

}  // namespace hanse::kv::tikv
