// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Divides the channels' part of a node's memory budget. A database cannot shrink while it is open, so the sizes are
// fixed at startup, and leave room for channels that the node joins later.
#pragma once
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

struct ChannelMemory {
  kv::StoreMemory database;           // For each database. A channel has one at the peer and one at the orderer.
  std::size_t pool_bytes = 0;         // For the pending envelopes of each channel at the orderer.
  std::size_t channel_count_max = 0;  // More channels still run, but exceed the budget.

  static ChannelMemory divide(std::size_t bytes, std::size_t channel_count);
};

}  // namespace hanse::fabric
