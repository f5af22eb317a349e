// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Converts the tables that both processes of a failover pair need to and from one JSON text. Sessions, samples and the
// histories of alerts and changes belong to one process. The caller serialises access to the database.
#pragma once

#include <optional>

#include "sqlite/database.hpp"

namespace hanse::console {

bool names_shared_table(std::string_view statement);  // It may also return true for other statements.
// See Database::export_shared() and import_shared().
Result<std::optional<std::string>> export_shared_tables(sqlite3* database);
Result<void> import_shared_tables(sqlite3* database, const std::string& text, bool keeps_old);

}  // namespace hanse::console
