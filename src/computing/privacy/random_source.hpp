// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where keys and nonces come from. The caller brings it, so this module stays pure and tests can be repeated.
#pragma once

#include <functional>

#include "base/bytes.hpp"

namespace hanse::privacy {

// Returns `size` bytes that nobody can predict.
using RandomSource = std::function<Bytes(std::size_t size)>;

}  // namespace hanse::privacy
