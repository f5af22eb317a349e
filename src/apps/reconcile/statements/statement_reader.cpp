// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/statements/statement_reader.hpp"

#include "apps/reconcile/statements/parsers.hpp"
#include "apps/reconcile/storage/packing.hpp"

namespace hanse::reconcile {
namespace {

class StatementReader final : public tabular::Reader {
 public:
  StatementReader(tabular::TextInput input, tabular::FileInfo info)
      : input_(std::move(input)), info_(std::move(info)) {}

  const tabular::FileInfo& info() const override { return info_; }
  std::vector<Statement>& statements() { return rows_.statements(); }

  Result<const tabular::Row*> next() override {
    if (!parser_) return start();
    std::string_view item = TRY(cursor_.next());
    while (item.empty()) {
      if (is_at_end_ && !rows_.statements().empty()) return nullptr;
      if (is_at_end_) return fail(Code::bad_request, "{} contains no statement", input_.name());
      rows_.rows().clear();
      is_at_end_ = !TRY(parser_->parse_more());
      cursor_ = {rows_.rows(), 0, rows_.rows().size_bytes()};
      item = TRY(cursor_.next());
    }
    ++row_.number;
    for (tabular::Cell& cell : row_.cells) {
      cell.text = unpack_text(item);
      cell.type = cell.text.empty() ? tabular::CellType::empty : tabular::CellType::text;
    }
    if (tabular::Cell& amount = row_.cells[statement_column("amount")]; !amount.text.empty())
      amount.type = tabular::CellType::number;
    return &row_;
  }

  Result<void> rewind() override {
    parser_.reset();
    return {};
  }

 private:
  const tabular::Row* start() {
    input_.rewind();
    rows_ = {};
    cursor_ = {rows_.rows(), 0, 0};
    is_at_end_ = false;
    if (info_.format == tabular::Format::camt) parser_ = make_camt_parser(input_, rows_);
    else if (info_.format == tabular::Format::mt940) parser_ = make_mt940_parser(input_, rows_);
    else if (info_.format == tabular::Format::bai2) parser_ = make_bai2_parser(input_, rows_);
    else parser_ = make_ofx_parser(input_, rows_);
    row_ = {};
    for (const std::string_view name : kStatementColumns) row_.cells.push_back({tabular::CellType::text, name});
    return &row_;
  }

  tabular::TextInput input_;
  tabular::FileInfo info_;
  StatementRows rows_;
  Spool::Cursor cursor_{rows_.rows(), 0, 0};
  std::unique_ptr<StatementParser> parser_;
  bool is_at_end_ = false;
  tabular::Row row_;
};

std::unique_ptr<tabular::Reader> open_statement(tabular::TextInput input, const tabular::FileInfo& info) {
  return std::make_unique<StatementReader>(std::move(input), info);
}

}  // namespace

Result<std::unique_ptr<tabular::Reader>> open_business_file(const std::string& path,
                                                            const tabular::ReadOptions& options) {
  return tabular::open_reader(path, options, open_statement);
}

std::vector<Statement> take_statements(tabular::Reader& reader) {
  if (!tabular::is_statement(reader.info().format)) return {};
  return std::move(static_cast<StatementReader&>(reader).statements());
}

}  // namespace hanse::reconcile
