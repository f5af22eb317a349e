// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds out, before CLI11 parses a command line, which option or argument each word is a value of.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace hanse::cli {

// No word of a command line can contain this character. As a prefix, it keeps CLI11 from taking text for an option.
constexpr char kTextMark = '\0';

struct TypedValue {
  std::string option;      // "--to" or "ADDRESS"; never an alias
  std::size_t index = 0;   // of the word
  std::size_t offset = 0;  // within the word, for --to=VALUE
};

struct TypedCommand {
  std::string path;  // such as "contract send"
  std::vector<TypedValue> values;
  bool has_help_among_text = false;  // -h or --help may have been meant as an argument.
};

// `words` must begin with the command's full path. Unknown options are skipped, for CLI11 to report.
TypedCommand locate_values(const CLI::App& root, const std::vector<std::string>& words);

// Returns true for the positional arguments that take arbitrary text.
bool takes_text(const std::string& option);

// Prefixes kTextMark to each text that starts with a dash. check_values() removes it during parsing.
void mark_text(const TypedCommand& command, std::vector<std::string>& words);

// Turns --name= into --name and an empty word, because CLI11 would take the next word for the value. The indexes in
// `command` are invalid afterwards.
void separate_empty_values(const TypedCommand& command, std::vector<std::string>& words);

}  // namespace hanse::cli
