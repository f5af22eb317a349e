// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The second pass over a business file: turns its saved rows into records, and checks its totals and balances.
#pragma once

#include "apps/reconcile/matching/results.hpp"
#include "apps/reconcile/sides/file_survey.hpp"
#include "apps/reconcile/sides/lookup_table.hpp"
#include "apps/reconcile/sides/money_checks.hpp"
#include "apps/reconcile/sides/returns.hpp"

namespace hanse::reconcile {

constexpr std::string_view kOutsidePeriod = "outside the period";

struct FileRecordOptions {
  FieldSet truncated_ids;  // the fields in which every long id is damaged
  Period compared;         // Rows that were booked outside it are excluded.
  std::optional<std::int64_t> period_end_ms;
  RecordVisitor visit_data;
  // Receives titles, totals and footers, whose records have no amount.
  std::function<void(RowClass, Record, std::string_view detail)> visit_other;
  std::vector<std::optional<LookupTable>> lookups;  // by field
  // In a run with several files or sheets, the records get the position and the name of theirs.
  std::uint32_t source_index = 0;
  std::string source_name;
};

// Passes every row to one of the two visitors or to `returns`, and completes the file's statements. A table becomes one
// statement. Errors: io.
Result<Caveats> read_file_records(SurveyedFile& file, const Rules& rules, const FileRecordOptions& options,
                                  Returns& returns);

}  // namespace hanse::reconcile
