// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <bit>

#include "apps/tabular/format_readers.hpp"

namespace hanse::tabular {
namespace {

class FixedWidthReader final : public Reader {
 public:
  FixedWidthReader(TextInput input, Encoding encoding, std::vector<std::size_t> widths)
      : input_(std::move(input)),
        info_{.format = Format::fixed_width, .encoding = encoding},
        widths_(std::move(widths)) {
    for (const std::string_view name : {"GB18030", "Big5", "Shift_JIS", "EUC-JP", "EUC-KR"})
      has_double_bytes_ |= name == name_of(encoding);
  }

  const FileInfo& info() const override { return info_; }

  Result<const Row*> next() override {
    for (;;) {
      row_.number = input_.line();
      const auto line = TRY(input_.read_line());
      if (!line) return nullptr;
      if (trimmed(*line).empty()) continue;
      split(*line);
      return &row_;
    }
  }

  Result<void> rewind() override {
    input_.rewind();
    return {};
  }

 private:
  // In a double-byte code page, a record's layout counts bytes. Half-width katakana take one.
  std::size_t width_of(std::string_view character) const {
    const bool is_half_width = character >= "\uFF61" && character <= "\uFF9F";
    return has_double_bytes_ && character.size() > 1 && !is_half_width ? 2 : 1;
  }

  void add_cell(std::string_view text) {
    text = trimmed(text);
    row_.cells.push_back({text.empty() ? CellType::empty : CellType::text, text});
  }

  // Text after the last column becomes one more cell.
  void split(std::string_view line) {
    row_.cells.clear();
    std::size_t column_end = 0;
    std::size_t position = 0;
    for (const std::size_t width : widths_) {
      std::size_t size = 0;
      for (column_end += width; position < column_end && size < line.size();) {
        const auto character = line.substr(size, std::max(1, std::countl_one(static_cast<unsigned char>(line[size]))));
        position += width_of(character);
        size += character.size();
      }
      add_cell(line.substr(0, size));
      line.remove_prefix(size);
    }
    if (!trimmed(line).empty()) add_cell(line);
  }

  TextInput input_;
  FileInfo info_;
  std::vector<std::size_t> widths_;
  bool has_double_bytes_ = false;
  Row row_;
};

}  // namespace

Result<std::unique_ptr<Reader>> open_fixed_width(TextInput input, Encoding encoding, std::vector<std::size_t> widths) {
  if (widths.empty()) return fail(Code::bad_config, "cannot read {}: fixed-width text needs `widths`", input.name());
  return std::make_unique<FixedWidthReader>(std::move(input), encoding, std::move(widths));
}

}  // namespace hanse::tabular
