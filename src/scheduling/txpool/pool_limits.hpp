// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The configurable limits of the transaction pool (txpool.hpp).
#pragma once

#include <cstdint>

#include "protocol/types.hpp"

namespace hanse::txpool {

struct PoolLimits {
  std::size_t count_max = 15'000;      // that wait when a client's is taken; peers may bring twice as many
  std::size_t bytes_max = 256u << 20;  // of encoded bodies. Behind a missing nonce: a quarter of each
  std::size_t per_sender_max = 1'000;  // web3: nonces a sender may have waiting
  TimeMs expiry_ms = 600'000;
  std::uint64_t nonce_gap_max = 1'000;
};

}  // namespace hanse::txpool
