// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What shells complete. Each script first finds out which command stands on the line, as a path: "/chain/new". A word
// that is no option, where no command can follow, is taken for a file.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <ranges>

#include "management/cli/parser/command_table.hpp"

namespace hanse::cli {
namespace {

std::string path_of(const CommandEntry& command) {
  std::string path = command.path.empty() ? "" : "/" + command.path;
  std::ranges::replace(path, ' ', '/');
  return path;
}

std::string all_paths(const std::vector<CommandEntry>& commands, std::string_view between) {
  std::vector<std::string> paths;
  for (const CommandEntry& command : commands | std::views::drop(1)) paths.push_back(path_of(command));
  return fmt::format("{}", fmt::join(paths, between));
}

std::string replaced(std::string text, std::string_view what, std::string_view with) {
  for (std::size_t at = 0; (at = text.find(what, at)) != text.npos; at += with.size())
    text.replace(at, what.size(), with);
  return text;
}

std::string quoted(const std::string& text) { return "'" + replaced(text, "'", R"('\'')") + "'"; }

std::string bash_case(const CommandEntry& command) {
  std::string text = fmt::format("    {})\n      case $before in\n", command.path.empty() ? "''" : path_of(command));
  std::vector<std::string> names{"--help"}, with_value, words = command.next;
  for (const OptionEntry& option : command.options) {
    if (option.is_argument()) {
      std::ranges::copy(option.choices, std::back_inserter(words));
      continue;
    }
    std::ranges::copy(option.names, std::back_inserter(names));
    if (!option.choices.empty())
      text += fmt::format("        {}) words='{}' ;;\n", fmt::join(option.names, "|"), fmt::join(option.choices, " "));
    else if (!option.value.empty()) std::ranges::copy(option.names, std::back_inserter(with_value));
  }
  if (!with_value.empty()) text += fmt::format("        {}) ;;\n", fmt::join(with_value, "|"));
  return text + fmt::format("        *) if [[ $word == -* ]]; then words='{}'; else words='{}'; fi ;;\n      esac ;;\n",
                            fmt::join(names, " "), fmt::join(words, " "));
}

std::string zsh_case(const CommandEntry& command) {
  std::string text = fmt::format("    {}) _arguments", command.path.empty() ? "''" : path_of(command));
  for (const OptionEntry& option : command.options) {
    if (option.is_argument()) continue;
    const std::string about = replaced(replaced(option.description, "[", "\\["), "]", "\\]");
    const std::string value = option.value.empty() ? ""
                              : option.choices.empty()
                                  ? fmt::format(":{}:_files", option.value)
                                  : fmt::format(":{}:({})", option.value, fmt::join(option.choices, " "));
    for (const std::string& name : option.names)
      text += " \\\n      " + quoted(fmt::format("{}{}[{}]{}", option.repeated ? "*" : "", name, about, value));
  }
  text += " \\\n      '--help[what the command does]' \\\n      ";
  return text +
         (command.next.empty() ? "'*:file:_files'"
                               : quoted(fmt::format("*:command:({})", fmt::join(command.next, " ")))) +
         " ;;\n";
}

void add_fish_lines(const CommandEntry& command, const std::vector<CommandEntry>& commands, std::string& text) {
  const std::string where = fmt::format("complete -c hanse -n '__hanse_at \"{}\"'", path_of(command));
  if (command.next.empty()) text += where + " -F\n";
  for (const std::string& next : command.next) {
    const std::string path = command.path.empty() ? next : command.path + " " + next;
    text += fmt::format("{} -a {} -d {}\n", where, next,
                        quoted(std::ranges::find(commands, path, &CommandEntry::path)->description));
  }
  for (const OptionEntry& option : command.options) {
    if (option.is_argument()) continue;
    text += where;
    for (const std::string& name : option.names)
      text += name.starts_with("--") ? " -l " + name.substr(2) : " -s " + name.substr(1);
    if (!option.choices.empty()) text += fmt::format(" -x -a '{}'", fmt::join(option.choices, " "));
    else if (!option.value.empty()) text += " -r -F";
    text += " -d " + quoted(option.description) + "\n";
  }
}

}  // namespace

std::string bash_completion(const std::vector<CommandEntry>& commands) {
  std::string text = fmt::format(
      R"(# What bash completes for hanse; made by `hanse completion bash`.
_hanse() {{
  local word=${{COMP_WORDS[COMP_CWORD]}} before=${{COMP_WORDS[COMP_CWORD-1]}} words='' at='' i
  for ((i = 1; i < COMP_CWORD; i++)); do
    case $at/${{COMP_WORDS[i]}} in
      {}) at+=/${{COMP_WORDS[i]}} ;;
    esac
  done
  case $at in
)",
      all_paths(commands, "|"));
  for (const CommandEntry& command : commands) text += bash_case(command);
  return text + R"(  esac
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word")
}
complete -o default -F _hanse hanse
)";
}

std::string zsh_completion(const std::vector<CommandEntry>& commands) {
  std::string text = fmt::format(
      R"(#compdef hanse
# What zsh completes for hanse; made by `hanse completion zsh`.
_hanse() {{
  local at='' word
  for word in "${{words[@]:1:$((CURRENT - 2))}}"; do
    case $at/$word in
      {}) at+=/$word ;;
    esac
  done
  case $at in
)",
      all_paths(commands, "|"));
  for (const CommandEntry& command : commands) text += zsh_case(command);
  return text + R"(  esac
}
if [[ ${funcstack[1]} == _hanse ]]; then _hanse "$@"; else compdef _hanse hanse; fi
)";
}

std::string fish_completion(const std::vector<CommandEntry>& commands) {
  std::string text = fmt::format(
      R"(# What fish completes for hanse; made by `hanse completion fish`.
function __hanse_at
  set -l at ''
  for word in (commandline -opc)[2..-1]
    if contains -- $at/$word {}
      set at $at/$word
    end
  end
  test "$at" = "$argv[1]"
end
complete -c hanse -f
complete -c hanse -l help -d 'what the command does'
)",
      all_paths(commands, " "));
  for (const CommandEntry& command : commands) add_fish_lines(command, commands, text);
  return text;
}

}  // namespace hanse::cli
