// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The threads that may share a trie update. They affect only its speed.
#pragma once

#include <algorithm>
#include <functional>

namespace hanse::commitment {

struct Threads {
  std::size_t count = 1;
  // Calls each(i) for 0 <= i < calls, on any threads, and returns when all calls have ended.
  std::function<void(std::size_t calls, const std::function<void(std::size_t)>& each)> for_each = {};

  // Divides `size` items into at most one range per thread, of at least `size_min` items, and calls each(first, end).
  void for_each_range(std::size_t size, std::size_t size_min,
                      const std::function<void(std::size_t first, std::size_t end)>& each) const {
    const std::size_t ranges = std::min(count, size / size_min);
    if (ranges < 2) each(0, size);
    else for_each(ranges, [&](std::size_t i) { each(size * i / ranges, size * (i + 1) / ranges); });
  }
};

// Returns threads that are started for each loop, one per core. They suit long work outside a running group.
Threads temporary_threads();

}  // namespace hanse::commitment
