// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse site`.
#include <CLI/CLI.hpp>

#include "management/cli/chain_options.hpp"
#include "management/cli/identity_files.hpp"
#include "management/cli/site_health.hpp"
#include "management/cli/site_log.hpp"
#include "management/cli/site_plans.hpp"
#include "management/cli/site_upgrade.hpp"

namespace hanse::cli {
namespace {

constexpr const char* kSiteHelp = "the site's folder, which is that of its node";
constexpr const char* kSitesHelp = "the folder of a site, of a chain, or of one service";

struct SiteOptions {
  std::string folder, role, node_folder, name, call_id;
  std::vector<std::string> names;
  SitePlan plan;
  StartOptions start{.within_s = 60};
  std::int64_t days = kCertificateDays;
  std::size_t line_count_max = 10'000;
};

Result<SiteChange> plan_addition(const SiteOptions& options) {
  if ((options.role == "node") == options.node_folder.empty())
    return fail(Code::bad_request, "--node FOLDER names the Air node for `hanse site add node`, and only for that");
  if (options.role == "node") return plan_add_node(options.folder, options.node_folder, options.plan.first_port);
  return plan_add_service(options.folder, options.role == "rpc" ? Role::rpc : Role::gateway, options.plan.first_port);
}

void add_site_changes(Commands& commands, CLI::App& noun, const std::shared_ptr<SiteOptions>& options) {
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<SiteChange> (*plan)(const SiteOptions&)) -> CLI::App& {
    return commands.add(noun, verb, description, example, [options, plan](Format) {
      return with_site_locked(options->folder, [&] { return apply_site_change(plan(*options)); });
    });
  };
  CLI::App& split = add("split", "turn an Air node into a Pro site with the same keys, data and ports",
                        "hanse site split /tmp/chain/node0 --rpcs 2 --gateways 2",
                        [](const SiteOptions& given) { return plan_split(given.folder, given.plan); });
  split.add_option("NODE", options->folder, "the node's folder")->required();
  add_site_options(split, options->plan);

  CLI::App& merge =
      add("merge", "turn a Pro site back into an Air node, with the ports of its first services",
          "hanse site merge /tmp/chain/node0", [](const SiteOptions& given) { return plan_merge(given.folder); });
  merge.add_option("NODE", options->folder, "the node's folder")->required();

  CLI::App& more =
      add("add", "make one more service and start it if the site runs, or put one more node behind the services",
          "hanse site add rpc /tmp/chain/node0\n  hanse site add node /tmp/chain/node0 --node /tmp/chain/node4",
          plan_addition);
  more.add_option("ROLE", options->role, "rpc, gateway or node")
      ->transform(CLI::IsMember({"rpc", "gateway", "node"}, CLI::ignore_case))
      ->required();
  more.add_option("SITE", options->folder, kSiteHelp)->required();
  more.add_option("--node", options->node_folder, "the folder of the Air node that is added");
  add_site_port_option(more, options->plan);

  CLI::App& less = add("remove", "stop a service and revoke its certificate; an added node becomes an Air node again",
                       "hanse site remove /tmp/chain/node0 rpc1",
                       [](const SiteOptions& given) { return plan_remove(given.folder, given.name); });
  less.add_option("SITE", options->folder, kSiteHelp)->required();
  less.add_option("NAME", options->name, "the process, such as rpc1")->required();

  CLI::App& renew = add("renew", "renew the certificates of the links inside a site, without a restart",
                        "hanse site renew /tmp/chain/node0",
                        [](const SiteOptions& given) { return plan_renew(given.folder, given.days); });
  renew.add_option("SITE", options->folder, kSiteHelp)->required();
  renew.add_option("--days", options->days, "how long they are valid")
      ->check(CLI::Range(1, 36'500))
      ->capture_default_str();
}

}  // namespace

void add_site(Commands& commands) {
  const auto options = std::make_shared<SiteOptions>();
  CLI::App& noun = commands.noun("site", "the Pro form: nodes behind RPC and gateway services");
  CLI::App& status =
      commands.add(noun, "status", "a line for each process, the worst first; exit code 0: nothing is wrong",
                   "hanse site status /tmp/chain/node0", [options](Format) { return site_status(options->folder); });
  status.add_option("DIR", options->folder, kSitesHelp)->required();
  add_site_changes(commands, noun, options);

  CLI::App& upgrade = commands.add(
      noun, "upgrade", "restart nodes, gateways and RPC services one at a time, each once the last is ready",
      "hanse site upgrade /tmp/chain/node0\n  hanse site upgrade /tmp/chain/node0 rpc1 --program ./hanse-new",
      [options](Format) {
        return with_site_locked(options->folder,
                                [&] { return site_upgrade(options->folder, options->names, options->start); });
      });
  upgrade.add_option("DIR", options->folder, kSitesHelp)->required();
  upgrade.add_option("NAME", options->names, "only these processes; without a name all that run");
  upgrade.add_option("--program", options->start.program,
                     "the path of the program that they are to run; without it this one");
  upgrade.add_option("--wait", options->start.within_s, "seconds until a process must be ready")->capture_default_str();

  CLI::App& logs = commands.add(
      noun, "log", "the logs of a site's processes, merged by time", "hanse site log /tmp/chain/node0 --call order-17",
      [options](Format) { return site_log(options->folder, options->call_id, options->line_count_max); });
  logs.add_option("DIR", options->folder, kSitesHelp)->required();
  logs.add_option("--call", options->call_id, "only the lines of the request with this id");
  logs.add_option("--lines", options->line_count_max, "how many of the last lines")
      ->check(CLI::Range(1, 10'000'000))
      ->capture_default_str();
}

}  // namespace hanse::cli
