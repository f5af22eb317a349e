// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/storage/state_file.hpp"

#include <sqlite3.h>

#include <filesystem>

#include "apps/reconcile/storage/packing.hpp"
#include "apps/reconcile/values/digest.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::int64_t kStateApplicationId = 0x48524543;  // "HREC"
constexpr std::int64_t kStateVersion = 1;
constexpr std::size_t kChunkBytes = std::size_t{256} << 10;
constexpr const char* kStateSchema = R"(
  CREATE TABLE runs (number INTEGER PRIMARY KEY, from_ms INTEGER, to_ms INTEGER, last_block INTEGER,
                     first_file_ms INTEGER, last_file_ms INTEGER, genesis BLOB, layout BLOB, has_open_rows INTEGER);
  CREATE TABLE chunks (run INTEGER, list INTEGER, checksum INTEGER, items BLOB);
  CREATE INDEX chunks_by_run ON chunks (run, list);)";

std::int64_t chunk_checksum(std::string_view items) { return static_cast<std::int64_t>(stable_hash(items) >> 1); }

}  // namespace

Result<void> StateFile::insert(const std::string& sql, std::initializer_list<std::string_view> blobs) {
  sqlite::Statement statement = TRY(database_.prepare(sql));
  for (const std::string_view blob : blobs) statement.bind_blob(blob);
  TRY(statement.step());
  return {};
}

Result<StateFile> StateFile::open(const std::string& path, bool may_create) {
  StateFile file;
  file.path_ = printable(path);
  std::error_code error;
  const bool is_on_disk = may_create || std::filesystem::exists(path, error) || error;
  const auto make_error = [name = file.path_](int status, std::string_view message) {
    if (status == SQLITE_BUSY)
      return fail(Code::in_use, "another reconciliation is using {}; try again when it has finished", name);
    return fail(status == SQLITE_CORRUPT || status == SQLITE_NOTADB ? Code::corrupt : Code::io,
                "cannot use the state file {}: {}", name, message);
  };
  file.database_ = TRY(
      sqlite::Database::open(is_on_disk ? path : ":memory:", SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, make_error));
  TRY(file.database_.run("PRAGMA synchronous = EXTRA; BEGIN EXCLUSIVE"));
  TRY(file.check_schema());
  return file;
}

Result<void> StateFile::check_schema() {
  sqlite::Statement query = TRY(database_.prepare(
      "SELECT *, (SELECT count(*) FROM sqlite_master) FROM pragma_application_id, pragma_user_version"));
  TRY(query.step());
  if (query.integer(2) == 0) {
    TRY(query.step());
    return database_.run(fmt::format("PRAGMA application_id = {}; PRAGMA user_version = {}; {}", kStateApplicationId,
                                     kStateVersion, kStateSchema));
  }
  if (query.integer(0) != kStateApplicationId)
    return fail(Code::corrupt, "{} is not a reconciliation state file; set [reconcile] state to another path", path_);
  if (query.integer(1) != kStateVersion)
    return fail(Code::newer_data, "{} was written by a newer version of hanse; upgrade hanse", path_);
  return {};
}

Result<std::vector<StoredRun>> StateFile::runs() {
  std::vector<StoredRun> runs;
  sqlite::Statement query = TRY(database_.prepare("SELECT * FROM runs ORDER BY number"));
  while (TRY(query.step())) {
    runs.push_back({query.integer(0), query.integer(1), query.integer(2), query.integer(3),
                    TimeSpan{query.integer(4), query.integer(5)}, std::string(query.bytes(6)),
                    std::string(query.bytes(7)), query.integer(8) != 0});
  }
  return runs;
}

Result<void> StateFile::read(const StoredRun& run, List list, const ItemVisitor& visit) {
  sqlite::Statement query = TRY(database_.prepare(fmt::format(
      "SELECT checksum, items FROM chunks WHERE run = {} AND list = {}", run.number, std::to_underlying(list))));
  while (TRY(query.step())) {
    std::string_view items = query.bytes(1);
    if (query.integer(0) != chunk_checksum(items))
      return fail(Code::corrupt, "the state file {} is damaged; restore it from a backup", path_);
    while (!items.empty()) TRY(visit(unpack_text(items)));
  }
  return {};
}

Result<void> StateFile::write(const StoredRun& run, List list, const Spool& items) {
  std::string chunk;
  const auto write_chunk = [&]() -> Result<void> {
    const std::string sql = fmt::format("INSERT INTO chunks VALUES ({}, {}, {}, ?)", run.number,
                                        std::to_underlying(list), chunk_checksum(chunk));
    TRY(insert(sql, {chunk}));
    chunk.clear();
    return {};
  };
  TRY(items.for_each([&](std::string_view item) {
    pack_text(chunk, item);
    return chunk.size() < kChunkBytes ? Result<void>() : write_chunk();
  }));
  return chunk.empty() ? Result<void>() : write_chunk();
}

Result<void> StateFile::commit(const StoredRun& run, Lists lists) {
  TRY(
      database_.run(fmt::format("DELETE FROM runs WHERE number >= {0};"
                                "DELETE FROM chunks WHERE run >= {0} OR (run < {1} AND list != {2});"
                                "UPDATE runs SET has_open_rows = 0 WHERE number < {1} AND has_open_rows",
                                run.number, run.number - kRepeatableRuns, std::to_underlying(List::fingerprints))));
  const std::string sql =
      fmt::format("INSERT INTO runs VALUES ({}, {}, {}, {}, {}, {}, ?, ?, 1)", run.number, run.from_ms, run.to_ms,
                  run.last_block, run.file_times.first_ms, run.file_times.last_ms);
  TRY(insert(sql, {run.genesis, run.layout}));
  for (const auto& [list, items] : lists) TRY(write(run, list, items));
  return database_.run("COMMIT");
}

}  // namespace hanse::reconcile
