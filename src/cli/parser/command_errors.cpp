// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/command_errors.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cctype>
#include <filesystem>

#include "base/display/nearest_word.hpp"
#include "base/text_encoding.hpp"
#include "cli/command.hpp"
#include "cli/parser/command_table.hpp"
#include "cli/parser/help_groups.hpp"
#include "cli/parser/typed_command.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::cli {
namespace {

constexpr std::string_view kFolders[] = {"DIR", "--dir", "SITE"};
constexpr std::string_view kCallData = "--data";  // may look like an address
// With these options, an unset shell variable would send a payment to another node, or send no coins.
constexpr std::string_view kNeverEmpty[] = {"--rpc", "--value"};
constexpr std::size_t kListedCommandsMax = 10;

using Words = std::vector<std::string>;

std::string in_quotes(std::string_view word) { return fmt::format("\"{}\"", word); }

// "a", "a or b", "a, b or c".
std::string any_of(const Words& words) {
  if (words.size() < 2) return words.empty() ? "" : words.front();
  const Words first(words.begin(), words.end() - 1);
  return fmt::format("{} or {}", fmt::join(first, ", "), words.back());
}

bool is_option(const std::string& word) {
  return word.size() > 1 && word[0] == '-' && !std::isdigit(static_cast<unsigned char>(word[1]));
}

// The part of the command line that was parsed, and the options of that command.
struct Line {
  explicit Line(const CLI::App& root) : path(root.get_name()), all(command_table(root)) {
    const CLI::App* app = &root;
    for (auto next = app->get_subcommands(); !next.empty(); next = app->get_subcommands()) {
      is_only_verb = app != &root && app->get_subcommands({}).size() == 1;
      app = next.front();
      path += " " + app->get_name();
    }
    command = command_table(*app).front();
    for (const CLI::Option* option : app->get_options())
      if (option->count() > 0) given.emplace_back(option->get_name(), option->results());
    for (const std::string& word : root.remaining(true))
      if (word != "--") unknown.push_back(word);
  }
  Words options() const {
    Words names{"--help"};
    for (const OptionEntry& option : command.options)
      if (!option.is_argument()) std::ranges::copy(option.names, std::back_inserter(names));
    for (const OptionEntry& option : command.options) std::ranges::copy(option.aliases, std::back_inserter(names));
    return names;
  }
  bool is_given(const OptionEntry& option) const {
    return std::ranges::any_of(given, [&](const auto& one) { return one.first == option.names.back(); });
  }

