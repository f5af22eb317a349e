// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/shell/session.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <filesystem>

#include "base/display/nearest_word.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "cli/command.hpp"
#include "client/shell/command_line.hpp"
#include "client/shell/contract_names.hpp"
#include "client/shell/sql_parser.hpp"
#include "os/own_program.hpp"
#include "os/process.hpp"

namespace hanse::cli {
namespace {

constexpr const char* kShellHelp = R"(Type any hanse command without "hanse", or one of these:
  balance [ACCOUNT] [--token NAME]       show a balance
  transfer TO AMOUNT [--token NAME]      send coins (such as 1.5ether) or tokens
  deploy FILE [ARGUMENTS]                deploy a contract, and name it after its file
  call NAME FUNCTION [ARGUMENTS]         read from a contract
  send NAME FUNCTION [ARGUMENTS]         send a transaction to a contract
  contract list [NAME]                   list the named contracts, or one contract's functions
  show tables, select, insert, ...       run SQL on the group's tables
  use account ACCOUNT, use profile NAME  change the signing account or the connection
  help COMMAND, --help                   describe a command, or list all commands
  exit                                   leave the shell (or press Ctrl-D)
Tab completes a word, and Ctrl-R searches the history.)";

Result<int> run_as_child(Argv argv) {
  argv.insert(argv.begin(), "hanse");
  const auto child = spawn_process({.argv = std::move(argv), .executable = own_executable()});
  if (!child) return fail(child.error(), "cannot start the command: {}", child.error().text);
  int status = 0;
  while (::waitpid(*child, &status, 0) < 0)
    if (errno != EINTR)
      return fail(Code::io, "cannot wait for the command: {}", std::generic_category().message(errno));
  if (WIFEXITED(status)) return WEXITSTATUS(status);
  return fail(Code::io, "the command was interrupted; `outbox list` shows any payment that may still be executed");
}

}  // namespace

Argv ShellSession::expand_short_form(Argv argv) const {
  if (!argv.empty() && argv.front() == "hanse") argv.erase(argv.begin());
  if (argv.empty()) return argv;
  const bool deploys_contract = find_command(table_, argv).path == "deploy";  // as opposed to `deploy apply`
  if (deploys_contract || argv.front() == "call" || argv.front() == "send") argv.insert(argv.begin(), "contract");
  if (deploys_contract && argv.size() > 2 && !option_value(argv, "--name")) {
    const std::string name = option_value(argv, "--contract").value_or(std::filesystem::path(argv[2]).stem());
    if (shell::is_valid_name(name)) argv.insert(argv.begin() + 3, "--name=" + name);
  }
  return argv;
}

Result<int> ShellSession::run_line(std::string_view line, bool wants_json) {
  Argv argv = TRY(shell::split_line(line));
  has_ended_ = argv == Argv{"exit"} || argv == Argv{"quit"};
  if (argv.empty() || has_ended_) return kDone;
  if (argv == Argv{"help"}) {
    print_output(kShellHelp);
    return kDone;
  }
  if (argv.front() == "use") {
    TRY(use(argv));
    return kDone;
  }
  if (argv.front() == "help") {
    argv.erase(argv.begin());
    argv.emplace_back("--help");
  }
  argv = expand_short_form(std::move(argv));
  const CommandEntry& command = find_command(table_, argv);
  if (command.path.empty() && !argv.empty() && !argv.front().starts_with('-')) {
    // The child process corrects commands, but it does not know the shell's own words.
    const auto near = nearest_word(argv.front(), complete("", ""));
    if (near && *near != argv.front() && std::ranges::count(command.next, *near) == 0)
      return fail(Code::bad_request, R"(unknown command "{}"; did you mean "{}"?)", printable(argv.front()), *near);
  }
  if (!option_value(argv, "--profile")) argv = apply_profile(command, std::move(argv), profile_);
  if (wants_json && !option_value(argv, "-o") && !option_value(argv, "--output"))
    argv.insert(argv.begin(), "--output=json");
  return run_as_child(std::move(argv));
}

Result<void> ShellSession::use(const Argv& argv) {
  if (argv.size() == 3 && argv[1] == "profile") {
    profile_ = TRY(shell::load_profile(argv[2]));
    return {};
  }
  if (argv.size() != 3 || argv[1] != "account")
    return fail(Code::bad_request, "expected `use account ACCOUNT` or `use profile NAME`{}",
                argv.size() < 2 ? "" : did_you_mean(argv[1], complete("use", "")));
  TRY(client::find_account(profile_.accounts, argv[2], Suite::standard));
  profile_.from = argv[2];
  return {};
}

std::string ShellSession::prompt() const {
  const auto& [endpoint, from, accounts] = profile_;
  std::string text(UrlParts(net::redact_url(client::url_of(endpoint))).after_scheme);
  if (!from.empty()) text = fmt::format("{:.12}@{}", std::filesystem::path(from).filename().string(), text);
  if (!endpoint.group.empty()) text += " " + endpoint.group;
  return printable(text) + "> ";
}

std::vector<std::string> ShellSession::account_names() const {
  std::vector<std::string> names;
  for (const client::StoredAccount& account :
       client::list_accounts(profile_.accounts).value_or(std::vector<client::StoredAccount>()))
    names.push_back(to_hex0x(account.address));
  for (int i = 0; i < 10; ++i) names.push_back(fmt::format("test{}", i));
  return names;
}

std::vector<std::string> ShellSession::function_names(const std::string& contract, bool are_read_only) const {
  const auto known = shell::load_contract(profile_.endpoint, contract).value_or(shell::NamedContract());
  std::vector<std::string> names;
  for (const abi::Declaration& function : known.functions)
    if (function.is_read_only == are_read_only) names.push_back(function.name);
  return names;
}

std::vector<std::string> ShellSession::complete(std::string_view before, std::string_view word) const {
  Argv argv = shell::split_line(before).value_or(Argv());
  if (!argv.empty() && argv.front() == "help") argv.erase(argv.begin());
  argv = expand_short_form(std::move(argv));
  const CommandEntry& command = find_command(table_, argv);
  std::vector<std::string> words = command.next;
  if (argv.empty()) {
    words.insert(words.end(), {"call", "send", "use", "help", "exit"});
    for (const std::string_view keyword : shell::kSqlKeywords) words.emplace_back(keyword);
    return words;
  }
  const std::string& last = argv.back();
  for (const OptionEntry& option : command.options) {
    if (std::ranges::count(option.names, last) > 0 && !option.choices.empty()) return option.choices;
    if (word.starts_with('-') && !option.is_argument()) words.push_back(option.names.back());
  }
  if (word.starts_with('-')) return words;
  const auto is_after = [&](std::initializer_list<Argv> starts) { return std::ranges::count(starts, argv) > 0; };
  if (is_after({{"use"}})) return {std::string("account"), std::string("profile")};
  if (last == "--profile" || is_after({{"use", "profile"}, {"profile", "remove"}}))
    return shell::profile_files().names();
  if (last == "--from" || is_after({{"use", "account"}, {"balance"}, {"transfer"}})) return account_names();
  if (last == "--token" ||
      is_after({{"contract", "call"}, {"contract", "send"}, {"contract", "list"}, {"contract", "remove"}}))
    return shell::contract_files(profile_.endpoint).names();
  if (argv.size() == 3 && (command.path == "contract call" || command.path == "contract send"))
    return function_names(last, argv[1] == "call");
  return words;
}

}  // namespace hanse::cli
