// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What making and restoring an archive have in common: both move Tag::first_whole of a ledger that no node has open,
// one file at a time. The views of that ledger do not learn of it, so it is opened again for whatever follows.
#pragma once

#include <functional>

#include "storage/ledger/ledger.hpp"

namespace hanse::node::archive {

struct Moved {
  BlockNumber first_whole = 1;                                     // of the ledger, afterwards
  BlockNumber block_count = 0;                                     // that left it, or came back
  std::uint64_t file_count = 0, transaction_count = 0, bytes = 0;  // of the files with those blocks
};

// Is called each time before first_whole changes; after an error it does not.
using BeforeMove = std::function<Result<void>()>;

inline BlockNumber first_whole_of(const ledger::LedgerView& view) {
  return std::max<BlockNumber>(view.first_whole(), 1);
}

// Durable when it returns, together with all earlier writes.
inline Result<void> write_first_whole(ledger::Ledger& ledger, BlockNumber number, const BeforeMove& before_move) {
  if (before_move)
    if (auto ready = before_move(); !ready) return ready;
  kv::WriteBatch batch;
  if (number > 1) batch.put(ledger::key_of(ledger::Tag::first_whole), ledger::number_value(number));
  else batch.erase(ledger::key_of(ledger::Tag::first_whole));
  return ledger.write(batch, true);
}

}  // namespace hanse::node::archive
