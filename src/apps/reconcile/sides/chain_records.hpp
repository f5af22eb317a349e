// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns the rows of a ledger table into records. No value can make it fail: an invalid one makes its row unreadable.
#pragma once

#include "apps/export/model/rows.hpp"
#include "apps/reconcile/sides/file_survey.hpp"

namespace hanse::reconcile {

class ChainRecordReader {
 public:
  // Errors: bad_config if the table lacks a column that the rules name.
  static Result<ChainRecordReader> create(const exporter::Table& table, const Rules& rules, std::int64_t period_end_ms);
  ChainRecordReader(ChainRecordReader&&) noexcept;
  ~ChainRecordReader();

  // Rows of another table stand for data that could not be decoded (see Ledger::scan), and are unreadable.
  void read(const exporter::Rows& rows, const RecordVisitor& visit);
  Caveats caveats() const;  // of the rows that have been read
  // Returns each token whose amounts are compared, with the block of one of its transfers.
  const std::map<std::string, std::int64_t, std::less<>>& tokens() const;
  FieldSet has_intact_long_ids() const;

 private:
  struct Impl;
  explicit ChainRecordReader(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::reconcile
