// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Extracts the commands from the parser as plain values, so that the man page and shell completion miss no option.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace hanse::cli {

struct OptionEntry {
  std::vector<std::string> names;  // "-o", "--output"; of an argument without a dash its one name, "DIR"
  std::string description;
  std::string value;                 // placeholder, such as "TEXT"; empty for a flag
  std::string otherwise;             // the default value shown in help, if any
  std::vector<std::string> choices;  // empty: any value
  std::string range;                 // of a number, "1 to 64"; empty: any
  bool required = false, repeated = false;
  std::vector<std::string> aliases = {};  // The long names after the first. They are accepted but not completed.

  bool is_argument() const { return !names.front().starts_with('-'); }
};

struct CommandEntry {
  std::string path;                  // "chain new"; empty: the program itself
  std::string description, example;  // lines of a shell
  std::vector<OptionEntry> options;  // without --help
  std::vector<std::string> next;     // what may follow in the path: "new", "start", …
};

// Lists the commands depth first, in the order of --help. Like --help, it omits commands that have no group.
std::vector<CommandEntry> command_table(const CLI::App& root);

std::string bash_completion(const std::vector<CommandEntry>& commands);
std::string zsh_completion(const std::vector<CommandEntry>& commands);
std::string fish_completion(const std::vector<CommandEntry>& commands);

std::string manual_page(const std::vector<CommandEntry>& commands, const std::string& version);  // roff, for man(1)

}  // namespace hanse::cli
