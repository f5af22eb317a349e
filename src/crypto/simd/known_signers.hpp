// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signatures of keys that are known and sign often: the votes and header signatures of a group's sealers. Tables of each key's
// multiples take the doublings out of a check, and the eight lanes share it, so that a single one gains too.
#pragma once

#include <vector>

#include "crypto/simd/engine.hpp"
#include "crypto/suite.hpp"

namespace hanse::lanes {

// True: that signature holds, exactly as recovering its signer would find. False shows nothing. From any thread.
std::vector<bool> verify_known(Suite suite, std::span<const SignedBy> signatures, const Engine& engine);

}  // namespace hanse::lanes
