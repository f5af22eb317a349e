// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// RocksDB with the settings of docs/internals/storage/rocksdb.md: memory is bounded, every checksum is checked, and a
// log that is damaged anywhere but in its torn last record is an error, never silently shortened (a shortened one would
// forget votes).
#include <rocksdb/cache.h>
#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>

#include <atomic>
#include <chrono>
#include <limits>

#include "storage/kv/damaged_store.hpp"
#include "storage/kv/erase_ranges.hpp"
#include "storage/kv/format.hpp"
#include "storage/kv/rocksdb/batch_writer.hpp"
#include "storage/kv/rocksdb/compaction_pace.hpp"
#include "storage/kv/rocksdb/compaction_room.hpp"
#include "storage/kv/rocksdb/dated_rows.hpp"
#include "storage/kv/rocksdb/diagnosis.hpp"
#include "storage/kv/rocksdb/encryption/encrypted_files.hpp"
#include "storage/kv/rocksdb/families.hpp"
#include "storage/kv/rocksdb/hashed_rows.hpp"
#include "storage/kv/rocksdb/live_copy.hpp"
#include "storage/kv/rocksdb/log_check.hpp"
#include "storage/kv/rocksdb/opened.hpp"
#include "storage/kv/rocksdb/ordered_logs.hpp"
#include "storage/kv/rocksdb/reclaimer.hpp"
#include "storage/kv/rocksdb/rocks_snapshot.hpp"
#include "storage/kv/rocksdb/rocks_store.hpp"
#include "storage/kv/rocksdb/scrubber.hpp"
#include "storage/kv/rocksdb/store_env.hpp"
#include "storage/kv/rocksdb/table_check.hpp"
#include "storage/kv/rocksdb/table_merger.hpp"
#include "storage/kv/verify_store.hpp"
#include "storage/kv/write_claim.hpp"

namespace hanse::kv {
namespace {

constexpr int kCacheShardBits = 3;                        // an eighth of the cache each: more than what one table keeps in one block
constexpr int kRisingTables = 8;                          // Compaction only moves these, so it can start early.
constexpr int kWriteBuffers = 4;                          // of a family; what they hold together is bounded before
// The limit of the write-ahead log, at which the oldest write buffer is flushed, grows with the write buffers.
constexpr std::size_t kLogBytesMin = 48u << 20, kLogBytesMax = 128u << 20;
constexpr std::size_t kArenaBlockBytes = 256u << 10;      // of write buffers; some families grow slowly
constexpr std::size_t kBlockBytes = 8u << 10;             // of tables
constexpr std::size_t kSmallBlockBytes = 4u << 10;        // where a read wants one row of a block
constexpr std::size_t kSyncEveryBytes = 1u << 20;         // so that no single sync has much to write
// A store runs one flush and three compactions at a time. It does not wait for write pressure to use all three, because
// it has no soft limit on pending compaction bytes. All stores of a process share the threads.
constexpr int kBackgroundJobs = 4, kFlushThreads = 4, kCompactionThreads = 8;

class RocksStore final : public KvStore {
 public:
  RocksStore(std::unique_ptr<Opened> opened, std::shared_ptr<Diagnosis> diagnosis, const TableLimits& limits)
      : diagnosis_(std::move(diagnosis)),
        opened_(std::move(opened)),
        db_(*opened_->db),
        families_(*opened_->families),
        pace_(db_, families_, *opened_->room, *diagnosis_, limits),
        writer_(db_, families_) {}

  Result<void> write(const WriteBatch& batch, bool sync) override {
    TRY(claim_.check(*this, batch));
    if (const auto failed = diagnosis_->failed_write()) return std::unexpected(*failed);
    if (!batch.empty()) {
      TRY(check_room());
      pace_.wait(batch.bytes());
    }
    const rocksdb::Status status = !batch.empty() ? writer_.write(batch, sync)
                                   : sync         ? opened_->logs->sync()
                                                  : rocksdb::Status::OK();
    if (!status.ok()) return std::unexpected(diagnosis_->failed_write(status));
    reclaimer_.on_written(batch);
    return {};
  }

