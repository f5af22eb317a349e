// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Opening a store on the files of an Env: the machine's, or those of a test that lets the power fail.
#pragma once

#include <rocksdb/env.h>

#include <thread>

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

class EncryptedFiles;

// How many overlapping SST files a column family may have before it is compacted. Reads search all of them. The
// families of rows that are written once are merged by size, like a binary counter: with a limit of n, a row is
// rewritten only a few times until about 2^n flushes have accumulated, and at nearly every flush after that.
struct TableLimits {
  int changing = 16;
  int scattered = 12;
  int dated = 12;
  int unread_dated = 64;  // Applies instead while hardly anything reads the dated rows.
};
constexpr TableLimits kFewTables{8, 8, 3, 3};  // For tests that need compactions after a few writes.

// `env` outlives it. With `encrypted`, whose disk is that of `env`, the files are those.
Result<std::unique_ptr<KvStore>> open_rocksdb_on(rocksdb::Env& env, const std::string& folder,
                                                 const StoreMemory& most = {},
                                                 const std::shared_ptr<EncryptedFiles>& encrypted = nullptr,
                                                 const TableLimits& limits = {});
// What open_rocksdb_on() would say; changes nothing.
Result<void> inspect_rocksdb_on(rocksdb::Env& env, const std::string& folder,
                                const std::shared_ptr<EncryptedFiles>& encrypted, bool reads_all = false);

// See read_rocksdb().
Result<void> read_rocksdb_on(rocksdb::Env& env, const std::string& folder,
                             const std::shared_ptr<EncryptedFiles>& encrypted,
                             const std::function<Result<void>(const Snapshot&)>& use);

// Of a store that was opened here: the thread ends before the store is closed.
void keep_thread(KvStore& store, std::jthread thread);

// Makes the folder, and runs `work` under the lock of its store. Errors: in_use, io, and those of `work`.
Result<void> with_lock(rocksdb::Env& env, const std::string& folder, const std::function<Result<void>()>& work);

}  // namespace hanse::kv
