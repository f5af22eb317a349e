// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A BFT consenter that has lost its votes may vote again only after the others have ordered two windows of blocks
// (docs/internals/pbft/recovery.md). An idle group makes empty blocks for it, but Fabric's peers stop at an empty
// block. So in a channel the consenter submits envelopes of its own, which any orderer accepts and any peer marks
// invalid.
#pragma once
#include "fabric/config/channel_config.hpp"
#include "protocol/types.hpp"

namespace hanse::fabric {

class RecoveryEnvelopes {
 public:
  static constexpr TimeMs kIdleMs = 100;
  // The limit for each configuration. A Byzantine consenter could otherwise make the ledger grow forever.
  static constexpr std::size_t kCountMax = 32;

  // Returns the next envelope if the height has not changed for kIdleMs. Call it only while the consenter waits for
  // blocks that the others can order. Returns nothing if the channel would drop the envelope, leaving its block empty.
  std::optional<Envelope> take(const ChannelConfig& config, const Signer& orderer, std::uint64_t height, TimeMs now_ms);

 private:
  std::uint64_t sequence_ = 0, height_ = 0;
  std::size_t count_ = 0;
  TimeMs due_ms_ = 0;
};

}  // namespace hanse::fabric
