// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Suspends garbage collection of a database, so that another process can read an old version of it, as a backup does.
//
// A hold is a key in the cluster, so it also binds a standby that takes over. Its owner changes the value regularly.
// The sweep deletes a hold that it has seen unchanged for kHoldExpiry, so no clocks are compared.
#pragma once

#include <map>
#include <thread>

#include "storage/kv/tikv/versions.hpp"

namespace hanse::kv::tikv {

constexpr std::chrono::minutes kHoldExpiry{10};

class SweepHold {
 public:
  static Result<std::unique_ptr<SweepHold>> place(Client client);
  ~SweepHold();  // Releases the hold, if the cluster responds.

  // Fails with io if the hold may have expired at any time so far.
  Result<void> check() const;
  const Client& client() const { return client_; }

 private:
  using Clock = std::chrono::steady_clock;

  SweepHold(Client client, Bytes key) : client_(std::move(client)), key_(std::move(key)) {}
  Result<void> renew();
  void keep_renewing(const std::stop_token& stop);

  const Client client_;
  const Bytes key_;
  std::uint64_t renewal_count_ = 0;
  std::atomic<Clock::time_point> renewed_at_{Clock::now()};
  std::jthread thread_;
};

// The sweep's view of the holds.
class HoldWatcher {
 public:
  explicit HoldWatcher(std::chrono::milliseconds expiry) : expiry_(expiry) {}
  // Returns true if there is a hold. Deletes expired ones.
  Result<bool> is_held(const Client& client);

 private:
  const std::chrono::milliseconds expiry_;
  std::map<std::pair<Bytes, Bytes>, std::chrono::steady_clock::time_point> first_seen_;  // By key and value.
};

}  // namespace hanse::kv::tikv
