// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs SQL statements as calls and transactions to a group's table contracts. Each change is one transaction.
#pragma once

#include "client/shell/profile.hpp"
#include "client/shell/sql_parser.hpp"
#include "protocol/ports/export_port.hpp"

namespace hanse::shell {

using SqlRow = std::vector<std::string>;

struct SqlResult {
  SqlRow columns;  // Empty for a statement that sends a transaction.
  std::vector<SqlRow> rows;
  std::optional<client::Outcome> transaction;
  std::optional<std::uint64_t> changed_count;  // Of INSERT, UPDATE and DELETE.
};

// Returns a page of a group's rows. It sets the query's block, and uses the same one for all queries.
using RowPages = std::function<Result<port::ExportTableRows::Page>(port::ExportTableRows)>;

// Only a FISCO BCOS 2.x group is read through `read`. In others, a query for more than 500 rows takes several calls,
// which may see different blocks. Errors: not_found (a table or column), bad_request, too_large, and those of
// contract_send().
Result<SqlResult> run_sql(const Profile& profile, const SqlStatement& statement, const RowPages& read);

// These checks apply to both kinds of tables.
constexpr std::uint32_t kSelectedRowsMax = 100'000;
Result<SqlResult> within_row_limit(SqlResult result);
Result<std::size_t> find_column(const SqlRow& columns, const std::string& column);
Result<void> check_is_literal(const SqlRow& columns, const SqlValue& value);

}  // namespace hanse::shell
