// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An answer that takes long to make and may be a moment old: one is made for all who ask meanwhile. Any thread.
#pragma once

#include <memory>
#include <mutex>

#include "protocol/types.hpp"

namespace hanse::node {

template <class Answer>
class TtlCache {
 public:
  explicit TtlCache(TimeMs moment_ms) : moment_ms_(moment_ms) {}

  std::shared_ptr<const Answer> find(TimeMs now_ms) const {   // null: none is young enough
    const std::lock_guard lock(mutex_);
    return now_ms - made_ms_ < moment_ms_ ? answer_ : nullptr;
  }
  std::shared_ptr<const Answer> keep(Answer answer, TimeMs now_ms) {
    auto made = std::make_shared<const Answer>(std::move(answer));
    const std::lock_guard lock(mutex_);
    made_ms_ = now_ms;
    return answer_ = std::move(made);
  }

 private:
  const TimeMs moment_ms_;
  mutable std::mutex mutex_;
  std::shared_ptr<const Answer> answer_;   // shared with those who were given it
  TimeMs made_ms_ = 0;
};

}  // namespace hanse::node
