// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proposals, emergency freezes, acts and suspensions end with a block or, under Feature::timed_governance, at a time.
// Each stores both: a time of 0 means that only the block counts, and kNoLastBlock that only the time does.
#pragma once

#include <fmt/format.h>

#include <algorithm>

#include "computing/precompiled/frozen_text.hpp"
#include "protocol/types.hpp"

namespace hanse::precompiled {

constexpr std::int64_t kSecondsInDay = 86'400;
constexpr BlockNumber kNoLastBlock = (BlockNumber{1} << 53) - 1;  // The largest integer that JavaScript reads exactly.

// The block in which a deadline is checked. Times are seconds since 1970-01-01 UTC.
struct Moment {
  BlockNumber number = 0;
  std::int64_t time_s = 0;
};

struct Deadline {
  BlockNumber last_block = 0;
  std::int64_t time_s = 0;

  static Deadline at_time(std::int64_t time_s) { return {kNoLastBlock, std::min<std::int64_t>(time_s, kTimeMax)}; }
  bool is_timed() const { return time_s != 0; }
  bool has_passed(const Moment& now) const { return now.number > last_block || (is_timed() && now.time_s > time_s); }
  // Returns "block 12" or "2027-01-31T12:00:00Z".
  std::string text() const { return is_timed() ? format_block_time(time_s) : fmt::format("block {}", last_block); }

  static constexpr std::int64_t kTimeMax = 253'402'300'799;  // The end of the year 9999.
};

// A length of time, or of blocks if `seconds` is 0.
struct Period {
  BlockNumber blocks = 0;
  std::int64_t seconds = 0;

  Deadline after(const Moment& start) const {
    return seconds != 0 ? Deadline::at_time(start.time_s + seconds) : Deadline{start.number + blocks};
  }
};

}  // namespace hanse::precompiled
