// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies that a block comes from a channel's orderers.
#pragma once
#include "fabric/config/channel_config.hpp"

namespace hanse::fabric {

// Fails with refused unless the block matches its data hash and satisfies BlockValidation. `config` is the
// configuration before the block. The caller must check the block's number and previous hash.
Result<void> verify_block(const Block& block, const ChannelConfig& config, SignatureCache& cache);

}  // namespace hanse::fabric
