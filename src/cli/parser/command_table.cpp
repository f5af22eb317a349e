// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/command_table.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <ranges>

#include "base/split.hpp"

namespace hanse::cli {
namespace {

constexpr std::string_view kBeforeExample = "Example:\n";

constexpr std::string_view kRange = " in [", kRangeTo = " - ";

OptionEntry entry_of(const CLI::Option& option) {
  OptionEntry entry{.description = option.get_description(),
                    .otherwise = option.get_default_str(),
                    .required = option.get_required(),
                    .repeated = option.get_items_expected_max() > 1};
  for (const std::string& name : option.get_snames()) entry.names.push_back("-" + name);
  for (const std::string& name : option.get_lnames() | std::views::take(1)) entry.names.push_back("--" + name);
  for (const std::string& name : option.get_lnames() | std::views::drop(1)) entry.aliases.push_back("--" + name);
  if (entry.names.empty()) entry.names.push_back(option.get_name(true));
  if (option.get_type_size() == 0) return entry;    // a flag
  const std::string type = option.get_type_name();  // "TEXT", "UINT:UINT in [1 - 65535]", "TEXT:{text,json}"
  const std::size_t end = type.find(':');
  entry.value = type.substr(0, end);
  if (end != type.npos && type[end + 1] == '{' && type.ends_with('}'))
    entry.choices = split(std::string_view(type).substr(end + 2, type.size() - end - 3), ',');
  if (const std::size_t first = type.find(kRange), to = type.find(kRangeTo, first); to != type.npos)
    entry.range = fmt::format("{} to {}", type.substr(first + kRange.size(), to - first - kRange.size()),
                              type.substr(to + kRangeTo.size(), type.find(']', to) - to - kRangeTo.size()));
  return entry;
}

void add_command(const CLI::App& app, const std::string& path, std::vector<CommandEntry>& commands) {
  CommandEntry entry{.path = path, .description = app.get_description()};
  const std::string footer = app.get_footer();
  if (footer.starts_with(kBeforeExample))
    for (const std::string& line : split(std::string_view(footer).substr(kBeforeExample.size()), '\n'))
      entry.example += line.substr(std::min(line.find_first_not_of(' '), line.size())) + "\n";
  for (const CLI::Option* option : app.get_options())
    if (option != app.get_help_ptr() && !option->get_group().empty()) entry.options.push_back(entry_of(*option));
  const auto next = app.get_subcommands([](const CLI::App* command) { return !command->get_group().empty(); });
  for (const CLI::App* command : next) entry.next.push_back(command->get_name());
  commands.push_back(std::move(entry));
  for (const CLI::App* command : next)
    add_command(*command, path + (path.empty() ? "" : " ") + command->get_name(), commands);
}

}  // namespace

std::vector<CommandEntry> command_table(const CLI::App& root) {
  std::vector<CommandEntry> commands;
  add_command(root, "", commands);
  return commands;
}

}  // namespace hanse::cli