  std::string path;
  std::vector<CommandEntry> all;                     // of the whole program
  CommandEntry command;                              // with no path
  std::vector<std::pair<std::string, Words>> given;  // values by the option's name
  Words unknown;
  bool is_only_verb = false;
};

// An error message lists all verbs of a noun, but the program has too many commands for that.
bool has_many_commands(const Line& line) {
  return line.path == "hanse" && line.command.next.size() > kListedCommandsMax;
}

std::string first_commands_hint() {
  return fmt::format("start with {}, or see `hanse --help` for all commands", any_of(help_groups().front().commands));
}

std::string unknown_command(const Line& line, const std::string& word) {
  const std::string text = fmt::format("unknown command {}", in_quotes(word));
  Words known = line.command.next;
  std::ranges::copy(line.options(), std::back_inserter(known));
  if (const auto near = nearest_word(word, known)) return fmt::format("{}; did you mean {}?", text, in_quotes(*near));
  Words elsewhere;  // `hanse status` for `hanse chain status`
  Words verbs;
  verbs.reserve(line.all.size());
  for (const CommandEntry& one : line.all) verbs.push_back(one.path.substr(one.path.rfind(' ') + 1));
  const std::string verb = nearest_word(word, verbs).value_or(word);
  for (const CommandEntry& one : line.all)
    if (one.path.ends_with(" " + verb)) elsewhere.push_back(in_quotes(one.path));
  if (!elsewhere.empty()) return fmt::format("{}; did you mean {}?", text, any_of(elsewhere));
  if (has_many_commands(line)) return fmt::format("{}; {}", text, first_commands_hint());
  return fmt::format("{}; available commands: {}", text, fmt::join(line.command.next, ", "));
}

// Returns this command's name for an option that another command accepts as `alias`.
std::optional<std::string> find_common_name(const Line& line, const std::string& alias) {
  const Words known = line.options();
  for (const CommandEntry& command : line.all)
    for (const OptionEntry& option : command.options)
      if (std::ranges::count(option.aliases, alias) > 0 && std::ranges::count(known, option.names.back()) > 0)
        return option.names.back();
  return std::nullopt;
}

// A noun's only verb may be omitted, so the parser takes a mistyped verb for the first argument.
std::optional<UsageError> find_mistyped_verb(const Line& line) {
  if (!line.is_only_verb || line.unknown.empty()) return std::nullopt;
  const auto argument = std::ranges::find_if(line.given, [](const auto& one) { return !is_option(one.first); });
  const std::string& word = argument == line.given.end() ? line.unknown.front() : argument->second.front();
  const std::size_t space = line.path.rfind(' ');
  const std::string hint = did_you_mean(word, {line.path.substr(space + 1)});
  if (hint.empty() || is_option(word)) return std::nullopt;
  return UsageError{line.path.substr(0, space), fmt::format("unknown command {}{}", in_quotes(word), hint)};
}

std::string unknown_option(const Line& line, const std::string& word) {
  const std::string name = word.substr(0, word.find('='));
  const Words known = line.options();
  if (std::ranges::find(known, name) != known.end())
    return fmt::format("{} must come after {}", name, in_quotes(line.path));
  const std::string text = fmt::format("unknown option {}", in_quotes(name));
  if (const auto near = nearest_word(name, known)) return fmt::format("{}; did you mean {}?", text, in_quotes(*near));
  if (const auto common = find_common_name(line, name))
    return fmt::format("{}; did you mean {}?", text, in_quotes(*common));
  const auto is_text = [](const OptionEntry& option) { return takes_text(option.names.back()); };
  const bool may_be_text = line.path != "hanse dev" && std::ranges::any_of(line.command.options, is_text);
  return fmt::format("{}; see `{} --help`{}", text, line.path, may_be_text ? ", or put it after -- if it is text" : "");
}

std::string unexpected_argument(const Line& line, const std::string& word) {
  Words arguments;
  for (const OptionEntry& option : line.command.options) {
    if (option.is_argument()) arguments.push_back(option.names.back());
    else if (option.required && !line.is_given(option))
      return fmt::format("unexpected argument {}; did you mean \"{} {}\"?", in_quotes(word), option.names.back(), word);
  }
  const std::string text = fmt::format("unexpected argument {}", in_quotes(word));
  if (const auto near = nearest_word(word, line.options()))
    return fmt::format("{}; did you mean {}?", text, in_quotes(*near));
  return arguments.empty() ? text + ": the command takes only options"
                           : fmt::format("{}: the command takes {}", text, fmt::join(arguments, " "));
}

std::string missing(const Line& line, const CLI::ParseError& problem) {
  if (has_many_commands(line)) return "missing command; " + first_commands_hint();
  if (!line.command.next.empty())
    return fmt::format("missing command: expected {}; see `{} --help`", any_of(line.command.next), line.path);
  for (const OptionEntry& option : line.command.options)
    if (option.required && !line.is_given(option))
      return fmt::format("{} is required{}{}. Example: {}", option.names.back(), option.description.empty() ? "" : ": ",
                         option.description, line.command.example.substr(0, line.command.example.find('\n')));
  return problem.what();
}

// Describes the values that the option accepts. Returns "" if it accepts any text.
std::string expected(const OptionEntry& option) {
  if (!option.choices.empty()) return any_of(option.choices);
  const bool is_whole = option.value == "INT" || option.value == "UINT";
  if (!is_whole && option.value != "FLOAT") return "";
  return fmt::format("a{} number{}{}", is_whole ? " whole" : "", option.range.empty() ? "" : " from ", option.range);
}

// Reports an option with no value or too many.
std::string wrong_count(const OptionEntry& option, std::size_t given) {
  const std::string& name = option.names.back();
  if (given > 1) return fmt::format("{} was given {} times; specify it only once", name, given);
  return fmt::format("{} needs a value: {}", name, option.description);
}

std::string wrong_value(const OptionEntry& option, const std::string& value) {
  std::string text = fmt::format("{} must be {}, not {}", option.names.back(), expected(option), in_quotes(value));
  const bool has_unit = !value.empty() && std::isdigit(static_cast<unsigned char>(value.front())) &&
                        std::isalpha(static_cast<unsigned char>(value.back()));
  if (const auto near = nearest_word(value, option.choices))
    text += fmt::format("; did you mean {}?", in_quotes(*near));
  else if (option.choices.empty())
    text += fmt::format("{} ({})", has_unit ? "; use digits only" : "", option.description);
  return text;
}

// Reports an invalid value, or returns "" to keep the original message. CLI11 names the option only in its text.
std::string value_problem(const Line& line, const CLI::ParseError& problem) {
  const std::string_view words = problem.what();
  for (const OptionEntry& option : line.command.options) {
    const std::string& name = option.names.back();
    if (!words.starts_with(name + ": ") && words.find(" " + name + " = ") == words.npos) continue;
    const auto found = std::ranges::find(line.given, name, &std::pair<std::string, Words>::first);
    const Words given = found == line.given.end() ? Words() : found->second;
    if (dynamic_cast<const CLI::ArgumentMismatch*>(&problem)) return wrong_count(option, given.size());
    if (expected(option).empty() || given.empty()) return "";
    const auto wrong = std::ranges::find_if(given, [&](const auto& one) { return words.find(one) != words.npos; });
    return wrong_value(option, wrong == given.end() ? given.back() : *wrong);
  }
  return "";
}

// Trims pasted whitespace, unless a file has exactly that name. Also strips leading zeros, because CLI11
// would parse the number as octal.
std::string cleaned(std::string typed, bool is_number) {
  std::error_code ignored;
  std::string_view value = trimmed(typed);
  if (value.size() != typed.size() && std::filesystem::exists(typed, ignored)) return typed;
  while (is_number && value.size() > 1 && value[0] == '0' && std::isdigit(static_cast<unsigned char>(value[1])))
    value.remove_prefix(1);
  return std::string(value);
}

// An address may be a part of a value, as in ADDRESS:WEIGHT or a list.
std::string wrong_checksum_within(std::string_view value) {
  for (;;) {
    const std::size_t end = value.find_first_of(":=, ");
    std::string wrong = wrong_checksum(value.substr(0, end));
    if (!wrong.empty() || end == value.npos) return wrong;
    value.remove_prefix(end + 1);
  }
}

// Returns the reason for rejecting the value, or "" to accept it.
std::string problem_of(const std::string& value, bool is_folder, bool may_be_empty) {
  std::error_code ignored;
  if (value.empty() && !may_be_empty) return "the value is empty; check for an unset shell variable";
  if (is_folder && std::filesystem::exists(value, ignored) && !std::filesystem::is_directory(value, ignored))
    return value + " is a file, not a directory";
  return wrong_checksum_within(value);
}

}  // namespace

