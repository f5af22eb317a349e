// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The marks by which a node remembers its channels when their stores are gone (node/folder/channel_stores.hpp). That of
// a peer is empty. That of an orderer says what a restore must know of the newest configuration that it was in.
#pragma once
#include "fabric/config/channel_config.hpp"
#include "node/folder/channel_stores.hpp"

namespace hanse::fabric {

struct OrdererMark {
  std::uint64_t sequence = 0;
  bool is_dispensable = false;  // the other consenters are a quorum
  bool is_shared = false;       // the channel has several consenters; older versions do not record this
  auto operator<=>(const OrdererMark&) const = default;
};

OrdererMark mark_for(const ChannelConfig& config, bool is_consenter);
std::optional<OrdererMark> read_mark(const node::ChannelFiles& files, const node::ChannelStore& store);

class Marks {
 public:
  using Joined = std::map<node::ChannelStore, std::optional<OrdererMark>>;

  explicit Marks(node::ChannelFiles files) : files_(std::move(files)) {}

  // Marks these, and removes the marks of those that have left since the last call. A mark that cannot be written is
  // tried again at the next call.
  void keep(const Joined& joined);

 private:
  bool write(const node::ChannelStore& store, const std::optional<OrdererMark>& mark) const;

  const node::ChannelFiles files_;
  Joined written_;
};

}  // namespace hanse::fabric
