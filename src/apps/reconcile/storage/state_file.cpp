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

class StateFile::Query {
 public:
  // The blobs must outlive the query.
  Query(const StateFile& file, const std::string& sql, std::initializer_list<std::string_view> blobs = {})
      : file_(file) {
    if (sqlite3_prepare_v2(file.database_.get(), sql.c_str(), -1, &statement_, nullptr) != SQLITE_OK) return;
    int index = 0;
    for (const std::string_view blob : blobs)
      sqlite3_bind_blob64(statement_, ++index, blob.data(), blob.size(), nullptr);
  }
  Query(const Query&) = delete;
  ~Query() { sqlite3_finalize(statement_); }

  // Returns whether there is a row.
  Result<bool> step() {
    const int status = statement_ != nullptr ? sqlite3_step(statement_) : SQLITE_ERROR;
    if (status != SQLITE_ROW && status != SQLITE_DONE) return file_.last_error();
    return status == SQLITE_ROW;
  }
  std::int64_t integer(int column) const { return sqlite3_column_int64(statement_, column); }
  std::string_view blob(int column) const {
    const auto* data = static_cast<const char*>(sqlite3_column_blob(statement_, column));
    return {data, static_cast<std::size_t>(sqlite3_column_bytes(statement_, column))};
  }

 private:
  const StateFile& file_;
  sqlite3_stmt* statement_ = nullptr;
};

void StateFile::CloseDatabase::operator()(sqlite3* database) const { sqlite3_close(database); }

std::unexpected<Error> StateFile::last_error() const {
  const int code = sqlite3_errcode(database_.get());
  if (code == SQLITE_BUSY)
    return fail(Code::in_use, "another reconciliation is using {}; try again when it has finished", path_);
  return fail(code == SQLITE_CORRUPT || code == SQLITE_NOTADB ? Code::corrupt : Code::io,
              "cannot use the state file {}: {}", path_, sqlite3_errmsg(database_.get()));
}

Result<void> StateFile::execute(const std::string& sql) {
  if (sqlite3_exec(database_.get(), sql.c_str(), nullptr, nullptr, nullptr) != SQLITE_OK) return last_error();
  return {};
}

Result<StateFile> StateFile::open(const std::string& path, bool may_create) {
  StateFile file;
  file.path_ = printable(path);
  std::error_code error;
  const bool is_on_disk = may_create || std::filesystem::exists(path, error) || error;
  sqlite3* database = nullptr;
  const int status = sqlite3_open(is_on_disk ? path.c_str() : ":memory:", &database);
  file.database_.reset(database);
  if (status != SQLITE_OK) return file.last_error();
  TRY(file.execute("PRAGMA synchronous = EXTRA; BEGIN EXCLUSIVE"));
  TRY(file.check_schema());
  return file;
}

Result<void> StateFile::check_schema() {
  Query query(*this, "SELECT *, (SELECT count(*) FROM sqlite_master) FROM pragma_application_id, pragma_user_version");
  TRY(query.step());
  if (query.integer(2) == 0) {
    TRY(query.step());
    return execute(fmt::format("PRAGMA application_id = {}; PRAGMA user_version = {}; {}", kStateApplicationId,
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
  Query query(*this, "SELECT * FROM runs ORDER BY number");
  while (TRY(query.step())) {
    runs.push_back({query.integer(0), query.integer(1), query.integer(2), query.integer(3),
                    TimeSpan{query.integer(4), query.integer(5)}, std::string(query.blob(6)),
                    std::string(query.blob(7)), query.integer(8) != 0});
  }
  return runs;
}

Result<void> StateFile::read(const StoredRun& run, List list, const ItemVisitor& visit) {
  Query query(*this, fmt::format("SELECT checksum, items FROM chunks WHERE run = {} AND list = {}", run.number,
                                 std::to_underlying(list)));
  while (TRY(query.step())) {
    std::string_view items = query.blob(1);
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
    TRY(Query(*this, sql, {chunk}).step());
    chunk.clear();
    return {};
  };
  TRY(items.for_each([&](std::string_view item) {
    pack_text(chunk, item);
    return chunk.size() < kChunkBytes ? Result<void>() : write_chunk();
  }));
  return chunk.empty() ? Result<void>() : write_chunk();
}

Result<void> StateFile::commit(const StoredRun& run, const Spool& open_rows, const Spool& fingerprints) {
  TRY(
      execute(fmt::format("DELETE FROM runs WHERE number >= {0};"
                          "DELETE FROM chunks WHERE run >= {0} OR (run < {1} AND list = {2});"
                          "UPDATE runs SET has_open_rows = 0 WHERE number < {1} AND has_open_rows",
                          run.number, run.number - kRepeatableRuns, std::to_underlying(List::open_rows))));
  const std::string sql =
      fmt::format("INSERT INTO runs VALUES ({}, {}, {}, {}, {}, {}, ?, ?, 1)", run.number, run.from_ms, run.to_ms,
                  run.last_block, run.file_times.first_ms, run.file_times.last_ms);
  TRY(Query(*this, sql, {run.genesis, run.layout}).step());
  TRY(write(run, List::open_rows, open_rows));
  TRY(write(run, List::fingerprints, fingerprints));
  return execute("COMMIT");
}

}  // namespace hanse::reconcile