  Result<std::optional<Bytes>> get(BytesView key) const override {
    return read_row(db_, families_, {}, key, *diagnosis_);
  }
  std::unique_ptr<Snapshot> snapshot() const override {
    return std::make_unique<RocksSnapshot>(db_, families_, *diagnosis_, &pace_);
  }
  std::optional<Error> broken() const override { return diagnosis_->broken(); }
  std::vector<DamagedFile> damaged_files() const override {
    std::vector<rocksdb::LiveFileMetaData> tables;
    db_.GetLiveFilesMetaData(&tables);
    std::vector<DamagedFile> files;
    for (const rocksdb::LiveFileMetaData& table : tables)
      if (diagnosis_->is_damaged(table.relative_filename))
        files.push_back(
            {table.relative_filename, to_bytes(as_bytes(table.smallestkey)), to_bytes(as_bytes(table.largestkey))});
    return files;
  }
  void settle() override {
    if (broken() || !check_room()) return;
    rocksdb::FlushOptions options;
    options.allow_write_stall = true;                        // else it waits for compactions, which may find no room
    static_cast<void>(db_.Flush(options, families_.all()));  // what is not in a table stays in the log
  }
  StoreMemory memory() const override {
    std::uint64_t cache = 0, buffers = 0;               // stay 0 where RocksDB cannot say
    static_cast<void>(db_.GetIntProperty("rocksdb.block-cache-usage", &cache));
    static_cast<void>(db_.GetAggregatedIntProperty("rocksdb.size-all-mem-tables", &buffers));
    return {cache, buffers};
  }
  std::optional<DiskRoom> disk_room() const override {
    auto room = pace_.disk_room();
    if (room) room->used_bytes = used_bytes();
    return room;
  }
  void forget_below(std::uint64_t number) override {
    if (opened_->forgotten_below->exchange(number) < number) pace_.note_forgetting();
  }
  std::uint64_t forgotten_below() const override { return *opened_->forgotten_below; }
  Result<void> copy_to(const std::string& folder) const override {
    return copy_live_files(db_, opened_->encrypted, folder);
  }
  void keep(std::jthread thread) { thread_ = std::move(thread); }
  rocksdb::DB& db() const { return db_; }
  void start_scrubbing() { scrubber_ = std::jthread(scrub, std::ref(db_), std::ref(*diagnosis_)); }

  Result<void> erase_range(const KeyRange& range) {
    rocksdb::ColumnFamilyHandle* family = families_.of(range.first);
    CHECK(family == families_.of(range.last));
    const rocksdb::Slice first = as_text(range.first), last = as_text(range.last);
    if (const auto removed = rocksdb::DeleteFilesInRange(&db_, family, &first, &last, false); !removed.ok())
      return std::unexpected(diagnosis_->error_of(removed));
    TRY(erase_rows(range));
    settle();  // so that no log keeps what was erased
    rocksdb::CompactRangeOptions options;
    options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
    options.allow_write_stall = true;
    if (const auto compacted = db_.CompactRange(options, family, &first, &last); !compacted.ok())
      return std::unexpected(diagnosis_->error_of(compacted));
    return {};
  }

 private:
  Result<void> erase_rows(const KeyRange& range) {
    constexpr std::size_t kErasedTogether = 10'000;
    for (Bytes from = range.first;;) {
      WriteBatch batch;
      Bytes last_erased;
      const auto scanned = snapshot()->scan(from, range.last, [&](BytesView key, BytesView) {
        batch.erase(key), last_erased = to_bytes(key);
        return batch.count() < kErasedTogether;
      });
      if (!scanned || batch.empty()) return scanned;
      TRY(write(batch, false));
      from = std::move(last_erased);
    }
  }
  // RocksDB knows the sizes of its tables, which may be thousands; the disk is asked only for the few other files.
  std::uint64_t used_bytes() const {
    std::uint64_t sum = 0;
    std::vector<std::string> names;
    static_cast<void>(db_.GetAggregatedIntProperty("rocksdb.total-sst-files-size", &sum));
    static_cast<void>(db_.GetEnv()->GetChildren(db_.GetName(), &names));
    for (const std::string& name : names) {
      std::uint64_t size = 0;
      if (!name.ends_with(".sst") && db_.GetEnv()->GetFileSize(db_.GetName() + "/" + name, &size).ok()) sum += size;
    }
    return sum;
  }
  // The answer holds for a moment: what is written meanwhile is far less than there is to spare.
  Result<void> check_room() const {
    const auto now = std::chrono::steady_clock::now().time_since_epoch();
    if (now - room_seen_.load() < kRoomSeenFor) return {};
    std::uint64_t free = 0;
    if (!db_.GetEnv()->GetFreeSpace(db_.GetName(), &free).ok() || free >= kSpareBytes) {
      room_seen_ = now;
      return {};
    }
    return fail(Code::io,
                "{}: the disk has {} MiB left and writes are paused until it has {} MiB; free some disk space",
                db_.GetName(), free >> 20, kSpareBytes >> 20);
  }

