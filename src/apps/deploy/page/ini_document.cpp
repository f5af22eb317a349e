// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/ini_document.hpp"

#include <algorithm>
#include <map>

#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy::page {
namespace {

using LineType = IniLine::Type;

constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";

// ConfigFile classifies the line, so that editing and parsing agree about quotes and invisible whitespace.
IniLine classify_line(std::string text, std::string ending = {}) {
  IniLine line{.text = std::move(text), .ending = std::move(ending)};
  auto file = ConfigFile::parse("#\n" + line.text + "\n", "");
  if (!file) {
    line.type = LineType::invalid;
  } else if (!file->sections().empty()) {
    line.type = LineType::header;
    line.name = file->sections().front();
  } else if (const std::vector<std::string> keys = file->keys(""); !keys.empty()) {
    line.type = LineType::entry;
    line.name = keys.front();
    line.value = file->text_or("", line.name, "");
  } else if (line.text.find_first_of("#;") != std::string::npos) {
    line.type = LineType::comment;
  }
  return line;
}

Result<std::vector<IniLine>> split_into_lines(std::string_view text, const std::string& name) {
  const char separator = text.contains('\n') ? '\n' : '\r';
  std::vector<IniLine> lines;
  while (!text.empty()) {
    if (lines.size() == IniDocument::kLineCountMax)
      return fail(Code::too_large, "{} has more than {} lines", name, IniDocument::kLineCountMax);
    const std::string_view line = text.substr(0, std::min(text.find(separator), text.size() - 1) + 1);
    const std::size_t size = line.ends_with(separator) ? line.find_last_not_of("\r\n") + 1 : line.size();
    lines.push_back(classify_line(std::string(line.substr(0, size)), std::string(line.substr(size))));
    text.remove_prefix(line.size());
  }
  return lines;
}

// Replaces the bytes that would not survive JSON and a browser's text area.
std::string editable_text(std::string_view line) {
  const bool is_valid = is_utf8(line);
  std::string text;
  for (const char c : line)
    if (c == '\r' || c == '\0' || (!is_valid && static_cast<unsigned char>(c) >= 0x80)) text += "\uFFFD";
    else text += c;
  return text;
}

bool is_single_line(std::string_view text) { return text.find_first_of(std::string_view("\r\n\0", 3)) == text.npos; }

bool is_commented_out(const IniLine& line, std::string_view key) {
  return line.type == LineType::comment &&
         classify_line(line.text.substr(line.text.find_first_of("#;") + 1)).name == key;
}

}  // namespace

Result<IniDocument> IniDocument::parse(std::string_view saved, const std::string& name) {
  std::string converted;
  if (saved.substr(0, 2).contains('\0') || saved.starts_with("\xff\xfe") || saved.starts_with("\xfe\xff")) {
    converted = TRY(node::edit_config(saved, name, {}));
    saved = converted;
  }
  IniDocument document;
  document.name_ = name;
  if (saved.starts_with(kByteOrderMark)) document.mark_ = kByteOrderMark;
  document.lines_ = TRY(split_into_lines(saved.substr(document.mark_.size()), name));
  if (!document.lines_.empty() && !document.lines_.front().ending.empty())
    document.ending_ = document.lines_.front().ending;
  return document;
}

std::string IniDocument::bytes() const {
  std::string bytes = mark_;
  for (const IniLine& line : lines_) bytes.append(line.text).append(line.ending);
  return bytes;
}

std::string IniDocument::text() const {
  std::string text;
  for (const IniLine& line : lines_) text.append(editable_text(line.text)).append(line.ending.empty() ? "" : "\n");
  return text;
}

Result<void> IniDocument::replace_text(std::string_view edited) {
  auto lines = TRY(split_into_lines(edited, name_));
  std::multimap<std::string, const IniLine*> originals;  // Equal keys keep their order.
  for (const IniLine& line : lines_) originals.emplace(editable_text(line.text), &line);
  for (IniLine& line : lines) {
    const bool is_terminated = !line.ending.empty();
    line.ending.clear();
    if (const auto same = originals.lower_bound(line.text); same != originals.end() && same->first == line.text) {
      line = *same->second;
      originals.erase(same);
    }
    if (!is_terminated) line.ending.clear();
    else if (line.ending.empty()) line.ending = ending_;
  }
  lines_ = std::move(lines);
  return {};
}

