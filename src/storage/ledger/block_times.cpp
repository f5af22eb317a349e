// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/block_times.hpp"

namespace hanse::ledger {
namespace {

constexpr TimeMs kSamplesPerPeriod = 256;

Result<TimeMs> time_of_block(const LedgerView& view, BlockNumber number) {
  const auto found = view.header(number);
  if (found) return found->header.timestamp_ms;
  return found.error().code == Code::not_found ? Result<TimeMs>(0) : pass(found);
}

}  // namespace

Result<BlockNumber> block_at_time(const LedgerView& view, BlockNumber first, TimeMs time_ms) {
  for (BlockNumber last = view.head().number; first < last;) {
    const BlockNumber middle = last - ((last - first) / 2);
    const TimeMs middle_ms = TRY(time_of_block(view, middle));
    if (middle_ms <= time_ms) first = middle;
    else last = middle - 1;
  }
  return first;
}

Result<TrailingPeriod> TrailingPeriod::load(const LedgerView& view, BlockNumber first, TimeMs length_ms) {
  TrailingPeriod period;
  period.length_ms_ = length_ms;
  const Head& head = view.head();
  first = TRY(block_at_time(view, first, head.time_ms - length_ms));
  const BlockNumber step = ((head.number - first) / kSamplesPerPeriod) + 1;
  for (BlockNumber number = first; number <= head.number; number += step)
    period.samples_.push_back({number, TRY(time_of_block(view, number))});
  return period;
}

void TrailingPeriod::add(BlockNumber number, TimeMs time_ms) {
  if (time_ms - samples_.back().time_ms >= length_ms_ / kSamplesPerPeriod) samples_.push_back({number, time_ms});
  while (samples_.size() > 1 && samples_[1].time_ms <= time_ms - length_ms_) samples_.pop_front();
}

}  // namespace hanse::ledger
