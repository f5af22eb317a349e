// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a channel's envelopes pass through the core that orders a group's transactions, and what block comes of a
// proposal. The core knows an envelope by its hash and a weight, its share of a block's preferred bytes; a
// configuration weighs a whole block, and so stands alone.
#pragma once
#include "fabric/config/channel_config.hpp"
#include "protocol/scheduling.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kEnvelopeBytesMax = 16u << 20;  // whatever the channel allows

using EnvelopeBytes = std::shared_ptr<const std::string>;  // shared by the pool's bodies and the proposals that list it

GroupConfig group_config_of(const ChannelConfig& config, const Hash& genesis);
TxSummary summary_of(std::string_view envelope, const ChannelConfig& config);

// What the consenters agree on, and sign.
struct BlockSeal {
  std::uint64_t number = 0;
  Hash previous_hash, data_hash;
  std::uint64_t last_config = 0;

  BlockHeader header() const;  // block 0 has no previous hash
  Hash hash() const;           // the core's hash of a header
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.previous_hash), field(3, self.data_hash), field(4, self.last_config);
  }
};

struct CutBlock {
  BlockSeal seal;
  std::vector<std::uint32_t> left_out;  // places in the proposal
  std::vector<std::uint32_t> deferred;  // those of them that wait for another block
  ConfigPtr next_config;                // null: it stays
};

// An envelope is left out if its writer may not write, or if it is a configuration that does not follow from the
// present one: both may have changed while it waited. Under Raft the signature that one consenter checked is believed.
// One above the absolute size is left out too. What a leader proposes beyond the preferred bytes, and a configuration
// that it does not propose alone, is deferred: it cannot make a large block, nor get rid of an envelope that way.
CutBlock cut_block(const ChannelConfig& config, const BlockSeal& parent, std::span<const EnvelopeBytes> envelopes,
                   SignatureCache& cache);

const char* writers_of(const ChannelConfig& config);  // the policy

}  // namespace hanse::fabric
