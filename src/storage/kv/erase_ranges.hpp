// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Erasing many rows of a store on a disk so that their space comes back at once.
#pragma once

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

struct KeyRange {  // first <= key < last; both begin with the same tag
  Bytes first, last;
};

// Opens the store in `folder`, and closes it again. Tables that lie within a range are removed unread, which needs no
// free space; then the rest of its column family is written again. It is not atomic: until a call has succeeded, a
// range may hold any rows that it ever held, also erased ones. Errors: those of open_rocksdb().
Result<void> erase_ranges(const std::string& folder, std::span<const KeyRange> ranges);

}  // namespace hanse::kv
