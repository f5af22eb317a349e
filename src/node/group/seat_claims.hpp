// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A candidate's part in a rotation (protocol/rotation.hpp). While it is this node's turn, its claim goes to the working
// sealers again and again. The claim bypasses the node's own pool, which may be full. On the group strand.
#pragma once

#include "node/group/peers/network.hpp"
#include "protocol/group_config.hpp"

namespace hanse::node {

class SeatClaims {
 public:
  // The message to send now; null: none. `config` is in force above block `head`.
  SharedBytes due(const GroupConfig& config, BlockNumber head, const KeyPair& key, TimeMs now_ms);

 private:
  SharedBytes message_;
  Epoch epoch_ = 0;              // in which it was made
  BlockNumber block_limit_ = 0;  // the last block that may hold it
  TimeMs sent_ms_ = 0;
};

}  // namespace hanse::node