Result<void> IniDocument::apply(const IniEdit& edit) {
  const auto reject = [&](const char* reason) {
    return fail(Code::bad_config, "{}: [{}] {} {}", name_, printable(edit.section), printable(edit.key), reason);
  };
  IniLine header = classify_line("[" + edit.section + "]");
  if (!is_single_line(edit.section) || header.type != LineType::header || header.name != edit.section)
    return reject("is not a valid section name");
  const std::string value(trimmed(edit.value.value_or("")));
  IniLine entry = classify_line(edit.key + (value.empty() ? " =" : " = " + value));
  if (!is_single_line(value)) return reject("must be a single line");
  if (!edit.key.empty() && (!is_single_line(edit.key) || entry.type != LineType::entry || entry.name != edit.key))
    return reject("is not a valid key");

  std::optional<Span> span = find_section(edit.section);
  if (edit.value) {
    if (!span) span = add_section(std::move(header));
    if (!edit.key.empty()) set_entry(*span, std::move(entry));
  } else if (span && edit.key.empty()) {
    remove_section(*span);
  } else if (span) {
    for (std::size_t i = span->end - 1; i > span->header; --i)
      if (lines_[i].name == edit.key) lines_.erase(lines_.begin() + static_cast<std::ptrdiff_t>(i));
  }
  return {};
}

bool IniDocument::has_type(std::size_t index, LineType type) const {
  return index < lines_.size() && lines_[index].type == type;
}

std::optional<IniDocument::Span> IniDocument::find_section(std::string_view section) const {
  const auto header = std::ranges::find_if(
      lines_, [&](const IniLine& line) { return line.type == LineType::header && line.name == section; });
  if (header == lines_.end()) return std::nullopt;
  Span span{.header = static_cast<std::size_t>(header - lines_.begin())};
  span.end = span.header + 1;
  for (std::size_t i = span.end; i < lines_.size() && lines_[i].type != LineType::header; ++i)
    if (lines_[i].type == LineType::entry) span.end = i + 1;
  return span;
}

void IniDocument::insert(std::size_t index, IniLine line) {
  if (index > 0 && lines_[index - 1].ending.empty()) lines_[index - 1].ending = ending_;
  line.ending = ending_;
  lines_.insert(lines_.begin() + static_cast<std::ptrdiff_t>(index), std::move(line));
}

IniDocument::Span IniDocument::add_section(IniLine header) {
  if (!lines_.empty() && lines_.back().type != LineType::blank) insert(lines_.size(), {});
  insert(lines_.size(), std::move(header));
  return {lines_.size() - 1, lines_.size()};
}

// A run of comments is attached to the section if a blank line separates it from the neighbouring section.
void IniDocument::remove_section(Span span) {
  std::size_t first = span.header, end = span.end;
  while (first > 0 && has_type(first - 1, LineType::comment)) --first;
  if (first == 0 || !has_type(first - 1, LineType::blank)) first = span.header;
  while (has_type(end, LineType::comment)) ++end;
  const bool is_separated = end == lines_.size() || has_type(end, LineType::blank);
  if (!is_separated) end = span.end;
  else if (first > 0 && has_type(first - 1, LineType::blank)) --first;
  lines_.erase(lines_.begin() + static_cast<std::ptrdiff_t>(first), lines_.begin() + static_cast<std::ptrdiff_t>(end));
}

// A new key follows a comment such as "# key = example", or else the section's last entry.
void IniDocument::set_entry(Span span, IniLine entry) {
  std::size_t position = span.end;
  for (std::size_t i = span.header + 1; i < lines_.size() && lines_[i].type != LineType::header; ++i) {
    IniLine& line = lines_[i];
    if (is_commented_out(line, entry.name)) position = i + 1;
    if (line.name != entry.name) continue;
    entry.ending = line.ending;
    if (line.value != entry.value) line = std::move(entry);
    return;
  }
  insert(position, std::move(entry));
}

}  // namespace hanse::deploy::page