  static constexpr std::chrono::milliseconds kRoomSeenFor{20};
  mutable std::atomic<std::chrono::steady_clock::duration> room_seen_{std::chrono::steady_clock::duration(0)};
  std::shared_ptr<Diagnosis> diagnosis_;   // RocksDB's listener holds it too
  const std::unique_ptr<Opened> opened_;
  rocksdb::DB& db_;
  Families& families_;
  WriteClaim claim_;
  CompactionPace pace_;
  BatchWriter writer_;
  std::jthread thread_, scrubber_;
  Reclaimer reclaimer_{db_, families_, [this] { return RocksStore::write({}, true).has_value(); }};
};

rocksdb::BlockBasedTableOptions table_with(const StoreMemory& most) {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = rocksdb::NewLRUCache(most.cache_bytes, kCacheShardBits);
  table.cache_index_and_filter_blocks = true;
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.pin_top_level_index_and_filter = true;
  table.pin_l0_filter_and_index_blocks_in_cache = true;
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
  table.format_version = 5;
  // What table_check.cpp can check; Debian's RocksDB takes ten times as long for CRC-32C.
  table.checksum = rocksdb::kXXH3;
  return table;
}

// One compression for all levels, or a table could not be moved down as it is.
rocksdb::Options options_with(rocksdb::Env& env, const std::shared_ptr<Diagnosis>& diagnosis, const StoreMemory& most) {
  rocksdb::Options options;
  options.create_if_missing = true;
  options.wal_recovery_mode = rocksdb::WALRecoveryMode::kTolerateCorruptedTailRecords;
  options.db_write_buffer_size = most.write_buffer_bytes / 4 * 3;  // the rest takes rows while tables are written
  // The shared limit must trigger every flush. If one family's limit does and the next log cannot be created, RocksDB
  // 7.8 leaks references to the other families, and aborts when the database is closed (RocksDB pull request 12176).
  options.write_buffer_size = most.write_buffer_bytes;
  options.max_write_buffer_number = kWriteBuffers;
  options.arena_block_size = kArenaBlockBytes;
  options.atomic_flush = true;  // Losable rows of different families then survive in the order of their batches.
  options.avoid_flush_during_shutdown = true;       // That is left to settle(), which checks the disk first.
  options.allow_concurrent_memtable_write = false;  // one thread writes
  options.memtable_factory = hashed_rows({.first_ordered = kFirstOrderedTag});
  options.max_total_wal_size = std::clamp(most.write_buffer_bytes / 2, kLogBytesMin, kLogBytesMax);
  options.level_compaction_dynamic_level_bytes = true;
  options.level0_slowdown_writes_trigger = options.level0_stop_writes_trigger = std::numeric_limits<int>::max();
  options.soft_pending_compaction_bytes_limit = options.hard_pending_compaction_bytes_limit = 0;  // see CompactionPace
  // Reads of the state find something nearly always, and the lowest level has nine rows of ten. So the other filters
  // are small enough to stay in the cache, however large the state is.
  options.optimize_filters_for_hits = true;
  options.compression = rocksdb::kLZ4Compression;
  options.bytes_per_sync = kSyncEveryBytes;
  options.wal_bytes_per_sync = kSyncEveryBytes;
  options.max_background_jobs = kBackgroundJobs;
  options.ttl = options.periodic_compaction_seconds = 0;  // By default, files are rewritten after 30 days.
  options.max_open_files = 512;
  options.stats_dump_period_sec = 0;
  options.env = &env;
  options.info_log = diagnosis->warnings();
  options.listeners.push_back(std::make_shared<WatchBackground>(diagnosis));
  return options;
}

// Families of rows that are written once. Universal compaction moves tables that do not overlap; the other one does
// too, but writes each again at the last level once the snapshots of its time are gone.
rocksdb::ColumnFamilyOptions options_of(const std::string& name, const rocksdb::Options& options,
                                        rocksdb::BlockBasedTableOptions table, const TableLimits& limits,
                                        const std::shared_ptr<const std::atomic<std::uint64_t>>& forgotten_below) {
  const Rows rows = Families::rows_in(name);
  rocksdb::ColumnFamilyOptions family(options);
  family.level0_file_num_compaction_trigger = limits.changing;
  if (Families::holds_hashes(name)) {
    // A checkpoint replaces most trie nodes. Compacting after each one would write them all twice.
    family.max_bytes_for_level_base = std::max(family.max_bytes_for_level_base, 8 * options.max_total_wal_size);
    family.compression = rocksdb::kNoCompression;
    family.memtable_factory = hashed_rows({});
  }
  if (rows != Rows::changing) {
    family.compaction_style = rocksdb::kCompactionStyleUniversal;
    family.compaction_options_universal.allow_trivial_move = true;
    family.optimize_filters_for_hits = false;
  }
  if (rows == Rows::rising) {
    family.level0_file_num_compaction_trigger = kRisingTables;
    family.compression = rocksdb::kZSTD;  // These entries are most of the database, and are compressed only once.
    family.compression_opts.level = 1;
    table.filter_policy.reset();
    family.compaction_filter_factory = discard_filter();
    family.memtable_factory = std::make_shared<rocksdb::SkipListFactory>();
    // Each row of a batch is looked for from the one before it on.
    family.memtable_insert_with_hint_prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(1));
  }
  if (rows == Rows::scattered) {
    family.level0_file_num_compaction_trigger = limits.scattered;
    family.memtable_factory = hashed_rows({});
  }
  if (rows == Rows::dated) {
    family.compaction_filter_factory = std::make_shared<ForgetDatedNow>(forgotten_below);
    family.prefix_extractor = std::make_shared<const WithoutDate>();
    family.memtable_factory = hashed_rows({.are_versioned = true});
    family.level0_file_num_compaction_trigger = limits.unread_dated;  // CompactionPace lowers it.
    family.table_properties_collector_factories = {std::make_shared<DateCollectors>()};
    table.whole_key_filtering = false;
  }
  // A filter that does not stay in the cache is read again for each lookup, which takes longer than the lookup. So a
  // table is no larger than the cache: its filter then is a third of a shard. Where all levels need theirs, they are in
  // pieces of a block instead.
  family.target_file_size_base =
      std::min<std::uint64_t>(family.target_file_size_base, table.block_cache->GetCapacity());
  table.partition_filters = rows == Rows::scattered || rows == Rows::dated;
  table.block_size = rows == Rows::changing || rows == Rows::dated ? kSmallBlockBytes : kBlockBytes;
  family.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return family;
}

}  // namespace

