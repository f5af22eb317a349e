// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <nlohmann/json.hpp>

#include "management/admin/client/console_client.hpp"
#include "management/cli/command.hpp"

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
  Command& app =
      commands.add(commands.root(), "console", "call a method of a running node's console, as its administrator",
                   "hanse console /tmp/chain/node0 save-user name=alice role=admin password=-\n"
                   "  hanse console /tmp/chain/node0 alerts",
                   [options](Format) { return console_command(*options); });
  app.add_option("DIR", options->folder, "the node's folder")->required();
  app.add_option("METHOD", options->method, "one of /api/v1; openapi.json lists them")->required();
  app.add_option(kVerbatim, options->arguments,
                 "NAME=VALUE; NAME=@FILE reads the value, password=- asks for it, and @@ stands for @");
}

}  // namespace hanse::cli
