// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/transport/channel_memory.hpp"

#include <algorithm>

namespace hanse::fabric {
namespace {

constexpr std::size_t kSpareChannels = 3;
// Half of a channel's share is its pool, which must hold the largest envelope.
constexpr std::size_t kChannelShareMin = 32U << 20, kChannelShareMax = 512U << 20;

}  // namespace

ChannelMemory ChannelMemory::divide(std::size_t bytes, std::size_t channel_count) {
  const std::size_t share = std::clamp(bytes / (channel_count + kSpareChannels), kChannelShareMin, kChannelShareMax);
  const std::size_t fifth = share / 4 / 5;
  return {.database = {.cache_bytes = 2 * fifth, .write_buffer_bytes = 3 * fifth},
          .pool_bytes = share / 2,
          .channel_count_max = bytes / share};
}

}  // namespace hanse::fabric
