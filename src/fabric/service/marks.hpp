// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Marker files record which channels a node has joined, even if their databases are lost. A peer's mark is empty. An
// orderer's mark has what a restore must know about the newest configuration that the orderer was in.
#pragma once
#include "fabric/config/channel_config.hpp"
#include "node/stores/channel_stores.hpp"

namespace hanse::fabric {

struct OrdererMark {
  std::uint64_t sequence = 0;
  bool is_dispensable = false;  // True if the other consenters form a quorum.
  bool is_shared = false;       // True if the channel has several consenters. Older versions do not record it.
  auto operator<=>(const OrdererMark&) const = default;
};

OrdererMark mark_for(const ChannelConfig& config, bool is_consenter);
std::optional<OrdererMark> read_mark(const node::ChannelFiles& files, const node::ChannelStore& store);

class Marks {
 public:
  using Joined = std::map<node::ChannelStore, std::optional<OrdererMark>>;

  explicit Marks(node::ChannelFiles files) : files_(std::move(files)) {}

  // Writes the marks of `joined`, and removes those of channels that the node has left since the last call. A failed
  // write is retried at the next call.
  void update(const Joined& joined);

 private:
  bool write(const node::ChannelStore& store, const std::optional<OrdererMark>& mark) const;

  const node::ChannelFiles files_;
  Joined written_;
};

}  // namespace hanse::fabric
