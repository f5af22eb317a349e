// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What is read can be asked for, and written down it reads the same.
#include "base/config_file.hpp"
#include "base/config_list.hpp"
#include "base/fuzz_target.hpp"

namespace {

constexpr std::string_view kSections[] = {"", "a", "chain", "p2p"};

// The entries of these sections, as text of one form.
std::string text_of(hanse::ConfigFile& file) {
  std::string text = std::string(64, '#') + "\n";  // The encoding is detected from this many bytes.
  for (const std::string_view section : kSections) {
    if (!section.empty()) text += fmt::format("[{}]\n", section);
    for (const std::string& key : file.keys(section)) {
      const auto value = file.find(section, key);
      CHECK(value.has_value());
      // Only quotes keep an invisible character at either end of a value.
      const std::string_view quote = hanse::trim_invisible(*value) == *value ? "" : "\"";
      text += fmt::format("{0} = {1}{2}{1}\n", key, quote, *value);
    }
  }
  return text;
}

}  // namespace

FUZZ_TARGET(config_file, .per_byte = 512) {
  auto file = hanse::ConfigFile::parse(hanse::as_text(input), "fuzz");
  if (!file) return;
  for (const std::string& key : file->keys("a")) {
    const auto number = file->number_or("a", key, 1, 1, 100);
    if (number) CHECK(*number >= 1 && *number <= 100);
    (void)file->flag_or("a", key, false);
    if (const auto items = hanse::read_list(*file, "a", key, hanse::ListItems::names))
      CHECK(hanse::parse_list(hanse::list_text(*items), hanse::ListItems::names).value() == *items);
  }
  const std::string text = text_of(*file);
  auto again = hanse::ConfigFile::parse(text, "fuzz");
  CHECK(again && text_of(*again) == text);
  CHECK(again->check_all_read().has_value());
}
