// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lengths and byte strings in SCALE, the encoding of Liquid contracts. Only lengths below 2^30 are supported, and only
// in their shortest form.
#pragma once

#include <optional>

#include "base/bytes.hpp"

namespace hanse::scale {

void append_compact(Bytes& out, std::size_t length);
void append_bytes(Bytes& out, BytesView bytes);

// These remove one item from the front of `input`. They return nothing if it is truncated or not in the shortest form.
std::optional<std::size_t> read_compact(BytesView& input);
std::optional<BytesView> read_bytes(BytesView& input);

}  // namespace hanse::scale
