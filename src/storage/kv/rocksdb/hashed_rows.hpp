// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A hash-table memtable for RocksDB. With random keys, searching the default skip list takes most of a write's time.
// This memtable finds an entry by the hash of its key and sorts the entries once, at the flush. One thread writes, and
// any thread may read concurrently without a lock.
#pragma once

#include <rocksdb/memtablerep.h>

#include <memory>

#include "base/seeded_hash.hpp"

namespace hanse::kv {

struct HashedKeys {
  unsigned first_ordered =
      0x100;                   // Keys whose first byte is at least this value go into a skip list, for ordered reads.
  bool are_versioned = false;  // Keys end in a block number (Rows::dated). The versions of a key are kept together.
  std::uint64_t (*hash)(BytesView) = [](BytesView key) { return seeded_hash(key); };
};

// Returns a versioned key without its block number. A shorter key is returned unchanged.
BytesView without_version(BytesView key);

std::shared_ptr<rocksdb::MemTableRepFactory> hashed_rows(const HashedKeys& keys);

}  // namespace hanse::kv
