// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <simdjson.h>

#include <map>

#include "apps/tabular/format_readers.hpp"
#include "apps/tabular/plain_decimal.hpp"

namespace hanse::tabular {
namespace {

// Every row has a cell for each key, so this bounds the work per line.
constexpr std::size_t kJsonKeyCountMax = 1024;

bool is_json_number(std::string_view text) {
  const std::size_t mark = text.find_first_of("eE");
  if (mark == std::string_view::npos) return is_plain_decimal(text);
  std::string_view exponent = text.substr(mark + 1);
  if (exponent.starts_with('+') || exponent.starts_with('-')) exponent.remove_prefix(1);
  return is_plain_decimal(text.substr(0, mark)) && is_digit_string(exponent);
}

// Numbers are never converted, so they keep all their digits.
std::optional<Cell> parse_json_cell(simdjson::ondemand::value value) {
  std::string_view text = trimmed(value.raw_json_token());
  if (text.starts_with('"')) {
    if (value.get_string().get(text) != simdjson::SUCCESS || !is_utf8(text)) return std::nullopt;
    return Cell{text.empty() ? CellType::empty : CellType::text, text};
  }
  if (text.starts_with('{') || text.starts_with('[')) {
    if (simdjson::to_json_string(value).get(text) != simdjson::SUCCESS) return std::nullopt;
    return Cell{CellType::text, trimmed(text)};
  }
  if (text == "null") return Cell{};
  if (text == "true" || text == "false") return Cell{CellType::boolean, text};
  if (is_json_number(text)) return Cell{CellType::number, text};
  return std::nullopt;
}

class JsonLinesReader final : public Reader {
 public:
  JsonLinesReader(TextInput input, Encoding encoding)
      : input_(std::move(input)), info_{.format = Format::json_lines, .encoding = encoding} {}

  Result<void> collect_keys() {
    std::uint64_t first_invalid = 0;
    while (TRY(read_line())) {
      if (parse_line()) TRY(add_keys());
      else if (first_invalid == 0) first_invalid = row_.number;
    }
    if (columns_.empty() && first_invalid != 0) {
      return fail(Code::bad_encoding, "{}, line {}: expected one complete JSON object per line", input_.name(),
                  first_invalid);
    }
    return rewind();
  }

  const FileInfo& info() const override { return info_; }

  Result<const Row*> next() override {
    if (std::exchange(is_header_next_, false)) return &header_;
    const auto has_value = [](const Cell& cell) { return !cell.text.empty(); };
    while (TRY(read_line())) {
      if (!parse_line() || !arrange_cells()) row_.cells.assign(1, {CellType::error, line_});
      if (std::ranges::any_of(row_.cells, has_value)) return &row_;
    }
    return nullptr;
  }

  Result<void> rewind() override {
    input_.rewind();
    is_header_next_ = !columns_.empty();
    return {};
  }

 private:
  // Reads the next line that is not blank. Returns false at the end.
  Result<bool> read_line() {
    while (!input_.reaches_end() || !input_.window().empty()) {
      const std::string_view text = input_.window();
      const std::size_t size = std::ranges::find_if(text, [](char c) { return c == '\n' || c == '\r'; }) - text.begin();
      TRY(input_.check_row_size(size));
      if (size == text.size() && !input_.reaches_end()) {
        TRY(input_.extend());
        continue;
      }
      line_ = trimmed(text.substr(0, size));
      row_.number = input_.line();
      input_.consume(std::min(text.size(), size + (text.substr(size).starts_with("\r\n") ? 2 : 1)), 1);
      if (!line_.empty()) return true;
    }
    return false;
  }

  // Fills members_. Returns false unless the line is exactly one object.
  bool parse_line() {
    members_.clear();
    if (!line_.ends_with('}')) return false;
    padded_.assign(line_).append(simdjson::SIMDJSON_PADDING, ' ');
    simdjson::ondemand::document document;
    simdjson::ondemand::object object;
    if (parser_.iterate(padded_.data(), line_.size(), padded_.size()).get(document) != simdjson::SUCCESS) return false;
    if (document.get_object().get(object) != simdjson::SUCCESS) return false;
    for (auto member : object) {
      std::string_view key;
      simdjson::ondemand::value value;
      if (member.unescaped_key().get(key) != simdjson::SUCCESS || !is_utf8(key)) return false;
      if (member.value().get(value) != simdjson::SUCCESS) return false;
      const std::optional<Cell> cell = parse_json_cell(value);
      if (!cell) return false;
      members_.emplace_back(key, *cell);
    }
    return document.current_location().error() == simdjson::OUT_OF_BOUNDS;
  }

  std::optional<std::size_t> find_column(std::size_t member) const {
    const std::string_view key = members_[member].first;
    if (member < header_.cells.size() && header_.cells[member].text == key) return member;
    const auto found = columns_.find(key);
    return found == columns_.end() ? std::nullopt : std::optional(found->second);
  }

  Result<void> add_keys() {
    for (std::size_t i = 0; i < members_.size(); ++i) {
      if (find_column(i)) continue;
      header_size_ += members_[i].first.size();
      if (columns_.size() == kJsonKeyCountMax || !input_.check_row_size(header_size_)) {
        return fail(Code::too_large, "{}, line {}: the file has more than {} different keys, or they are too long",
                    input_.name(), row_.number, kJsonKeyCountMax);
      }
      const std::string& key = columns_.emplace(members_[i].first, columns_.size()).first->first;
      header_.cells.push_back({key.empty() ? CellType::empty : CellType::text, key});
    }
    return {};
  }

  // Returns false if a key is repeated after a value, or if the file has gained a key since it was opened.
  bool arrange_cells() {
    row_.cells.assign(columns_.size(), {});
    for (std::size_t i = 0; i < members_.size(); ++i) {
      const std::optional<std::size_t> column = find_column(i);
      if (!column || row_.cells[*column].type != CellType::empty) return false;
      row_.cells[*column] = members_[i].second;
    }
    return true;
  }

  TextInput input_;
  FileInfo info_;
  std::map<std::string, std::size_t, std::less<>> columns_;
  Row header_;
  std::size_t header_size_ = 0;
  bool is_header_next_ = false;

  simdjson::ondemand::parser parser_;
  std::string_view line_;
  std::string padded_;
  std::vector<std::pair<std::string_view, Cell>> members_;
  Row row_;
};

}  // namespace

Result<std::unique_ptr<Reader>> open_json_lines(TextInput input, Encoding encoding) {
  auto reader = std::make_unique<JsonLinesReader>(std::move(input), encoding);
  TRY(reader->collect_keys());
  return reader;
}

}  // namespace hanse::tabular
