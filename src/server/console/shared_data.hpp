// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The part of the console's database that a failover pair shares: users, labels, contracts, sources, alert rules,
// receivers and exporters. A standby runs no console, so this class opens the database itself until one starts.
// Use it from one thread.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "base/result.hpp"

namespace hanse::console {

class Database;

class SharedData {
 public:
  explicit SharedData(std::string console_folder);
  ~SharedData();

  // Closes its own connection, and uses the running console's, if any. Call it with null before a console starts or
  // stops.
  void use(Database* of_console);

  // See Database::export_shared() and import_shared(). Only write() creates the database.
  Result<std::optional<std::string>> read();
  Result<void> write(const std::string& text, bool keeps_old);

 private:
  Result<void> open();

  const std::string folder_, path_;
  std::unique_ptr<Database> own_;
  Database* database_ = nullptr;
};

}  // namespace hanse::console
