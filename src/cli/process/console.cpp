// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "admin/process/console_client.hpp"
#include "cli/command.hpp"
#include "cli/parser/risks.hpp"

namespace hanse::cli {
namespace {

Result<Answer> console_command(ConsoleRequest options, Risks accepted) {
  if (accepted != Risks()) options.arguments.push_back(fmt::format("accept={}", fmt::join(accepted.names(), ",")));
  const std::string body = TRY(call_console(options, print_notice));
  const auto json = nlohmann::json::parse(body);
  return Answer{json == nlohmann::json::object() ? "done" : json.dump(2, ' ', true), body};
}

}  // namespace

void add_console(Commands& commands) {
  const auto options = std::make_shared<ConsoleRequest>();
  const auto accepted = std::make_shared<Risks>();
  Command& app = commands.add(commands.root(), "console", "call a running node's console API as administrator",
                              "hanse console /tmp/chain/node0 save-user name=alice role=admin password=-\n"
                              "  hanse console /tmp/chain/node0 alerts",
                              [options, accepted](Format) { return console_command(*options, *accepted); });
  app.add_option("DIR", options->folder, "node directory")->required();
  app.add_option("METHOD", options->method, "API method under /api/v1, as listed in openapi.json")->required();
  app.add_option(
      kVerbatim, options->arguments,
      "parameters as NAME=VALUE; NAME=@FILE reads a file, password=- prompts for the password, and @@ escapes @");
  add_risks(app, *accepted,
            {{Risk::overwrite, "a user, alert rule, receiver, exporter or source file with this name is changed"},
             {Risk::lockout, "the console is left without a local administrator"}});
}

}  // namespace hanse::cli
