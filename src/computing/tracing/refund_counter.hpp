// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tracks a transaction's total gas refund. An instruction reports only the refund of its own frame.
#pragma once

#include <vector>

#include "computing/vm/tracer.hpp"

namespace hanse::tracing {

class RefundCounter {
 public:
  void clear() { *this = {}; }
  void enter() { before_.push_back(refund_); }
  void leave() { before_.pop_back(); }
  std::size_t depth() const { return before_.size(); }
  std::int64_t at(const vm::Instruction& next) { return refund_ = before_.back() + next.refund; }

 private:
  std::vector<std::int64_t> before_;  // The total on entry to each active frame.
  std::int64_t refund_ = 0;
};

}  // namespace hanse::tracing
