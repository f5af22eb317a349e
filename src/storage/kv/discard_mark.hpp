// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A discard mark removes old entries from an open database. It is an ordinary entry, so it is atomic with its batch and
// reaches a standby. It allows the database to drop the entries of one tag whose keys continue with a number in a
// range. Until the mark is erased, a read of such an entry may find any value that the entry ever had, or none.
// Snapshots that are older than the mark are not affected. Only RocksDB acts on marks, and only for tags with
// Rows::rising.
//
// Deleting the entries one by one would put old and new keys into the same SST files. Those files would overlap all
// others, and compactions would rewrite the whole column family again and again.
#pragma once

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

// Marks sort before the entries that they cover, so a copy in key order replaces a stale mark first.
inline constexpr std::uint8_t kDiscardMarkTag = 0x80;

inline Bytes discard_mark_key(std::uint8_t tag) { return {kDiscardMarkTag, tag}; }

// Replaces the tag's mark with one for the numbers in [first, end). To write such entries again, erase the mark first.
inline void put_discard_mark(WriteBatch& batch, std::uint8_t tag, std::uint64_t first, std::uint64_t end) {
  Bytes range;
  append_be(range, first);
  append_be(range, end);
  batch.put(discard_mark_key(tag), range);
}

}  // namespace hanse::kv
