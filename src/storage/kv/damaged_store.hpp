// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds damage in a RocksDB database, and reads or repairs a closed one that has some
// (docs/internals/storage/durability.md §5).
#pragma once

#include "storage/kv/erase_ranges.hpp"

namespace hanse::kv {

// Verifies the SST files slowly in the background, so that broken() also reports damage that nothing has read yet.
// `store` must come from open_rocksdb().
void start_scrubbing(KvStore& store);

// Opens the database for reading, even if SST files are missing or a log is damaged. A read fails if it needs a damaged
// part of an SST file. broken() is set if writes may be missing, in which case reads may return outdated values.
Result<std::unique_ptr<KvStore>> open_damaged_rocksdb(const std::string& folder);

// Replaces the entries in `range`, which must cover `file`, with those that `rows` has there, and then removes the
// file. After a crash, each key has its old or its new value. Does nothing if the database has no such file.
Result<void> replace_damaged_file(const std::string& folder, const DamagedFile& file, const KeyRange& range,
                                  const Snapshot& rows);

}  // namespace hanse::kv
