// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <CLI/CLI.hpp>
#include <sstream>

#include "cli/command.hpp"
#include "cli/parser/command_table.hpp"

namespace hanse::cli {
namespace {

std::vector<CommandEntry> all_command_entries() {
  Commands commands;
  add_all_commands(commands);
  return command_table(commands.root().parser());
}

// Returns the arguments of `hanse` in a shell line, without pipes, redirections and process substitution.
std::string example_arguments(std::string line) {
  constexpr std::string_view kProgram = "hanse ";
  if (line.starts_with("source <(")) line.pop_back();
  line.erase(0, line.find(kProgram) + kProgram.size());
  return line.substr(0, line.find_first_of("|>"));
}

TEST(Help, DescribesEveryCommandAndOption) {
  const auto entries = all_command_entries();
  ASSERT_GT(entries.size(), 1u);
  for (const CommandEntry& command : entries) {
    EXPECT_NE(command.description, "") << command.path;
    for (const OptionEntry& option : command.options)
      EXPECT_NE(option.description, "") << command.path << " " << option.names.back();
  }
}

// Parsing only selects the action, so no example is run.
TEST(Help, EveryCommandHasAnExampleThatParses) {
  const auto entries = all_command_entries();
  ASSERT_GT(entries.size(), 1u);
  for (const CommandEntry& command : entries) {
    if (!command.next.empty()) continue;
    EXPECT_NE(command.example, "") << command.path;
    std::istringstream lines(command.example);
    for (std::string line; std::getline(lines, line);) {
      ASSERT_TRUE(line.contains("hanse " + command.path)) << line;
      Commands commands;
      add_all_commands(commands);
      EXPECT_NO_THROW(commands.root().parser().parse(example_arguments(line))) << line;
    }
  }
}

}  // namespace
}  // namespace hanse::cli
