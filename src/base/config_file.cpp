// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/config_file.hpp"

#include <strings.h>

#include <algorithm>
#include <array>
#include <fstream>

#include "base/config_list.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse {
namespace {

// A key cannot contain '=', so `places_` has the key with this suffix only if the key's value is enclosed in quotes.
constexpr const char* kQuotedSuffix = "=";

// A value may stand in quotes, as in other programs' files; quotes inside it are its own.
std::string_view unquoted(std::string_view value) {
  const bool quoted = value.size() > 1 && value.front() == '"' && value.find('"', 1) == value.size() - 1;
  return quoted ? trimmed(value.substr(1, value.size() - 2)) : value;
}

// Names and paths may contain what begins a comment elsewhere, so it is only an explanation of a value that is refused.
bool seems_commented(std::string_view value) {
  return value.find(" # ") != value.npos || value.find(" ; ") != value.npos;
}

}  // namespace

std::string_view trim_invisible(std::string_view text) {
  constexpr std::array<std::string_view, 4> kInvisible{"\u00A0", "\u3000", "\u200B", "\uFEFF"};
  for (std::size_t before = text.npos; before != text.size();) {
    before = text.size();
    text = trimmed(text);
    for (const std::string_view blank : kInvisible) {
      if (text.starts_with(blank)) text.remove_prefix(blank.size());
      if (text.ends_with(blank)) text.remove_suffix(blank.size());
    }
  }
  return text;
}

Result<ConfigFile> ConfigFile::load(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) return fail(Code::io, "cannot open {}", path);
  std::string text;
  std::array<char, 4096> chunk{};
  while (file && text.size() <= kSizeMax) {
    file.read(chunk.data(), static_cast<std::streamsize>(chunk.size()));
    text.append(chunk.data(), static_cast<std::size_t>(file.gcount()));
  }
  if (file.bad()) return fail(Code::io, "cannot read {}", path);
  return parse(text, path);
}

Result<ConfigFile> ConfigFile::parse(std::string_view saved, std::string name) {
  if (saved.size() > kSizeMax) return fail(Code::too_large, "{}: the file exceeds {} bytes", name, kSizeMax);
  const auto decoded = TRY(decode_text(saved, name));
  std::string_view text = decoded;
  ConfigFile file;
  std::string section;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = trim_invisible(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (line.empty() || line.front() == '#' || line.front() == ';') continue;
    if (line.contains('\0'))  // It would cut a path short, and a rewritten file could pass for UTF-16.
      return fail(Code::bad_config, "{}:{}: the line contains a NUL; the file is damaged or not UTF-8", name, number);
    if (line.front() == '[') {
      if (line.back() != ']' || trim_invisible(line.substr(1, line.size() - 2)).empty())
        return fail(Code::bad_config, "{}:{}: invalid section header; expected [name]", name, number);
      section = trim_invisible(line.substr(1, line.size() - 2));
      file.sections_.push_back(section);
      continue;
    }
    const std::size_t equals = line.find('=');
    if (equals == line.npos || equals == 0)
      return fail(Code::bad_config, "{}:{}: invalid line; expected [section] or key = value", name, number);
    const std::string key(trim_invisible(line.substr(0, equals)));
    const auto [known, added] = file.places_.try_emplace({section, key}, file.entries_.size());
    if (!added)
      return fail(Code::bad_config, "{}:{}: [{}] {} is already set on line {}", name, number, section, key,
                  file.entries_[known->second].line);
    const std::string_view written = trim_invisible(line.substr(equals + 1)), value = unquoted(written);
    if (value != written) file.places_.try_emplace({section, key + kQuotedSuffix}, file.entries_.size());
    file.entries_.push_back({section, key, std::string(value), number});
  }
  file.name_ = std::move(name);
  return file;
}

const ConfigFile::Entry* ConfigFile::entry(std::string_view section, std::string_view key) const {
  const auto place = places_.find({std::string(section), std::string(key)});
  return place == places_.end() ? nullptr : &entries_[place->second];
}

std::optional<std::string> ConfigFile::find(std::string_view section, std::string_view key) {
  const auto place = places_.find({std::string(section), std::string(key)});
  if (place == places_.end()) return std::nullopt;
  entries_[place->second].read = true;
  return entries_[place->second].value;
}

std::optional<std::string> find_as_written(ConfigFile& file, std::string_view section, std::string_view key) {
  const auto quoted = file.find(section, std::string(key) + kQuotedSuffix);
  return quoted ? '"' + *quoted + '"' : file.find(section, key);
}

std::string ConfigFile::text_or(std::string_view section, std::string_view key, std::string_view fallback) {
  return find(section, key).value_or(std::string(fallback));
}

Result<std::uint64_t> ConfigFile::number_or(std::string_view section, std::string_view key, std::uint64_t fallback,
                                            std::uint64_t min, std::uint64_t max) {
  const auto value = find(section, key);
  if (!value) return fallback;
  if (const auto number = number_in(*value, min, max)) return *number;
  return std::unexpected(error_at(section, key, fmt::format("= {} must be a number from {} to {}", *value, min, max)));
}

Result<bool> ConfigFile::flag_or(std::string_view section, std::string_view key, bool fallback) {
  const auto value = find(section, key);
  if (!value) return fallback;
  if (::strcasecmp(value->c_str(), "true") == 0) return true;
  if (::strcasecmp(value->c_str(), "false") == 0) return false;
  return std::unexpected(error_at(section, key, fmt::format("= {} must be true or false", *value)));
}

std::vector<std::string> ConfigFile::keys(std::string_view section) const {
  std::vector<std::string> keys;
  for (const Entry& entry : entries_)
    if (entry.section == section) keys.push_back(entry.key);
  return keys;
}

Result<void> ConfigFile::check_all_read() const {
  for (const Entry& entry : entries_)
    if (!entry.read)
      return std::unexpected(error_at(entry.section, entry.key, "is an unknown key; check its spelling and section"));
  return {};
}

Error ConfigFile::error_at(std::string_view section, std::string_view key, std::string_view text) const {
  const Entry* found = entry(section, key);
  const std::string place = found ? fmt::format("{}:{}: ", name_, found->line) : name_ + ": ";
  const char* hint = found && seems_commented(found->value) ? "; put comments on a separate line" : "";
  // Text without a name is not a file yet, so its errors have no location.
  return {Code::bad_config, fmt::format("{}[{}] {} {}{}", name_.empty() ? "" : place, section, key, text, hint)};
}

std::optional<std::uint64_t> number_in(std::string_view text, std::uint64_t min, std::uint64_t max) {
  const auto number = parse_int<std::uint64_t>(text);
  return number && *number >= min && *number <= max ? number : std::nullopt;
}

}  // namespace hanse