Result<std::unique_ptr<Opened>> open_with(rocksdb::Env& env, const std::shared_ptr<EncryptedFiles>& encrypted,
                                          const std::string& folder, const std::shared_ptr<Diagnosis>& diagnosis,
                                          const StoreMemory& most, OpenMode mode, const TableLimits& limits) {
  auto out = std::make_unique<Opened>(env, encrypted, *diagnosis);
  const rocksdb::BlockBasedTableOptions table = table_with(most);
  rocksdb::Options options = options_with(out->env, diagnosis, most);
  options.wal_filter = &out->sequence_check;
  options.paranoid_checks = mode != OpenMode::read_damaged;
  options.disable_auto_compactions = mode == OpenMode::replace_files;
  options.listeners.push_back(std::make_shared<WatchCompactions>(out->room));
  out->options_of = [=, below = out->forgotten_below](const std::string& name) {
    auto family = options_of(name, options, table, limits, below);
    if (mode == OpenMode::replace_files) family.memtable_insert_with_hint_prefix_extractor.reset();
    return family;
  };
  std::vector<std::string> names;
  if (const auto listed = Families::on_disk(options, folder, names); !listed.ok())
    return std::unexpected(diagnosis->error_of(listed));
  std::vector<rocksdb::ColumnFamilyDescriptor> wanted;
  for (const std::string& name : names) wanted.emplace_back(name, out->options_of(name));
  std::vector<rocksdb::ColumnFamilyHandle*> opened;
  rocksdb::DB* db = nullptr;
  const bool read_only = mode == OpenMode::read || mode == OpenMode::read_damaged;
  const auto status = read_only ? rocksdb::DB::OpenForReadOnly(options, folder, wanted, &opened, &db)
                                : rocksdb::DB::Open(options, folder, wanted, &opened, &db);
  out->db.reset(db);
  if (const std::string& log = out->sequence_check.damaged_before(); !log.empty() && options.paranoid_checks)
    return fail(Code::corrupt, "the database is damaged: batches are missing before {}", log);
  if (!status.ok()) return std::unexpected(diagnosis->error_of(status));
  out->families = std::make_unique<Families>(*db, std::move(opened));
  return out;
}

