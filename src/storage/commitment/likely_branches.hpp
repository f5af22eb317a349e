// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A fold reads its nodes one after the other. Where the store is on other machines, asking for the likely ones together
// beforehand leaves them in its cache.
#pragma once

#include <span>
#include <vector>

#include "crypto/suite.hpp"

namespace hanse::commitment {

// The keys of the upper branches on the ways to these rows of the state, each once. Rows that are neither accounts nor
// slots have none, and where an extension lies between, a key names nothing.
std::vector<Bytes> likely_branches(Suite suite, std::span<const Bytes> rows);

}  // namespace hanse::commitment
