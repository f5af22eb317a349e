// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/xlsx_writer.hpp"

#include "apps/tabular/bridge_status.hpp"
#include "apps/tabular/reader.hpp"
#include "apps/tabular/xlsx_xml.hpp"
#include "base/check.hpp"

namespace hanse::tabular {

struct XlsxWriter::Impl {
  static constexpr std::size_t kBufferSize = std::size_t{64} << 10;
  // Entries above 4 GiB need ZIP64, which some spreadsheets cannot read.
  static constexpr std::uint64_t kSheetSizeMax = std::uint64_t{3} << 30;

  std::string path;
  std::unique_ptr<HanseZip, void (*)(HanseZip*)> zip{nullptr, tables_zip_free};
  std::size_t row_count_max = 0;
  std::vector<std::string> sheets;
  std::string buffer;
  // The current sheet.
  std::string name;
  std::vector<XlsxColumn> columns;
  std::size_t row_count = 0;
  std::uint64_t size = 0;

  Result<void> flush() {
    TRY(check_write(tables_zip_write(zip.get(), to_bridge(buffer)), path));
    size += buffer.size();
    buffer.clear();
    return {};
  }

  Result<void> start_entry(std::string_view entry) {
    size = 0;
    return check_write(tables_zip_start_entry(zip.get(), to_bridge(entry)), path);
  }

  Result<void> start_sheet() {
    sheets.push_back(make_sheet_name(name, sheets));
    row_count = 1;
    append_sheet_start(buffer, columns);
    return start_entry(fmt::format("xl/worksheets/sheet{}.xml", sheets.size()));
  }

  Result<void> end_sheet() {
    append_sheet_end(buffer, row_count, columns.size());
    return flush();
  }

  Result<void> check_column_count(std::size_t count) const {
    if (count <= kColumnCountMax) return {};
    return fail(Code::too_large, "cannot write {}: Excel allows at most {} columns; use CSV", printable(path),
                kColumnCountMax);
  }
};

XlsxWriter::XlsxWriter(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
XlsxWriter::XlsxWriter(XlsxWriter&&) noexcept = default;
XlsxWriter::~XlsxWriter() = default;

Result<XlsxWriter> XlsxWriter::create(const std::string& path, std::size_t sheet_row_count_max) {
  HanseZip* zip = nullptr;
  TRY(check_write(tables_zip_create(to_bridge(path), &zip), path));
  auto impl = std::make_unique<Impl>();
  impl->path = path;
  impl->zip.reset(zip);
  impl->row_count_max = sheet_row_count_max;
  return XlsxWriter(std::move(impl));
}

Result<void> XlsxWriter::add_sheet(std::string_view name, std::span<const XlsxColumn> columns) {
  TRY(impl_->check_column_count(columns.size()));
  if (!impl_->sheets.empty()) TRY(impl_->end_sheet());
  impl_->name = name;
  impl_->columns.assign(columns.begin(), columns.end());
  if (columns.empty()) impl_->columns.emplace_back();  // Excel rejects an empty list of columns
  return impl_->start_sheet();
}

Result<void> XlsxWriter::add_row(std::span<const std::string_view> cells) {
  CHECK(!impl_->sheets.empty());
  TRY(impl_->check_column_count(cells.size()));
  if (impl_->row_count >= impl_->row_count_max || impl_->size >= Impl::kSheetSizeMax) {
    TRY(impl_->end_sheet());
    TRY(impl_->start_sheet());
  }
  append_sheet_row(impl_->buffer, ++impl_->row_count, impl_->columns, cells);
  if (impl_->buffer.size() < Impl::kBufferSize) return {};
  return impl_->flush();
}

Result<void> XlsxWriter::add_row(std::span<const std::string> cells) {
  return add_row(std::vector<std::string_view>(cells.begin(), cells.end()));
}

Result<void> XlsxWriter::finish() {
  if (impl_->sheets.empty()) TRY(add_sheet("", {}));
  TRY(impl_->end_sheet());
  for (const auto& [entry, content] : make_workbook_parts(impl_->sheets)) {
    TRY(impl_->start_entry(entry));
    impl_->buffer = content;
    TRY(impl_->flush());
  }
  return check_write(tables_zip_finish(impl_->zip.get()), impl_->path);
}

}  // namespace hanse::tabular
