// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse site`.
#include <CLI/CLI.hpp>
#include <filesystem>

#include "base/config_file.hpp"
#include "management/cli/chain/chain_options.hpp"
#include "management/admin/pki/identity_files.hpp"
#include "management/admin/site/site_health.hpp"
#include "management/admin/site/site_journal.hpp"
#include "management/admin/site/site_log.hpp"
#include "management/admin/site/site_standby.hpp"
#include "management/admin/site/site_upgrade.hpp"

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
  bool has_votes = false;
};

Result<SiteChange> plan_addition(const SiteOptions& options) {
  if ((options.role == "node") == options.node_folder.empty())
    return fail(Code::bad_request, "--node FOLDER names the Air node for `hanse site add node`, and only for that");
  if (options.role == "node") return plan_add_node(options.folder, options.node_folder, options.plan.first_port);
  if (options.role == "standby") return plan_add_standby(options.folder, options.plan);
  if (!options.plan.etcd.empty()) return fail(Code::bad_request, "--etcd is only for `hanse site add standby`");
  return plan_add_service(options.folder, service_role_in(options.role + "0").value_or(Role::rpc),
                          options.plan.first_port);
}

// Names the command in the site's journal, with the arguments that tell one change from another.
std::string describe_site_command(std::string_view verb, const SiteOptions& options) {
  std::string command = fmt::format("site {}{} DIR", verb, options.role.empty() ? "" : " " + options.role);
  std::error_code ignored;
  if (!options.name.empty()) command += " " + options.name;
  if (!options.node_folder.empty())
    command += " --node " + std::filesystem::weakly_canonical(options.node_folder, ignored).string();
  if (options.days != kCertificateDays) command += fmt::format(" --days {}", options.days);
  return command;
}

// The last step of merging an added node retires its link to the site that has the journal.
std::string find_journal_site(const std::string& folder, const std::string& command) {
  std::error_code ignored;
  for (const auto& retired : std::filesystem::directory_iterator(folder + "/removed", ignored)) {
    auto link = ConfigFile::load(retired.path() / "home.ini");
    if (!link) continue;
    std::string former = site_of(std::filesystem::path(folder) / link->text_or("site", "folder", "."));
    const SiteJournal journal = read_site_journal(former).value_or(SiteJournal());
    if (journal.command == command && std::ranges::count(journal.retired_folders, site_of(folder) + "/site") > 0)
      return former;
  }
  return site_of(folder);
}

void add_site_changes(Commands& commands, CLI::App& noun, const std::shared_ptr<SiteOptions>& options) {
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<SiteChange> (*plan)(const SiteOptions&)) -> CLI::App& {
    return commands.add(noun, verb, description, example, [options, verb, plan](Format) {
      const std::string command = describe_site_command(verb, *options);
      const std::string site = find_journal_site(options->folder, command);
      return run_site_command({site}, command, [&] { return apply_site_change(plan(*options), site, command); });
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
      add("add",
          "make one more service or a standby and start it if the site runs, or put one more node behind the services",
          "hanse site add rpc /tmp/chain/node0\n  hanse site add standby /tmp/chain/node0 --etcd 127.0.0.1:2379\n"
          "  hanse site add node /tmp/chain/node0 --node /tmp/chain/node4",
          plan_addition);
  more.add_option("ROLE", options->role, "rpc, gateway, executor, standby or node")
      ->transform(CLI::IsMember({"rpc", "gateway", "executor", "standby", "node"}, CLI::ignore_case))
      ->required();
  more.add_option("SITE", options->folder, kSiteHelp)->required();
  more.add_option("--node", options->node_folder, "the folder of the Air node that is added");
  add_site_port_option(more, options->plan);
  add_etcd_option(more, options->plan);

  CLI::App& sync =
      add("sync", "give the standby the node's present settings, certificates and groups",
          "hanse site sync /tmp/chain/node0", [](const SiteOptions& given) { return plan_sync(given.folder); });
  sync.add_option("SITE", options->folder, kSiteHelp)->required();

  CLI::App& less =
      add("remove", "stop a service or the standby and revoke its certificate; an added node becomes an Air node again",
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

void add_site_failover(Commands& commands, CLI::App& noun, const std::shared_ptr<SiteOptions>& options) {
  CLI::App& change = commands.add(noun, "switch", "let the standby take over; the primary restarts and stands by",
                                  "hanse site switch /tmp/chain/node0", [options](Format) {
                                    return run_site_command({site_of(options->folder)}, kSwitchCommand, [&] {
                                      return site_switch(options->folder, options->start);
                                    });
                                  });
  change.add_option("SITE", options->folder, "the site's folder, or on a machine of its own the standby's")->required();

  CLI::App& promote =
      commands.add(noun, "promote", "when etcd or the primary's disk is lost: make a stopped process the primary",
                   "hanse site promote /tmp/chain/node0/standby0",
                   [options](Format) { return site_promote(options->folder, options->has_votes); });
  promote.add_option("DIR", options->folder, "the folder of the node or of its standby")->required();
  promote.add_flag("--votes", options->has_votes,
                   "let it vote at once: only for the process that was the primary last");
}

}  // namespace

void add_site(Commands& commands) {
  const auto options = std::make_shared<SiteOptions>();
  CLI::App& noun = commands.noun("site", "the Pro and Max forms: a node with its services and its standby");
  CLI::App& status =
      commands.add(noun, "status", "a line for each process, the worst first; exit code 0: nothing is wrong",
                   "hanse site status /tmp/chain/node0", [options](Format) { return site_status(options->folder); });
  status.add_option("DIR", options->folder, kSitesHelp)->required();
  add_site_changes(commands, noun, options);
  add_site_failover(commands, noun, options);

  CLI::App& upgrade = commands.add(
      noun, "upgrade", "restart standbys, nodes and services one at a time, each once the last is ready",
      "hanse site upgrade /tmp/chain/node0\n  hanse site upgrade /tmp/chain/node0 rpc1 --program ./hanse-new",
      [options](Format) { return site_upgrade(options->folder, options->names, options->start); });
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
