// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The source of keys and nonces. The caller supplies it, so that this module stays pure and tests are repeatable.
#pragma once

#include <functional>

#include "base/bytes.hpp"

namespace hanse::privacy {

// Returns `size` bytes that nobody can predict.
using RandomSource = std::function<Bytes(std::size_t size)>;

}  // namespace hanse::privacy
