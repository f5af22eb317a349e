// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Detects peers with a different genesis, which would otherwise show up only as invalid votes. Members compare digests
// on connecting; on a mismatch they exchange the texts to report the difference (docs/internals/wire/peers.md §5). The
// group sees such a peer as disconnected, so no quorum counts it. Thread-safe.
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
  // Handles the messages of this check. Returns true for any other message, unless its sender has another genesis.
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
  mutable std::mutex mutex_;  // Guards the next two members.
  std::set<NodeId> connected_;
  std::map<NodeId, std::string> differences_;
  std::mutex notify_mutex_;  // Guards heard_. Held while notifying the group, which may call differences().
  std::set<NodeId> heard_;
};

}  // namespace hanse::node
