// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A database as RocksDB opens it with our options (open_rocksdb.cpp), before it is wrapped in a KvStore.
#pragma once

#include "storage/kv/rocksdb/compaction_room.hpp"
#include "storage/kv/rocksdb/encryption/encrypted_files.hpp"
#include "storage/kv/rocksdb/ordered_logs.hpp"
#include "storage/kv/rocksdb/rocks_store.hpp"
#include "storage/kv/rocksdb/store_env.hpp"
#include "storage/kv/rocksdb/table_merger.hpp"

namespace hanse::kv {

inline std::shared_ptr<rocksdb::FileSystem> files_of(rocksdb::Env& disk,
                                                     const std::shared_ptr<EncryptedFiles>& encrypted) {
  return encrypted ? encrypted : disk.GetFileSystem();
}

// A store as RocksDB opened it; closed from the last member to the first.
struct Opened {
  Opened(rocksdb::Env& below, const std::shared_ptr<EncryptedFiles>& files, const Diagnosis& diagnosis)
      : encrypted(files.get()),
        logs(std::make_shared<OrderedLogs>(files_of(below, files))),
        room(std::make_shared<CompactionRoom>(logs)),
        merger(*room, diagnosis),
        env(below, room, [this] { merger.run(); }) {}
  ~Opened() { merger.stop(); }
  EncryptedFiles* const encrypted;  // null: it is plain; the next member owns it
  const std::shared_ptr<OrderedLogs> logs;
  const std::shared_ptr<CompactionRoom> room;  // RocksDB's listener holds it too
  TableMerger merger;
  StoreEnv env;
  SequenceCheck sequence_check;
  std::shared_ptr<std::atomic<std::uint64_t>> forgotten_below = std::make_shared<std::atomic<std::uint64_t>>(0);
  std::unique_ptr<rocksdb::DB> db;
  std::unique_ptr<Families> families;
  Families::OptionsOf options_of;
};

enum class OpenMode : std::uint8_t { write, replace_files, read, read_damaged };

Result<std::unique_ptr<Opened>> open_with(rocksdb::Env& env, const std::shared_ptr<EncryptedFiles>& encrypted,
                                          const std::string& folder, const std::shared_ptr<Diagnosis>& diagnosis,
                                          const StoreMemory& most, OpenMode mode, const TableLimits& limits = {});

// Returns the encrypting file system of a database on the local disk, or null if the database is not encrypted.
Result<std::shared_ptr<EncryptedFiles>> encrypted_files_of(const std::string& folder);

}  // namespace hanse::kv
