// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/shell/profile_options.hpp"

#include <algorithm>
#include <cstdlib>

namespace hanse::cli {
namespace {

bool takes_option(const CommandEntry& command, std::string_view name) {
  return std::ranges::any_of(command.options, [&](const OptionEntry& option) { return option.names.back() == name; });
}

}  // namespace

const CommandEntry& find_command(const std::vector<CommandEntry>& table, const Argv& argv) {
  const CommandEntry* command = &table.front();
  for (std::size_t i = 0; !command->next.empty(); ++i) {
    const bool is_named = i < argv.size() && std::ranges::count(command->next, argv[i]) > 0;
    if (!is_named && command->next.size() > 1) break;  // A noun's only verb may be omitted.
    const std::string path =
        command->path + (command->path.empty() ? "" : " ") + (is_named ? argv[i] : command->next.front());
    command = &*std::ranges::find(table, path, &CommandEntry::path);
  }
  return *command;
}

std::optional<std::string> option_value(const Argv& argv, std::string_view name) {
  for (std::size_t i = 0; i < argv.size() && argv[i] != "--"; ++i) {
    if (argv[i] == name) return i + 1 < argv.size() ? argv[i + 1] : "";
    if (argv[i].starts_with(fmt::format("{}=", name))) return argv[i].substr(name.size() + 1);
  }
  return std::nullopt;
}

Argv apply_profile(const CommandEntry& command, Argv argv, const shell::Profile& profile) {
  if (!takes_option(command, "--profile") || option_value(argv, "--rpc")) return argv;
  std::vector<std::pair<std::string_view, std::string>> defaults{{"--rpc", client::url_of(profile.endpoint)},
                                                                 {"--group", profile.endpoint.group}};
  for (const net::CredentialSetting& setting : net::kCredentialSettings)
    if (!setting.option.empty()) defaults.emplace_back(setting.option, profile.endpoint.credentials.*setting.member);
  // In a command without --accounts, --from does not name a key.
  if (takes_option(command, "--accounts"))
    defaults.insert(defaults.end(), {{"--accounts", profile.accounts}, {"--from", profile.from}});
  // A call over the native port has no sender.
  else if (command.path == "contract call" && profile.endpoint.group.empty() && !option_value(argv, "--group"))
    defaults.emplace_back("--from", profile.from);
  // The options go right after the command, where an unfinished option of the user cannot take one as its value.
  const std::size_t space = command.path.find(' ');
  const bool has_verb = space != std::string::npos && argv.size() > 1 && argv[1] == command.path.substr(space + 1);
  for (const auto& [name, value] : defaults)
    if (!value.empty() && !option_value(argv, name))
      argv.insert(argv.begin() + (has_verb ? 2 : 1), fmt::format("{}={}", name, value));
  return argv;
}

Result<Argv> apply_named_profile(const CLI::App& root, Argv argv) {
  const char* const variable = std::getenv("HANSE_PROFILE");
  const auto named = option_value(argv, "--profile");
  if ((!named && (variable == nullptr || *variable == 0)) || option_value(argv, "--help")) return argv;
  const std::vector<CommandEntry> table = command_table(root);
  const CommandEntry& command = find_command(table, argv);
  if (!takes_option(command, "--profile")) return argv;
  if (option_value(argv, "--rpc")) {
    if (named) return fail(Code::bad_request, "use either --profile or --rpc, not both");
    return argv;
  }
  const shell::Profile profile = TRY(shell::load_profile(named ? *named : variable));
  return apply_profile(command, std::move(argv), profile);
}

}  // namespace hanse::cli
