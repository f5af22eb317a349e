// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console's SQLite file, with user data and the node's history (docs/internals/storage/console.md).
// Thread-safe. On an encrypted node the database is held in memory, and each change rewrites <path>.enc in full; only
// samples may wait a few minutes to be saved.
#pragma once

#include <chrono>
#include <memory>
#include <mutex>
#include <optional>

#include "server/console/json.hpp"

struct sqlite3;

namespace hanse::console {

class Database {
 public:
  // An empty path opens an in-memory database. Errors: io, newer_data; if encrypted, also corrupt and key errors.
  static Result<std::unique_ptr<Database>> open(const std::string& path);
  ~Database();

  // Runs one statement with `values` bound to ?1, ?2, … Returns an array with one object per row. Errors: io.
  Result<Json> run(std::string_view statement, std::initializer_list<Json> values = {});

  // Returns the tables that a failover pair shares (shared_data.hpp) as one text, or nothing if they have never had a
  // row. Errors: io, too_large.
  Result<std::optional<std::string>> export_shared();
  // Replaces those tables, all or nothing, and ends the sessions of local users. With `keeps_old`, it saves their old
  // text in the table replaced_data. Errors: io, bad_encoding, corrupt, not_supported.
  Result<void> import_shared(const std::string& text, bool keeps_old);

 private:
  Database() = default;
  Error last_error() const;
  Result<void> load_encrypted();
  Result<void> save_encrypted(bool is_due);

  std::mutex mutex_;
  sqlite3* handle_ = nullptr;
  std::string path_;
  bool is_encrypted_ = false;
  std::string saved_under_;  // the id of the key
  std::int64_t saved_changes_ = 0;
  std::optional<std::string> exported_;
  bool is_export_current_ = false;
  std::chrono::steady_clock::time_point saved_at_;
};

}  // namespace hanse::console
