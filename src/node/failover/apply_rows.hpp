// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The standby's side of replication: one message of the primary goes into a store.
#pragma once

#include "node/failover/messages.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::failover {

// A message that owns its rows.
struct ReceivedRows {
  Rows head;  // without rows
  kv::WriteBatch rows;
};

// Errors: bad_frame, for a key that is not replicated, or a range whose rows do not rise within it.
Result<ReceivedRows> receive_rows(Rows message);

// Nothing is synced. Of a range only what differs is written, so a store that was a copy before takes few writes.
Result<void> apply_rows(kv::KvStore& store, const ReceivedRows& received);

}  // namespace hanse::failover
