// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Claims a seat in a rotating committee (protocol/rotation.hpp). While this node is the next candidate, it repeatedly
// sends its claim to the working sealers. The claim bypasses the node's own pool, which may be full. Only the group's
// strand uses this class.
#pragma once

#include "node/group/peers/network.hpp"
#include "protocol/group_config.hpp"

namespace hanse::node {

class SeatClaims {
 public:
  // Returns the message to send now, or null, and records it as sent. `config` applies to the block after `head`.
  SharedBytes due(const GroupConfig& config, BlockNumber head, const KeyPair& key, TimeMs now_ms);

 private:
  SharedBytes message_;
  Epoch epoch_ = 0;              // The epoch in which the claim was created.
  BlockNumber block_limit_ = 0;  // The last block that may include the claim.
  TimeMs sent_ms_ = 0;
};

}  // namespace hanse::node
