// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <unistd.h>

#include <csignal>
#include <iostream>
#include <sstream>

#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/shell/commands.hpp"
#include "cli/shell/session.hpp"
#include "client/shell/line_editor.hpp"

namespace hanse::cli {
namespace {

// The script is read completely first, so that no command can consume the lines that follow it.
Result<Answer> run_script(ShellSession& session, Format format) {
  const std::string saved(std::istreambuf_iterator<char>(std::cin), {});
  std::istringstream script(TRY(decode_text(saved, "standard input")));
  std::string line;
  for (std::size_t number = 1; !session.has_ended() && std::getline(script, line); ++number) {
    const auto code = session.run_line(line, format == Format::json);
    if (!code) return fail(code.error(), "line {}: {}", number, code.error().text);
    if (*code == kDone) continue;
    print_notice(fmt::format("the script stopped at line {}", number));
    return Answer{.exit_code = kFailed};
  }
  return Answer();
}

Result<Answer> run_interactively(ShellSession& session, Format format) {
  const auto editor = TRY(shell::LineEditor::open(shell::user_directory() + "/history",
                                                  std::bind_front(&ShellSession::complete, &session)));
  struct sigaction interrupt{};  // Ctrl-C cancels the line or the command, but not the shell.
  interrupt.sa_handler = [](int) {};
  ::sigaction(SIGINT, &interrupt, nullptr);
  print_output("Type help for a list of commands, or exit to leave.");
  while (!session.has_ended()) {
    const auto line = editor->read_line(session.prompt());
    if (!line) break;
    if (const auto code = session.run_line(*line, format == Format::json); !code)
      print_notice("error: " + code.error().text);
  }
  return Answer();
}

}  // namespace

void add_shell(Commands& commands) {
  const auto profile = std::make_shared<shell::Profile>();
  const auto run = [profile, &root = commands.root()](Format format) -> Result<Answer> {
    if (!profile->from.empty()) TRY(client::find_account(profile->accounts, profile->from, Suite::standard));
    ShellSession session(command_table(root.parser()), *profile);
    return ::isatty(STDIN_FILENO) != 0 ? run_interactively(session, format) : run_script(session, format);
  };
  Command& app = commands.add(commands.root(), "shell", "run commands and SQL interactively, or from standard input",
                              "hanse shell --from test0", run);
  add_account_options(app, profile->from, profile->accounts);
  add_endpoint_options(app, profile->endpoint);
}

}  // namespace hanse::cli
