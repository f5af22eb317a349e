// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the orderers and the clients of one run share.
#pragma once

#include "sim/channel/block_watch.hpp"
#include "sim/channel/consenter_keys.hpp"

namespace hanse::channel {

struct Channel {
  const ChannelHistory history;
  const ConsenterKeys keys;
  BlockWatch blocks{history};

  bool names(const fabric::ChannelConfig& config, NodeNumber node) const {
    return std::ranges::count(config.consenters, keys.id(node), &fabric::ConsenterEntry::vote_key) > 0;
  }
  bool is_consenter(NodeNumber node) const { return names(blocks.config(), node); }  // by the newest block
};

}  // namespace hanse::channel
