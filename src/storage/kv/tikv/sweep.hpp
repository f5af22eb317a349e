// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The garbage collector. It cycles through the cluster's versions and deletes those that no reader can request.
//
// A key's newest version is kept even if it is a tombstone. A put from a deposed process or a timed-out request may
// arrive at any later time, and would otherwise resurrect the value.
#pragma once

#include "storage/kv/tikv/sweep_hold.hpp"

namespace hanse::kv::tikv {

bool is_written_once(BytesView key);  // The sweep skips these keys.

class Sweep {
 public:
  Sweep(const Client& client, std::span<const Gap> gaps, Bytes position, std::chrono::milliseconds hold_expiry)
      : client_(client), gaps_(gaps), holds_(hold_expiry), position_(std::move(position)) {}

  // Visits about `count` versions, stopping at the end of the cycle. Less than a page is carried over to the next call.
  // No reader may be before the horizon. It does nothing while there is a hold.
  Result<void> advance(std::size_t count, const Horizon& horizon);
  const Bytes& position() const { return position_; }

 private:
  // Returns the number of versions visited.
  Result<std::size_t> sweep_page(const RawRange& range, const Horizon& horizon);

  const Client& client_;
  const std::span<const Gap> gaps_;
  HoldWatcher holds_;
  Bytes position_;
  std::optional<Version> newest_;  // the last one met that is the newest of its key at the horizon
  std::size_t credit_ = 0;
};

}  // namespace hanse::kv::tikv
