// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "server/console/database.hpp"

// An import stores exactly its text, or changes nothing.
FUZZ_TARGET(console_shared_tables, .per_byte = 512, .fixed = 4u << 20) {
  using namespace hanse;
  const auto database = console::Database::open("").value();
  CHECK(database->run("INSERT INTO users VALUES ('old', 'admin', 'hash')"));
  const std::string before = database->export_shared().value().value_or(""), text(as_text(input));
  const bool is_imported = database->import_shared(text, true).has_value();
  CHECK(database->export_shared().value() == (is_imported ? text : before));
}
