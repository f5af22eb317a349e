// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/config_edit.hpp"

#include <algorithm>
#include <ranges>

#include "base/config_file.hpp"
#include "base/text_encoding.hpp"

namespace hanse::node {
namespace {

struct IniLine {
  std::string text;
  bool is_header = false;
  bool is_inside = false;  // the section that is edited, with its header
  std::string key;         // only inside
};
using IniLines = std::vector<IniLine>;

// ConfigFile classifies each line, so that editing and parsing treat invisible whitespace alike.
IniLines ini_lines(std::string_view config, std::string_view section) {
  IniLines lines;
  bool is_inside = false;
  for (const auto part : std::views::split(config, '\n')) {
    IniLine line{.text = std::string(part.begin(), part.end())};
    if (const auto probe = ConfigFile::parse(line.text + "\n? =\n", "")) {
      const std::vector<std::string> keys = probe->keys("");
      line.is_header = keys.empty();
      if (line.is_header) is_inside = !probe->keys(section).empty();
      if (is_inside && keys.size() == 2) line.key = keys.front();
    }
    line.is_inside = is_inside;
    lines.push_back(std::move(line));
  }
  return lines;
}

std::string ini_text(const IniLines& lines) {
  std::string text;
  for (const IniLine& line : lines) text.append(line.text).push_back('\n');
  while (text.ends_with("\n\n")) text.pop_back();
  return text;
}

std::string erase_key(std::string_view config, std::string_view section, std::string_view key) {
  IniLines lines = ini_lines(config, section);
  std::erase_if(lines, [&](const IniLine& line) { return line.key == key; });
  const auto is_content = [](const IniLine& line) {
    return line.is_inside && !line.is_header && !trimmed(line.text).empty();
  };
  if (std::ranges::none_of(lines, is_content)) std::erase_if(lines, [](const IniLine& line) { return line.is_inside; });
  return ini_text(lines);
}

}  // namespace

std::string set_value(std::string_view config, std::string_view section, std::string_view key, std::string_view value,
                      std::string_view after) {
  std::string text = fmt::format("{} = {}", key, value);
  IniLines lines = ini_lines(config, section);
  if (const auto present = std::ranges::find(lines, key, &IniLine::key); present != lines.end()) {
    present->text = std::move(text);
    return ini_text(lines);
  }
  auto before = after.empty() ? lines.end() : std::ranges::find(lines, after, &IniLine::key);
  if (before == lines.end()) before = std::ranges::find_if(lines, &IniLine::is_inside);
  if (before == lines.end()) return fmt::format("{}\n[{}]\n{}\n", ini_text(lines), section, text);
  lines.insert(before + 1, IniLine{.text = std::move(text)});
  return ini_text(lines);
}

Result<std::string> edit_config(std::string_view saved, std::string_view name, const std::vector<ConfigEdit>& edits) {
  auto text = TRY(decode_text(saved, name));
  std::string_view last;
  for (const ConfigEdit& edit : edits) {
    text = edit.value ? set_value(text, edit.section, edit.key, *edit.value, last)
                      : erase_key(text, edit.section, edit.key);
    if (edit.value) last = edit.key;
  }
  constexpr std::string_view kMark = "\xef\xbb\xbf";
  const bool has_crlf = saved.contains("\r\n") || saved.contains(std::string_view("\r\0\n", 3));
  std::string out(saved.starts_with(kMark) ? kMark : std::string_view());
  for (const char one : text) {
    if (one == '\n' && has_crlf) out += '\r';
    out += one;
  }
  return out;
}

}  // namespace hanse::node
