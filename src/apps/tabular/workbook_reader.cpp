// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <span>

#include "apps/tabular/format_readers.hpp"

namespace hanse::tabular {
namespace {

class WorkbookReader final : public Reader {
 public:
  WorkbookReader(HanseWorkbook* workbook, std::string name, const tables_sheets& sheets)
      : workbook_(workbook, tables_workbook_free), name_(std::move(name)) {
    for (const tables_text sheet : std::span(sheets.names, sheets.count)) info_.sheets.emplace_back(from_bridge(sheet));
    info_.format = std::array{Format::xlsx, Format::xls, Format::ods}.at(sheets.format);
    info_.sheet = info_.sheets[sheets.selected];
  }

  const FileInfo& info() const override { return info_; }

  Result<const Row*> next() override {
    tables_row view{};
    TRY(check_read(tables_workbook_next(workbook_.get(), &view), name_, Code::bad_encoding));
    if (view.cell_count == 0) return nullptr;
    row_.number = view.number;
    row_.cells.clear();
    for (const tables_cell& cell : std::span(view.cells, view.cell_count)) {
      const char* text = view.text + cell.start;
      row_.cells.push_back(
          {static_cast<CellType>(cell.type), {text, cell.size}, cell.is_merged, {text + cell.size, cell.unit_size}});
    }
    return &row_;
  }

  Result<void> rewind() override {
    return check_read(tables_workbook_rewind(workbook_.get()), name_, Code::bad_encoding);
  }

 private:
  std::unique_ptr<HanseWorkbook, void (*)(HanseWorkbook*)> workbook_;
  std::string name_;
  FileInfo info_;
  Row row_;
};

}  // namespace

Result<std::unique_ptr<Reader>> open_workbook(const std::string& path, const std::string& name,
                                              const ReadOptions& options) {
  HanseWorkbook* workbook = nullptr;
  tables_sheets sheets{};
  const int status =
      tables_workbook_open(to_bridge(path), to_bridge(options.sheet), options.row_size_max, &workbook, &sheets);
  TRY(check_read(status, name, Code::bad_encoding));
  return std::make_unique<WorkbookReader>(workbook, name, sheets);
}

}  // namespace hanse::tabular