// Logs are checked under the folder's lock: one that another process is writing would look torn.
Result<std::unique_ptr<KvStore>> open_rocksdb_on(rocksdb::Env& disk, const std::string& folder, const StoreMemory& most,
                                                 const std::shared_ptr<EncryptedFiles>& encrypted,
                                                 const TableLimits& limits) {
  StoreEnv env(disk, files_of(disk, encrypted));
  const auto diagnosis = std::make_shared<Diagnosis>(folder);
  TRY(with_lock(env, folder, [&] { return check_logs(env, folder, true); }));
  auto aside = TRY(TablesAside::put(env, folder));
  disk.IncBackgroundThreadsIfNeeded(kFlushThreads, rocksdb::Env::HIGH);
  disk.IncBackgroundThreadsIfNeeded(kCompactionThreads, rocksdb::Env::LOW);
  auto opened = open_with(disk, encrypted, folder, diagnosis, most, OpenMode::write, limits);
  if (!opened) {
    TRY(aside.back());
    if (opened.error().code == Code::corrupt) opened.error().text += aside.text();
    return pass(opened);
  }
  aside.remove();
  remove_empty_logs(env, folder);
  if (encrypted && !encrypted->folder().has("/CURRENT")) TRY(encrypted->folder().write_format_mark());
  const auto row = TRY(read_row(*(*opened)->db, *(*opened)->families, {}, Bytes{kFormatTag}, *diagnosis));
  if (!row)  // nothing else was written either
    if (const auto made = (*opened)->families->add_missing((*opened)->options_of); !made.ok())
      return std::unexpected(diagnosis->error_of(made));
  (*opened)->merger.start(*(*opened)->db, *(*opened)->families);
  auto store = std::make_unique<RocksStore>(std::move(*opened), diagnosis, limits);
  TRY(check_format(*store, folder));
  return store;
}

Result<void> inspect_rocksdb_on(rocksdb::Env& disk, const std::string& folder,
                                const std::shared_ptr<EncryptedFiles>& encrypted, bool reads_all) {
  StoreEnv env(disk, files_of(disk, encrypted));
  const auto diagnosis = std::make_shared<Diagnosis>(folder);
  TRY(with_lock(env, folder, [&] { return check_logs(env, folder, false); }));
  std::vector<std::string> files;
  if (const auto listed = env.GetChildren(folder, &files); !listed.ok())
    return std::unexpected(diagnosis->error_of(listed));
  for (const std::string& file : files)
    if (file.ends_with(".sst")) TRY(check_table(env, folder + "/" + file));
  const auto opened = TRY(open_with(disk, encrypted, folder, diagnosis, {}, OpenMode::read));
  if (const auto whole = reads_all ? opened->db->VerifyChecksum() : rocksdb::Status(); !whole.ok())
    return std::unexpected(diagnosis->error_of(whole));
  const auto row = TRY(read_row(*opened->db, *opened->families, {}, Bytes{kFormatTag}, *diagnosis));
  return row ? check_format_row(*row, folder) : Result<void>();
}

Result<void> read_rocksdb_on(rocksdb::Env& disk, const std::string& folder,
                             const std::shared_ptr<EncryptedFiles>& encrypted,
                             const std::function<Result<void>(const Snapshot&)>& use) {
  const auto diagnosis = std::make_shared<Diagnosis>(folder);
  const auto opened = TRY(open_with(disk, encrypted, folder, diagnosis, {}, OpenMode::read));
  const RocksSnapshot snapshot(*opened->db, *opened->families, *diagnosis);
  const auto format = TRY(snapshot.get(Bytes{kFormatTag}));
  if (format) TRY(check_format_row(*format, folder));
  return use(snapshot);
}

void keep_thread(KvStore& store, std::jthread thread) { static_cast<RocksStore&>(store).keep(std::move(thread)); }

void start_scrubbing(KvStore& store) { static_cast<RocksStore&>(store).start_scrubbing(); }

Result<bool> verify_next_table(const KvStore& store, std::uint64_t& position) {
  return verify_next_table(static_cast<const RocksStore&>(store).db(), position);
}

Result<void> erase_ranges(const std::string& folder, std::span<const KeyRange> ranges) {
  const auto store = TRY(open_rocksdb(folder));
  for (const KeyRange& range : ranges) TRY(static_cast<RocksStore&>(*store).erase_range(range));
  return {};
}

}  // namespace hanse::kv
