// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/pair_checks.hpp"
#include "cli/command.hpp"
#include "server/process/main_loop.hpp"

namespace hanse::cli {

void add_node_run(Commands& commands, Command& node) {
  auto folder = std::make_shared<std::string>();
  Command& app = commands.add(node, "run",
                              "run a node in the foreground; SIGHUP reloads certificates, CAs, revocation lists and "
                              "the [p2p] allow and deny lists, and reopens the log",
                              "hanse node run --dir /tmp/chain/node0", [folder](Format) {
                                return without_output(node::run_node(*folder, check_member_may_start, print_notice));
                              });
  app.add_option("--dir", *folder, "node directory containing config.ini")->required();
}

void add_service_run(Commands& commands) {
  const auto folder = std::make_shared<std::string>();
  for (const Role role : {Role::rpc, Role::gateway, Role::executor}) {
    const std::string name(site::name_of(role));
    Command& noun =
        commands.noun(name, role == Role::rpc        ? "run a site's RPC service, which serves clients"
                            : role == Role::executor ? "run a site's executor, which executes contracts for its node"
                                                     : "run a site's gateway, which connects to other members");
    Command& app = commands.add(
        noun, "run", "run the service in the foreground; SIGHUP reloads certificates and groups, and reopens the log",
        fmt::format("hanse {0} run --dir /tmp/chain/node0/{0}0", name),
        [folder, role](Format) { return without_output(node::run_service(*folder, role, print_notice)); });
    app.add_option("--dir", *folder, "service directory containing config.ini")->required();
  }
}

}  // namespace hanse::cli
