// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs SQL statements as calls and transactions to a group's table contracts. Each change is one transaction.
#pragma once

#include "client/shell/profile.hpp"
#include "client/shell/sql_parser.hpp"

namespace hanse::shell {

using SqlRow = std::vector<std::string>;

struct SqlResult {
  SqlRow columns;  // Empty for a statement that sends a transaction.
  std::vector<SqlRow> rows;
  std::optional<client::Outcome> transaction;
  std::optional<std::uint64_t> changed_count;  // Of INSERT, UPDATE and DELETE.
};

// A query for more than 500 rows takes several calls, which may see different blocks. Errors: not_found (a table or
// column), bad_request, too_large, and those of contract_send().
Result<SqlResult> run_sql(const Profile& profile, const SqlStatement& statement);

}  // namespace hanse::shell
