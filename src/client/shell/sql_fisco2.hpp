// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs SQL queries on the tables of a FISCO BCOS 2.x group. Its contracts cannot list a table's keys, so the rows come
// from the node's export query, as of one block.
#pragma once

#include "client/shell/sql_tables.hpp"

namespace hanse::shell {

// Errors: not_supported for a statement that changes something, not_found, bad_request, too_large, and those of `read`.
Result<SqlResult> run_fisco2_sql(const SqlStatement& statement, const RowPages& read);

}  // namespace hanse::shell
