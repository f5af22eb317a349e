// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/damaged_store.hpp"

#include <algorithm>
#include <tuple>

#include "storage/kv/rocksdb/log_check.hpp"
#include "storage/kv/rocksdb/manifest_edit.hpp"
#include "storage/kv/rocksdb/opened.hpp"
#include "storage/kv/rocksdb/rocks_snapshot.hpp"
#include "storage/kv/rocksdb/table_check.hpp"

namespace hanse::kv {
namespace {

constexpr StoreMemory kRepairMemory{16U << 20, 32U << 20};
constexpr std::size_t kReplacedBytes = 4U << 20;  // per batch

// The SST files that would crash RocksDB keep other names for as long as the database is open.
class DamagedStore final : public KvStore {
 public:
  DamagedStore(const std::string& folder, std::shared_ptr<EncryptedFiles> encrypted)
      : folder_(folder),
        encrypted_(std::move(encrypted)),
        env_(*rocksdb::Env::Default(), files_of(*rocksdb::Env::Default(), encrypted_)),
        diagnosis_(std::make_shared<Diagnosis>(folder)) {}
  ~DamagedStore() override {
    opened_.reset();
    if (aside_) std::ignore = aside_->back();  // Otherwise the next opening does it.
  }

  Result<void> open() {
    if (const auto logs = with_lock(env_, folder_, [&] { return check_logs(env_, folder_, false); }); !logs) {
      if (logs.error().code != Code::corrupt) return logs;
      lost_writes_ = logs.error();
    }
    aside_ = TRY(TablesAside::put(env_, folder_));
    opened_ = TRY(
        open_with(*rocksdb::Env::Default(), encrypted_, folder_, diagnosis_, kRepairMemory, OpenMode::read_damaged));
    if (const std::string& log = opened_->sequence_check.damaged_before(); !log.empty())
      lost_writes_ = Error{Code::corrupt, "batches are missing before " + log};
    const auto format = get(Bytes{kFormatTag}).value_or(std::nullopt);
    return format ? check_format_row(*format, folder_) : Result<void>();
  }

  Result<void> write(const WriteBatch&, bool) override { return fail(Code::corrupt, "{} is damaged", folder_); }
  Result<std::optional<Bytes>> get(BytesView key) const override {
    return read_row(*opened_->db, *opened_->families, {}, key, *diagnosis_);
  }
  std::unique_ptr<Snapshot> snapshot() const override {
    return std::make_unique<RocksSnapshot>(*opened_->db, *opened_->families, *diagnosis_);
  }
  std::optional<Error> broken() const override { return lost_writes_; }

 private:
  const std::string folder_;
  const std::shared_ptr<EncryptedFiles> encrypted_;  // RocksDB shares this and `diagnosis_`.
  StoreEnv env_;
  const std::shared_ptr<Diagnosis> diagnosis_;
  std::optional<TablesAside> aside_;
  std::unique_ptr<Opened> opened_;
  std::optional<Error> lost_writes_;
};

// The range is deleted first, because the damaged file may have hidden entries of older files. Each batch replaces a
// part of the range completely. It bypasses the WAL, because RocksDB 7.8 aborts if it replays a range deletion into a
// memtable that takes insertion hints.
Result<void> replace_range(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family, const KeyRange& range,
                           const Snapshot& rows, Diagnosis& diagnosis) {
  rocksdb::WriteOptions unlogged;
  unlogged.disableWAL = true;
  for (Bytes first = range.first; first != range.last;) {
    std::vector<std::pair<Bytes, Bytes>> part;
    std::size_t bytes = 0;
    Bytes end = range.last;
    TRY(rows.scan(first, range.last, [&](BytesView key, BytesView value) {
      if (bytes >= kReplacedBytes) end = to_bytes(key);
      else bytes += part.emplace_back(to_bytes(key), to_bytes(value)).second.size() + key.size();
      return end == range.last;
    }));
    rocksdb::WriteBatch batch;
    rocksdb::Status status = batch.DeleteRange(family, as_text(first), as_text(end));
    for (const auto& [key, value] : part)
      if (status.ok()) status = batch.Put(family, as_text(key), as_text(value));
    if (status.ok()) status = db.Write(unlogged, &batch);
    if (!status.ok()) return std::unexpected(diagnosis.failed_write(status));
    first = std::move(end);
  }
  return {};
}

}  // namespace

Result<std::unique_ptr<KvStore>> open_damaged_rocksdb(const std::string& folder) {
  auto encrypted = TRY(encrypted_files_of(folder));
  auto store = std::make_unique<DamagedStore>(folder, std::move(encrypted));
  TRY(store->open());
  return store;
}

Result<void> replace_damaged_file(const std::string& folder, const DamagedFile& file, const KeyRange& range,
                                  const Snapshot& rows) {
  TRY(inspect_rocksdb(folder));
  rocksdb::Env& disk = *rocksdb::Env::Default();
  const auto encrypted = TRY(encrypted_files_of(folder));
  StoreEnv env(disk, files_of(disk, encrypted));
  const auto diagnosis = std::make_shared<Diagnosis>(folder);
  auto opened = TRY(open_with(disk, encrypted, folder, diagnosis, kRepairMemory, OpenMode::replace_files));
  std::vector<rocksdb::LiveFileMetaData> tables;
  opened->db->GetLiveFilesMetaData(&tables);
  const auto table = std::ranges::find(tables, file.name, &rocksdb::LiveFileMetaData::relative_filename);
  if (table == tables.end() || table->smallestkey != as_text(file.first) || table->largestkey != as_text(file.last))
    return {};

  rocksdb::ColumnFamilyHandle* family = opened->families->of(file.first);
  TRY(replace_range(*opened->db, family, range, rows, *diagnosis));
  if (const auto flushed = opened->db->Flush({}, opened->families->all()); !flushed.ok())
    return std::unexpected(diagnosis->failed_write(flushed));
  const TableLocation location{family->GetID(), table->level, table->file_number};
  opened.reset();
  return with_lock(env, folder, [&] { return remove_from_manifest(env, folder, location); });
}

}  // namespace hanse::kv
