// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A copy of a store that is open, as of one moment. RocksDB's own Checkpoint would write the copy through the files of
// the store, whose logs count on being begun by one thread (ordered_logs.hpp); here they are only read.
#pragma once

#include <string>

#include "base/result.hpp"

namespace rocksdb {
class DB;
}

namespace hanse::kv {

class EncryptedFiles;

// Into `folder`, which is made, on the same disk: tables never change and are linked, the rest is copied as far as it
// counts. What was written last may lack its end, as after a crash. Any thread. Errors: io; then nothing is left there.
// The copy of a store with `encrypted` files has its data keys.
Result<void> copy_live_files(rocksdb::DB& db, EncryptedFiles* encrypted, const std::string& folder);

}  // namespace hanse::kv
