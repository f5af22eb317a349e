// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/governance/act_file.hpp"

#include <algorithm>

#include "base/released_wording.hpp"
#include "computing/precompiled/frozen_text.hpp"

namespace hanse::precompiled {
namespace {

// Returns nothing for an odd size, a zero or an unpaired surrogate.
std::optional<std::string> act_from_utf16(std::string_view saved, bool is_little_endian) {
  if (saved.size() % 2 != 0) return std::nullopt;
  const auto unit_at = [&](std::size_t at) -> std::uint32_t {
    const auto first = static_cast<std::uint8_t>(saved[at]), second = static_cast<std::uint8_t>(saved[at + 1]);
    return is_little_endian ? second << 8 | first : first << 8 | second;
  };
  std::string text;
  for (std::size_t at = unit_at(0) == 0xfeff ? 2 : 0; at < saved.size(); at += 2) {
    std::uint32_t point = unit_at(at);
    if (point == 0 || (point & 0xfc00) == 0xdc00) return std::nullopt;
    if ((point & 0xfc00) == 0xd800) {
      at += 2;
      if (at == saved.size() || (unit_at(at) & 0xfc00) != 0xdc00) return std::nullopt;
      point = 0x10000 + ((point & 0x3ff) << 10 | (unit_at(at) & 0x3ff));
    }
    append_utf8(text, point);
  }
  return text;
}

std::optional<std::string> act_as_utf8(std::string_view saved) {
  if (saved.size() >= 2) {
    if (saved.starts_with("\xff\xfe") || (saved[0] != 0 && saved[1] == 0)) return act_from_utf16(saved, true);
    if (saved.starts_with("\xfe\xff") || (saved[0] == 0 && saved[1] != 0)) return act_from_utf16(saved, false);
  }
  return std::string(saved);
}

std::string_view trim_act_text(std::string_view text) {
  for (std::size_t before = text.npos; before != text.size();) {
    before = text.size();
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
    text = text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
    for (const std::string_view invisible : {"\u00A0", "\u3000", "\u200B", "\uFEFF"}) {
      if (text.starts_with(invisible)) text.remove_prefix(invisible.size());
      if (text.ends_with(invisible)) text.remove_suffix(invisible.size());
    }
  }
  return text;
}

std::string_view unquote_act_value(std::string_view value) {
  if (value.size() < 2 || value.front() != '"' || value.find('"', 1) != value.size() - 1) return value;
  value = value.substr(1, value.size() - 2);
  value.remove_prefix(std::min(value.find_first_not_of(" \t\r\n"), value.size()));
  return value.substr(0, value.find_last_not_of(" \t\r\n") + 1);
}

}  // namespace

Result<ActFile> ActFile::parse(std::string_view saved, const std::string& name) {
  const auto decoded = act_as_utf8(saved);
  if (!decoded) return fail(Code::bad_encoding, "{} is not valid UTF-8 or UTF-16: save it as UTF-8", name);
  std::string_view text = *decoded;
  const char line_end = text.contains('\n') ? '\n' : '\r';
  ActFile file;
  file.name_ = name;
  std::string section;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::size_t end = std::min(text.find(line_end), text.size());
    const std::string_view line = trim_act_text(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (line.empty() || line.front() == '#' || line.front() == ';') continue;
    if (line.front() == '[') {
      section = line.back() == ']' ? trim_act_text(line.substr(1, line.size() - 2)) : "";
      if (section.empty())
        return fail(Code::bad_config, "{}:{}: invalid section header; expected [name]", name, number);
      continue;
    }
    const std::size_t equals = line.find('=');
    if (equals == line.npos || equals == 0)
      return fail(Code::bad_config, "{}:{}: invalid line; expected [section] or key = value", name, number);
    const std::string key(trim_act_text(line.substr(0, equals)));
    const std::string value(unquote_act_value(trim_act_text(line.substr(equals + 1))));
    const auto [entry, is_new] = file.entries_.try_emplace({section, key}, Entry{value, number});
    if (!is_new)
      return fail(Code::bad_config, "{}:{}: [{}] {} is already set on line {}", name, number, section, key,
                  entry->second.line);
  }
  return file;
}

const ActFile::Entry* ActFile::find_entry(std::string_view section, std::string_view key) const {
  const auto found = entries_.find({std::string(section), std::string(key)});
  return found == entries_.end() ? nullptr : &found->second;
}

std::optional<std::string> ActFile::find(std::string_view section, std::string_view key) const {
  const Entry* entry = find_entry(section, key);
  return entry != nullptr ? std::optional(entry->value) : std::nullopt;
}

bool ActFile::has_keys(std::string_view section) const {
  return std::ranges::any_of(entries_, [&](const auto& entry) { return entry.first.first == section; });
}

Error ActFile::error_at(std::string_view section, std::string_view key, const Error& cause) const {
  const Entry* entry = find_entry(section, key);
  const std::string location = entry != nullptr ? fmt::format("{}:{}", name_, entry->line) : name_;
  Error error = wrap_error(cause, "{}: [{}] {} {}", location, section, key);
  if (entry != nullptr && (entry->value.contains(" # ") || entry->value.contains(" ; ")))
    return wrap_error(error, "{}; put comments on a separate line");
  return error;
}

}  // namespace hanse::precompiled
