// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/threads.hpp"

#include <thread>
#include <vector>

namespace hanse::commitment {

Threads temporary_threads() {
  const auto for_each = [](std::size_t calls, const std::function<void(std::size_t)>& each) {
    std::vector<std::jthread> others;
    for (std::size_t i = 1; i < calls; ++i) others.emplace_back(std::cref(each), i);
    if (calls > 0) each(0);
  };
  return {std::clamp<std::size_t>(std::thread::hardware_concurrency(), 1, 16), for_each};
}

}  // namespace hanse::commitment
