// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Presents a bank statement as a table. Row 0 is the header, which is kStatementColumns, and the other rows count
// from 1.
#pragma once

#include "apps/reconcile/statements/statement_rows.hpp"
#include "apps/tabular/reader.hpp"

namespace hanse::reconcile {

// Opens a statement or any other business file. Errors: those of tabular::open_reader().
Result<std::unique_ptr<tabular::Reader>> open_business_file(const std::string& path,
                                                            const tabular::ReadOptions& options);

// The reader must come from open_business_file() and be at its end. The result is empty unless it read a statement.
std::vector<Statement> take_statements(tabular::Reader& reader);

}  // namespace hanse::reconcile
