// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/typed_command.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cctype>
#include <ranges>

#include "base/lower_case.hpp"
#include "cli/command.hpp"

namespace hanse::cli {
namespace {

// A mistyped option must not be sent as text. That covers --name and --name=value, and -name if --name exists.
bool resembles_option(const CLI::App& app, const std::string& word) {
  const std::string name = word.substr(0, word.find('='));
  if (!name.starts_with("--")) {
    const std::string lower = in_lower_case(word);
    return lower == "-ojson" || lower == "-otext" ||
           (word != "-help" && app.get_option_no_throw("-" + name) != nullptr);
  }
  const auto is_in_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; };
  return name.size() > 2 && name[2] != '-' && std::ranges::all_of(name, is_in_name);
}

// Returns the command that the words begin with, and advances `at` past its path.
const CLI::App& follow_path(const CLI::App& root, const std::vector<std::string>& words, std::size_t& at) {
  const CLI::App* app = &root;
  for (; at < words.size(); ++at) {
    const auto next = app->get_subcommands([&](const CLI::App* one) { return one->get_name() == words[at]; });
    if (next.empty()) break;
    app = next.front();
  }
  return *app;
}

}  // namespace

TypedCommand locate_values(const CLI::App& root, const std::vector<std::string>& words) {
  std::size_t at = 0;
  const CLI::App& app = follow_path(root, words, at);
  TypedCommand command{.path = fmt::format("{}", fmt::join(std::span(words).first(at), " "))};
  auto positionals = app.get_options([](const CLI::Option* option) { return option->get_positional(); });
  const CLI::Option* list = nullptr;  // The option that also takes the following words.
  bool is_after_dashes = false;
  bool has_argument = false;
  for (; at < words.size(); ++at) {
    const std::string& word = words[at];
    const bool has_dash = !is_after_dashes && word.size() > 1 && word[0] == '-' && (word[1] < '0' || word[1] > '9');
    const std::string name = word.starts_with("--") ? word.substr(0, word.find('=')) : word;
    if (has_dash) list = nullptr;
    if (has_dash && word == "--") {
      is_after_dashes = true;
    } else if (const CLI::Option* option = has_dash ? app.get_option_no_throw(name) : nullptr) {
      if (option == app.get_help_ptr() && !positionals.empty() && takes_text(positionals.front()->get_name()))
        command.has_help_among_text = command.path != "dev" && (has_argument || at + 1 < words.size());
      if (option->get_items_expected_max() == 0) continue;
      if (name.size() < word.size()) command.values.push_back({option->get_name(), at, name.size() + 1});
      else if (++at < words.size()) command.values.push_back({option->get_name(), at});
      if (option->get_allow_extra_args()) list = option;
    } else if (list != nullptr) {
      command.values.push_back({list->get_name(), at});
    } else if (!positionals.empty()) {
      const std::string argument = positionals.front()->get_name();
      if (has_dash && (!takes_text(argument) || resembles_option(app, word))) continue;
      command.values.push_back({argument, at});
      has_argument = true;
      if (positionals.front()->get_items_expected_max() <= 1) positionals.erase(positionals.begin());
    }
  }
  return command;
}

bool takes_text(const std::string& option) { return option == kVerbatim || option == kMessage || option == "TOPIC"; }

void mark_text(const TypedCommand& command, std::vector<std::string>& words) {
  if (command.path == "dev") return;  // Its arguments are a command line, which must follow --.
  for (const TypedValue& value : command.values)
    if (takes_text(value.option) && words[value.index].starts_with('-')) words[value.index].insert(0, 1, kTextMark);
}

void separate_empty_values(const TypedCommand& command, std::vector<std::string>& words) {
  for (const TypedValue& value : std::views::reverse(command.values)) {
    if (value.offset == 0 || value.offset < words[value.index].size()) continue;
    words[value.index].pop_back();
    words.emplace(words.begin() + static_cast<std::ptrdiff_t>(value.index) + 1);
  }
}

}  // namespace hanse::cli
