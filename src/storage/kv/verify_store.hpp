// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <string>

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

// As inspect_rocksdb(), and it checks every block of every table, which takes as long as reading them.
Result<void> verify_rocksdb(const std::string& folder);

// Calls `read` with the contents of a closed database, such as a backup, without changing any of its files. If it is
// encrypted, the keys are those that apply to `node_database`, as if it had been copied there.
Result<void> read_rocksdb(const std::string& folder, const std::string& node_database,
                          const std::function<Result<void>(const Snapshot&)>& read);

}  // namespace hanse::kv
