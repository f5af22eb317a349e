// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The table of one event or function. Its columns follow from the declaration by rules that must never change.
#pragma once

#include "apps/export/mapping/decoder.hpp"
#include "apps/export/mapping/row_writer.hpp"

namespace hanse::exporter::mapping {

class TypedTable {
 public:
  TypedTable(const std::string& name, const abi::Declaration& declaration, Suite suite);

  const TablePtr& table() const { return table_; }
  Decoder& decoder() { return decoder_; }

  // Each adds the row for the log or input that decoder() has just decoded.
  void add_event(const LogContext& log, Batch& batch) const;
  void add_call(const TransactionContext& tx, Batch& batch);

 private:
  void finish_row(RowWriter& row) const;

  Decoder decoder_;
  TablePtr table_;
  std::size_t value_column_count_ = 0;
  std::vector<std::string> overflow_keys_;  // of the values that have no column of their own
};

}  // namespace hanse::exporter::mapping
