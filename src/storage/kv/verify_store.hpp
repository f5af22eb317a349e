// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <string>

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

// As inspect_rocksdb(), and it checks every block of every table, which takes as long as reading them.
Result<void> verify_rocksdb(const std::string& folder);

// Reads one table file of an open database from the disk, and checks its blocks. Start with a `position` of 0, and call
// it until it returns false. The database must come from open_rocksdb(). Any thread. Errors: corrupt, io;
// they do not set KvStore::broken().
Result<bool> verify_next_table(const KvStore& store, std::uint64_t& position);

// Calls `read` with the contents of a closed database, such as a backup, without changing any of its files. If it is
// encrypted, the keys are those that apply to `node_database`, as if it had been copied there.
Result<void> read_rocksdb(const std::string& folder, const std::string& node_database,
                          const std::function<Result<void>(const Snapshot&)>& read);

}  // namespace hanse::kv
