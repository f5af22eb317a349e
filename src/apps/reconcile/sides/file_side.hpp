// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads all the files and sheets of a run, one after another, and keeps a row that several of them list from counting
// twice.
#pragma once

#include "apps/reconcile/accounts/history.hpp"
#include "apps/reconcile/sides/file_records.hpp"
#include "apps/reconcile/sides/file_sources.hpp"

namespace hanse::reconcile {

class FileSide {
 public:
  // The arguments must outlive this object.
  FileSide(const FileSources& sources, const Rules& rules, std::vector<Statement> carried)
      : sources_(sources.list()), rules_(rules), statements_(std::move(carried)), caveats_{sources.notes()} {}

  // Loads the lookup tables and surveys the first source, so that most errors appear before the slow scan of the
  // ledger.
  Result<void> prepare();
  // Passes every row to one of the visitors in `options`, or to `visit_repeated`. `options.truncated_ids` are the
  // fields in which the ledger has intact long ids.
  Result<History> read(FileRecordOptions options, Returns returns, const RecordVisitor& visit_repeated);

  // These describe the files that have been read.
  std::uint64_t row_count() const { return row_count_; }
  bool has_unstated_currency() const { return has_unstated_currency_; }
  const Caveats& caveats() const { return caveats_; }
  std::string describe_formats() const { return fmt::format("{}", fmt::join(formats_, "; ")); }

 private:
  Result<void> survey(const FileSource& source);
  void check_other_sheets(const FileSource& source);
  void add_caveats(const FileSource& source, const Caveats& caveats);
  Result<void> visit_once(Sorter& records, bool may_overlap, const RecordVisitor& visit,
                          const RecordVisitor& visit_repeated);

  const std::vector<FileSource>& sources_;
  const Rules& rules_;
  std::vector<std::optional<LookupTable>> lookups_;
  std::optional<SurveyedFile> surveyed_;  // none for an empty sheet
  std::uint64_t row_count_ = 0;
  std::set<std::string> formats_;
  std::vector<Statement> statements_;
  bool has_unstated_currency_ = false;
  Caveats caveats_;
};

}  // namespace hanse::reconcile
