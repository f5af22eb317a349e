// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a frame's memory before the current instruction has expanded it.
#pragma once

#include <algorithm>
#include <optional>

#include "base/bytes.hpp"
#include "base/uint256.hpp"

namespace hanse::tracing {

// Pads with zeros beyond the end. Like geth, it returns nothing if that would take more than 1 MiB.
inline std::optional<Bytes> memory_slice(BytesView memory, const U256& offset, const U256& size) {
  constexpr std::size_t kBeyondMax = 1u << 20;
  if (size.is_zero()) return Bytes();
  if (!offset.fits_u64() || !size.fits_u64()) return std::nullopt;
  const std::uint64_t limit = memory.size() + kBeyondMax, from = offset.limbs[0], count = size.limbs[0];
  if (from > limit || count > limit - from) return std::nullopt;
  Bytes slice(count);
  if (from < memory.size())
    std::ranges::copy(memory.subspan(from, std::min(count, memory.size() - from)), slice.begin());
  return slice;
}

}  // namespace hanse::tracing
