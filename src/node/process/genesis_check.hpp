// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Members that began from different geneses can agree on nothing, and would only see each other's votes fail. So they
// compare digests when they meet, and where these differ the texts, to tell their operators how (docs/WIRE.md §5).
// Any thread.
#pragma once

#include <mutex>

#include "node/group/network.hpp"
#include "protocol/genesis.hpp"

namespace hanse::node {

class GenesisCheck {
 public:
  using Send = decltype(Network::send);
  GenesisCheck(const Genesis& genesis, Send send);

  void on_peer(const NodeId& peer, bool is_connected);
  // False: the message is not for the group, because it is part of this check or its sender has another genesis.
  bool passes(const NodeId& from, BytesView message);
  std::map<NodeId, std::string> differences() const;

 private:
  std::string difference_to(std::string_view theirs) const;

  const std::string_view consensus_;
  const SharedBytes text_, digest_;  // as messages
  const Send send_;
  mutable std::mutex mutex_;
  std::map<NodeId, std::string> differences_;
};

}  // namespace hanse::node
