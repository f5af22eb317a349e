// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/csv_parser.hpp"

#include "apps/tabular/text_input.hpp"

namespace hanse::tabular {

std::size_t CsvParser::find_field_end(std::size_t from) const {
  const char first = separator_[0];
  for (;; ++from) {
    while (from < text_.size() && text_[from] != first && text_[from] != '\n' && text_[from] != '\r') ++from;
    if (from == text_.size() || text_[from] != first || separator_.size() == 1) return from;
    if (text_.substr(from).starts_with(separator_)) return from;
  }
}

std::string_view CsvParser::unescape(std::string_view content) {
  unescaped_.reserve(text_.size());  // enough for the whole record, so that earlier cells stay valid
  const std::size_t start = unescaped_.size();
  for (std::size_t i = 0; i < content.size(); i += content[i] == '"' ? 2 : 1) unescaped_ += content[i];
  return std::string_view(unescaped_).substr(start);
}

CsvStatus CsvParser::parse_quoted(std::size_t open, std::string_view& value) {
  const std::size_t first_quote = text_.find('"', open + 1);
  std::size_t close = first_quote;
  while (close < text_.size() - 1 && text_[close + 1] == '"') close = text_.find('"', close + 2);
  if (close == std::string_view::npos) return CsvStatus::inside_quotes;

  const std::string_view content = text_.substr(open + 1, close - open - 1);
  const std::size_t line_breaks = count_line_breaks(content);
  const std::size_t end = find_field_end(close + 1);
  if (end == close + 1 || trimmed(text_.substr(close + 1, end - close - 1)).empty()) {
    value = close == first_quote ? content : unescape(content);
  } else if (line_breaks == 0) {
    value = text_.substr(position_, end - position_);
  } else if (end == text_.size() && end - close <= separator_.size()) {
    return CsvStatus::inside_quotes;  // The text may end within the separator.
  } else {
    return CsvStatus::unclosed_quote;
  }
  line_breaks_ += line_breaks;
  position_ = end;
  return CsvStatus::complete;
}

CsvStatus CsvParser::parse(std::string_view text, bool reaches_end, std::vector<Cell>& cells) {
  text_ = text;
  line_breaks_ = 0;
  unescaped_.clear();
  cells.clear();
  for (position_ = 0;; position_ += separator_.size()) {
    if (cells.size() == kColumnCountMax) return CsvStatus::too_many_columns;
    std::size_t first = position_;
    while (first < text.size() && text[first] == ' ' && separator_[0] != ' ') ++first;
    std::string_view value;
    if (first < text.size() && text[first] == '"') {
      const CsvStatus status = parse_quoted(first, value);
      if (status != CsvStatus::complete) return reaches_end ? CsvStatus::unclosed_quote : status;
    } else {
      value = text.substr(position_, find_field_end(first) - position_);
      position_ += value.size();
    }
    cells.push_back({value.empty() ? CellType::empty : CellType::text, value});
    if (position_ == text.size()) return reaches_end ? CsvStatus::complete : CsvStatus::incomplete;
    if (text[position_] != separator_[0]) break;
  }
  position_ += text.substr(position_).starts_with("\r\n") ? 2 : 1;
  ++line_breaks_;
  return CsvStatus::complete;
}

}  // namespace hanse::tabular
