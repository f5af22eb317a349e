// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What people write in the console, and what it remembers of the node: one file of SQLite (docs/STORAGE.md, "The
// console's database"). Any thread.
#pragma once

#include <memory>
#include <mutex>

#include "management/console/json.hpp"

struct sqlite3;

namespace hanse::console {

class Database {
 public:
  // An empty path: in memory. Errors: io, newer_data.
  static Result<std::unique_ptr<Database>> open(const std::string& path);
  ~Database();

  // One statement, whose ?1, ?2, … stand for `values`. Answers a list of objects, one for each row. Errors: io.
  Result<Json> run(std::string_view statement, std::initializer_list<Json> values = {});

 private:
  Database() = default;
  Error last_error() const;

  std::mutex mutex_;
  sqlite3* handle_ = nullptr;
  std::string path_;
};

}  // namespace hanse::console
