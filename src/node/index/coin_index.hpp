// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The coin movements in the index (docs/internals/storage/console.md). They are stored because the node can derive them
// only while it keeps the block's state. They have their own last block, so they can be added to an existing index, and
// a slow execution does not delay the other entries. Functions that read the database can fail with io or corrupt.
#pragma once

#include "access/port/caller.hpp"
#include "node/index/index_rows.hpp"
#include "protocol/assets/coin_movement.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::node::index {

struct CoinCoverage {
  BlockNumber last = -1;
  std::vector<std::pair<BlockNumber, BlockNumber>> gaps;  // the first and last block of ranges that may lack movements

  bool covers(BlockNumber block) const;
  static void fields(auto& self, auto&& field) { field(1, self.last), field(2, self.gaps); }
};

// Requests the movements of one page of blocks from `first` on. Errors: not_found if the node lacks block `first`.
Result<std::vector<BlockCoins>> request_coins(const port::Caller<port::NodePort>& node, BlockNumber first,
                                              BlockNumber last);

// Returns the writes that index the next blocks up to `last`, and advances `coverage`.
Result<kv::WriteBatch> index_coins(const port::Caller<port::NodePort>& node, BlockNumber last, CoinCoverage& coverage);

Result<CoinCoverage> read_coin_coverage(const kv::Snapshot& rows);
Result<std::vector<CoinMovement>> read_movements(const kv::Snapshot& rows, Position transaction);
Result<U256> read_genesis_balance(const kv::Snapshot& rows, const Address& account);

}  // namespace hanse::node::index
