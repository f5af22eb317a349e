// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <cstdint>

namespace hanse::kv {

// The first byte of rows that change and consist mostly of hashes. A store may keep them apart, and not compress them.
constexpr std::uint8_t kHashesTag = 0x96;

}  // namespace hanse::kv
