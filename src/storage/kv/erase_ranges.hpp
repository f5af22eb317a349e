// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Erases key ranges of a database and reclaims their disk space immediately.
#pragma once

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

struct KeyRange {  // first <= key < last; both begin with the same tag
  Bytes first, last;
};

// Opens the database, erases the ranges and closes it. SST files within a range are deleted unread, which needs no free
// space; the rest of the column family is then rewritten. This is not atomic: until a call succeeds, a range may
// contain any entries that it ever had, even erased ones. Fails as open_rocksdb() does.
Result<void> erase_ranges(const std::string& folder, std::span<const KeyRange> ranges);

}  // namespace hanse::kv
