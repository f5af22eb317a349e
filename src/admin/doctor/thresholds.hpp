// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a node needs from its machine. `hanse doctor` and `hanse deploy check` share these limits.
#pragma once

#include <chrono>
#include <cstdint>

namespace hanse::admin {

constexpr auto kClockTolerance = std::chrono::seconds(5);

// Returns how many files a node's stores, peers and clients may have open at the same time.
std::uint64_t open_files_needed(std::size_t group_count);

}  // namespace hanse::admin
