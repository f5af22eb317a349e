// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives a block's coin movements and token names from the state. Any thread may call these functions.
#pragma once

#include <map>

#include "node/queries/state_point.hpp"
#include "protocol/assets/coin_movement.hpp"
#include "protocol/assets/token_events.hpp"

namespace hanse::node {

// The result has a gap if the state before the block is no longer kept.
Result<BlockCoins> block_coins(const ViewPtr& view, const BlockHeader& header, std::span<const Receipt> receipts);

// Calls the tokens of consecutive blocks. One thread at a time may use a reader.
class TokenReader {
 public:
  explicit TokenReader(ViewPtr view) : view_(std::move(view)), events_(view_->config().suite) {}

  // Describes the emitters of transfer events, and the other tokens that the block may have initialised or renamed.
  Result<BlockTokens> read(const BlockHeader& header, std::span<const Receipt> receipts);

 private:
  ViewPtr view_;
  TokenEvents events_;
  std::map<Address, TokenInfo> latest_;  // for the blocks whose state is no longer kept
};

}  // namespace hanse::node
