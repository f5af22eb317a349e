// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What RocksDB says went wrong, as our errors: who holds the folder, which file is damaged, that the disk is full. The first
// damage is remembered, also when one of RocksDB's own threads met it, and so is the first write that failed.
#pragma once

#include <rocksdb/listener.h>
#include <rocksdb/status.h>

#include <optional>
#include <set>

#include "base/result.hpp"
#include "storage/kv/rocksdb/warnings.hpp"

namespace hanse::kv {

// The disk says that it cannot read what it holds. That is damage; every other reason for a failed read lies elsewhere.
bool is_unreadable_sector(const rocksdb::Status& status);

class Diagnosis {
 public:
  explicit Diagnosis(std::string folder) : folder_(std::move(folder)) {}

  Error error_of(const rocksdb::Status& status);      // corrupt, in_use, io
  Error error_of_read(const rocksdb::Status& status);  // the same; an unreadable sector is damage too
  // io, and the first one for ever. No write proves that what is stored is damaged.
  Error failed_write(const rocksdb::Status& status);
  void note_own_work(rocksdb::BackgroundErrorReason work, const rocksdb::Status& status);
  std::optional<Error> failed_write() const;
  std::optional<Error> broken() const;                // damage, else a failed write
  bool is_damaged(const std::string& file_name) const;  // True if a report of damage has named the file.
  const std::shared_ptr<Warnings>& warnings() const { return warnings_; }

 private:
  Error note_damage(std::string text);
  std::string text_of(const rocksdb::Status& status) const;

  const std::string folder_;
  const std::shared_ptr<Warnings> warnings_ = std::make_shared<Warnings>();   // RocksDB holds it too, as its logger
  mutable std::mutex mutex_;
  std::optional<Error> damage_, failed_write_;
  std::set<std::string> damaged_files_;
};

// RocksDB's recovery from a full disk waits for ever or ends the process when the failed write was one of the log: it is
// never asked to recover. The store is opened again instead.
class WatchBackground final : public rocksdb::EventListener {
 public:
  explicit WatchBackground(std::shared_ptr<Diagnosis> diagnosis) : diagnosis_(std::move(diagnosis)) {}
  void OnErrorRecoveryBegin(rocksdb::BackgroundErrorReason, rocksdb::Status, bool* by_itself) override { *by_itself = false; }
  void OnBackgroundError(rocksdb::BackgroundErrorReason work, rocksdb::Status* status) override {
    diagnosis_->note_own_work(work, *status);
  }

 private:
  const std::shared_ptr<Diagnosis> diagnosis_;   // the store holds it too; RocksDB's threads end with the store
};

}  // namespace hanse::kv