UsageError usage_error(const CLI::App& root, const CLI::ParseError& problem) {
  const Line line(root);
  if (const auto mistyped = find_mistyped_verb(line)) return *mistyped;
  const auto text = [&]() -> std::string {
    const auto option = std::ranges::find_if(line.unknown, is_option);
    if (!line.command.next.empty() && !line.unknown.empty() && option != line.unknown.begin())
      return unknown_command(line, line.unknown.front());
    if (option != line.unknown.end()) return unknown_option(line, *option);
    if (std::string wrong = value_problem(line, problem); !wrong.empty()) return wrong;
    if (!line.unknown.empty()) return unexpected_argument(line, line.unknown.front());
    if (dynamic_cast<const CLI::RequiredError*>(&problem)) return missing(line, problem);
    if (dynamic_cast<const CLI::ExcludesError*>(&problem))
      return fmt::format("{}; use only one of them", problem.what());
    return problem.what();
  };
  return {line.path, text()};
}

void check_values(CLI::App& app) {
  for (CLI::Option* option : app.get_options()) {
    const std::string name = option->get_name(), type = option->get_type_name();
    if (takes_text(name))
      option->transform([](const std::string& typed) { return typed.substr(typed.starts_with(kTextMark) ? 1 : 0); });
    if (name == kVerbatim || name == kMessage || option->get_items_expected_max() == 0) continue;
    option->transform([is_number = type.starts_with("INT") || type.starts_with("UINT")](std::string typed) {
      return cleaned(std::move(typed), is_number);
    });
    if (name == kCallData) continue;
    const bool is_folder = std::ranges::find(kFolders, name) != std::end(kFolders);
    const bool may_be_empty =
        (!option->get_required() || option->get_items_expected_max() > 1) && std::ranges::count(kNeverEmpty, name) == 0;
    option->check([=](const std::string& value) { return problem_of(value, is_folder, may_be_empty); });
  }
  for (CLI::App* inner : app.get_subcommands({})) check_values(*inner);
}

}  // namespace hanse::cli
