// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <nlohmann/json.hpp>

#include "admin/process/console_client.hpp"
#include "cli/command.hpp"

namespace hanse::cli {
namespace {

Result<Answer> console_command(const ConsoleRequest& options) {
  const std::string body = TRY(call_console(options, print_notice));
  const auto json = nlohmann::json::parse(body);
  return Answer{json == nlohmann::json::object() ? "done" : json.dump(2, ' ', true), body};
}

}  // namespace

void add_console(Commands& commands) {
  const auto options = std::make_shared<ConsoleRequest>();
  Command& app = commands.add(commands.root(), "console", "call a running node's console API as administrator",
                              "hanse console /tmp/chain/node0 save-user name=alice role=admin password=-\n"
                              "  hanse console /tmp/chain/node0 alerts",
                              [options](Format) { return console_command(*options); });
  app.add_option("DIR", options->folder, "node directory")->required();
  app.add_option("METHOD", options->method, "API method under /api/v1, as listed in openapi.json")->required();
  app.add_option(
      kVerbatim, options->arguments,
      "parameters as NAME=VALUE; NAME=@FILE reads a file, password=- prompts for the password, and @@ escapes @");
}

}  // namespace hanse::cli
