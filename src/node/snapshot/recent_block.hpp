// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a member must know of each of the last blocks to take part: its header, its proposal, and the nonces of its
// native transactions. The hash of the header commits to all of it.
#pragma once

#include "storage/ledger/ledger_view.hpp"

namespace hanse::node::snapshot {

struct RecentBlock {
  BlockHeader header;
  Proposal proposal;
  std::vector<EncodedTransaction> ran;  // with their senders; none where no native one is among them
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.proposal), field(3, self.ran); }
};

BlockNumber recent_block_count(const GroupConfig& config);

// `snapshot` is the number of the last one. Of a block more than `block_limit_span` before it, whose transactions no
// pool remembers, the proposal has its head alone.
Result<RecentBlock> read_recent_block(const ledger::LedgerView& view, BlockNumber snapshot, BlockNumber number);

// Answers the nonce keys, one after another. Errors: bad_encoding.
Result<Bytes> check_recent_block(const GroupConfig& config, BlockNumber snapshot, const Hash& hash,
                                 const RecentBlock& block);

}  // namespace hanse::node::snapshot
