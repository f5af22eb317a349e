// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Members that began from different geneses can agree on nothing, and would only see each other's votes fail. So they
// compare digests when they meet, and where these differ the texts, to tell their operators how (docs/WIRE.md §5).
// For the group a peer with another genesis is not connected, so that no quorum counts it. Any thread.
#pragma once

#include <mutex>
#include <set>

#include "node/group/peers/network.hpp"
#include "protocol/genesis.hpp"

namespace hanse::node {

class GenesisCheck {
 public:
  using Send = decltype(Network::send);
  using OnPeer = std::function<void(const NodeId& peer, bool is_connected)>;
  GenesisCheck(const Genesis& genesis, Send send, OnPeer notify_group);

  void on_peer(const NodeId& peer, bool is_connected);
  // False: the message is not for the group, because it is part of this check or its sender has another genesis.
  bool passes(const NodeId& from, BytesView message);
  std::map<NodeId, std::string> differences() const;

 private:
  void compare(const NodeId& from, BytesView message);
  std::string difference_to(std::string_view theirs) const;
  void update_group(const NodeId& peer);

  const std::string_view consensus_;
  const SharedBytes text_, digest_;  // as messages
  const Send send_;
  const OnPeer notify_group_;
  mutable std::mutex mutex_;  // of the next two
  std::set<NodeId> connected_;
  std::map<NodeId, std::string> differences_;
  std::mutex notify_mutex_;  // of the next one; held while the group is told, which may ask for differences()
  std::set<NodeId> heard_;
};

}  // namespace hanse::node
