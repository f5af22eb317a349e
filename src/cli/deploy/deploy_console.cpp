// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/deploy/deploy_console.hpp"

#include <cstdlib>

#include "apps/deploy/page/page_server.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "cli/deploy/deploy_command.hpp"
#include "cli/deploy/deploy_output.hpp"
#include "codec/json_writer.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::cli {
namespace {

struct DeployConsoleOptions {
  std::string path;
  std::uint16_t port = 0;
};

// No browser is started, because its command line would show the token to other users.
Result<Answer> serve_deployment_page(const DeployConsoleOptions& options, Format format) {
  const node::StopSignals stop;
  const auto report = [](const deploy::Progress& progress) { print_notice(progress_line(progress)); };
  const auto server =
      TRY(deploy::page::PageServer::start(deploy::deployment_file_at(options.path), options.port, report));
  JsonWriter json;
  json.begin_object().key("url").text(server->link()).end_object();
  print_output(format == Format::json
                   ? json.take()
                   : fmt::format("Open this single-use link:\n  {}\nPress Ctrl-C to stop.", server->link()));
  stop.wait();
  if (server->is_applying()) {
    // A run cannot be cancelled, but it is safe to kill at any point.
    print_notice("a deployment run was interrupted; start it again to resume");
    std::_Exit(kFailed);
  }
  return Answer{};
}

}  // namespace

void add_deploy_console(Commands& commands, Command& noun) {
  const auto options = std::make_shared<DeployConsoleOptions>();
  Command& verb = commands.add(noun, "console", "edit, inspect and apply the deployment in a browser on this machine",
                               "hanse deploy console bank-a",
                               [options](Format format) { return serve_deployment_page(*options, format); });
  add_deployment_argument(verb, options->path);
  verb.add_option("--port", options->port, "port on 127.0.0.1 (default: a free port)");
}

}  // namespace hanse::cli
