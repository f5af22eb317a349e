// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The standby's side of replication: applies one message from the primary to a database.
#pragma once

#include "node/failover/messages.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::failover {

// A message that owns its rows.
struct ReceivedRows {
  Rows head;  // The message without its rows.
  kv::WriteBatch rows;
};

// Validates the message and copies its rows, adding the write count to a batch. Errors: bad_frame if a key is not a
// replicated one, or if the keys of a range are outside it or not ascending.
Result<ReceivedRows> receive_rows(Rows message);

// Writes the rows without syncing. For a range it writes only the differences, so updating an earlier copy is cheap.
Result<void> apply_rows(kv::KvStore& store, const ReceivedRows& received);

}  // namespace hanse::failover
