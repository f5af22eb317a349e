// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Many messages hashed at once, each into the digest of the same place. Messages of one length cost least: eight neighbours
// (sixteen for SM3) take as long as the longest of them.
#pragma once

#include <span>

#include "base/bytes.hpp"
#include "crypto/simd/engine.hpp"

namespace hanse::lanes {

void keccak256_each(std::span<const BytesView> messages, std::span<Hash> digests, const Engine& engine);
void sm3_each(std::span<const BytesView> messages, std::span<Hash> digests, const Engine& engine);

}  // namespace hanse::lanes
