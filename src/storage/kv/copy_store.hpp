// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Copies a database entry by entry, so that the source and the target may use different engines.
#pragma once

#include "base/progress.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

struct StoreDigest {
  std::uint64_t entry_count = 0, byte_count = 0;
  std::uint64_t checksum = 0;  // Of all keys and values, in order.
  bool operator==(const StoreDigest&) const = default;
};

// Copies all entries into an empty database, except those that describe one copy (kFormatTag). It then reads the
// target back, and fails with corrupt if that differs. On success the target is durable.
Result<StoreDigest> copy_store(const Snapshot& from, KvStore& to, const OnProgress& on_progress = {});

// Returns true if a write may succeed once the database has been settled.
inline bool is_write_buffer_full(const Error& error) {
  return error.code == Code::io && error.cause == Cause::tikv_failure;
}

// Waits until a database on TiKV has flushed all its writes to the cluster. Fails if the cluster is unavailable.
Result<void> flush_all(KvStore& store);

}  // namespace hanse::kv
