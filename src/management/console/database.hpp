// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What people write in the console, and what it remembers of the node: one file of SQLite (docs/STORAGE.md, "The
// console's database"). Any thread. In an encrypted node SQLite has it in memory, and each change writes all of it
// to <path>.enc; samples alone wait for some minutes.
#pragma once

#include <chrono>
#include <memory>
#include <mutex>

#include "management/console/json.hpp"

struct sqlite3;

namespace hanse::console {

class Database {
 public:
  // An empty path: in memory. Errors: io, newer_data; of an encrypted one also corrupt and those of its keys.
  static Result<std::unique_ptr<Database>> open(const std::string& path);
  ~Database();

  // One statement, whose ?1, ?2, … stand for `values`. Answers a list of objects, one for each row. Errors: io.
  Result<Json> run(std::string_view statement, std::initializer_list<Json> values = {});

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
  std::chrono::steady_clock::time_point saved_at_;
};

}  // namespace hanse::console
