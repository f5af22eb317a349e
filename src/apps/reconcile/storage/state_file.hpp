// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The SQLite file that links runs. Each run stores its period, the rows that were open after it, fingerprints of the
// file rows that it processed, each account's latest statement, its standing, and the payments that may be returned.
// A run of an older version lacks the last three. One transaction lasts from open() to commit(), so it excludes other
// runs, and a run that fails changes nothing.
#pragma once

#include "apps/reconcile/storage/spool.hpp"
#include "apps/reconcile/values/time_zone.hpp"
#include "sqlite/database.hpp"

namespace hanse::reconcile {

// Only this many of the latest runs can be repeated, because older lists of open rows are deleted.
constexpr std::int64_t kRepeatableRuns = 100;

struct StoredRun {
  std::int64_t number = 0;  // consecutive from 0
  std::int64_t from_ms = 0;
  std::int64_t to_ms = 0;
  std::int64_t last_block = 0;
  TimeSpan file_times{INT64_MAX, INT64_MIN};  // of the rows with fingerprints
  std::string genesis;
  std::string layout;         // a digest of the rules that shape records
  bool has_open_rows = true;  // False once the list has been deleted.
};

// All functions may fail with io or corrupt.
class StateFile {
 public:
  enum class List : std::uint8_t { open_rows, fingerprints, statements, standing, payments };
  using Lists = std::initializer_list<std::pair<List, const Spool&>>;

  // Errors: in_use, newer_data.
  static Result<StateFile> open(const std::string& path, bool may_create);

  Result<std::vector<StoredRun>> runs();
  Result<void> read(const StoredRun& run, List list, const ItemVisitor& visit);
  // Replaces the run with this number and deletes all later runs.
  Result<void> commit(const StoredRun& run, Lists lists);

 private:
  Result<void> insert(const std::string& sql, std::initializer_list<std::string_view> blobs);
  Result<void> check_schema();
  Result<void> write(const StoredRun& run, List list, const Spool& items);

  std::string path_;
  sqlite::Database database_;
};

}  // namespace hanse::reconcile
