// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The table layout in MySQL and MariaDB, and the meaning of their errors.
#pragma once

#include "apps/export/model/table.hpp"
#include "base/errors.hpp"

namespace hanse::exporter::sql {

// Returns what follows the table's name in CREATE TABLE.
std::string mysql_table_definition(const Table& table);
Code classify_mysql_error(unsigned number);

}  // namespace hanse::exporter::sql
