// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse site`.
#include "admin/layout/site_log.hpp"
#include "admin/site/site_plans.hpp"
#include "admin/site/site_standby.hpp"
#include "admin/site/site_upgrade.hpp"
#include "admin/site/standby_fitness.hpp"
#include "base/text_encoding.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/parser/risks.hpp"
#include "cli/pki/report_output.hpp"
#include "cli/site/health_output.hpp"

namespace hanse::cli {
namespace {

constexpr const char* kSiteHelp = "site directory (the node's directory)";
constexpr const char* kSitesHelp = "site, chain or service directory";

struct SiteOptions : SiteRequest {
  std::string call_id;
  std::vector<std::string> names;
  StartOptions start{.within_s = 60};
  std::size_t line_count_max = 10'000;
  Risks accepted;
};

Answer render_processes(const std::vector<ProcessHealth>& processes) {
  std::string text;
  JsonWriter json;
  json.begin_object().key("processes").begin_array();
  for (const ProcessHealth& one : processes) {
    write_health(json, one);
    text += health_line(one);
  }
  return {text, json.end_array().end_object().take()};
}

Answer render_status(const std::vector<ProcessHealth>& processes) {
  Answer answer = render_processes(processes);
  ProblemSummary summary;
  for (const ProcessHealth& one : processes) summary.add(label_of(one.process), one.problems);
  answer.verdict = verdict_of(processes);
  answer.text += summary.text();
  return answer;
}

Result<Answer> show_log(const SiteOptions& options) {
  const auto [lines, is_cut] = TRY(site_log(options.folder, options.call_id, options.line_count_max));
  Answer answer;
  if (is_cut) answer.text = "(increase --lines to see earlier lines)\n";
  if (lines.empty() && !options.call_id.empty())
    answer.text =
        "no log lines match this ID; a call is logged only if it is slow, fails, or has a Hanse-Call HTTP header of up "
        "to 40 letters, digits and dashes";
  JsonWriter json;
  json.begin_object().key("truncated").boolean(is_cut).key("lines").begin_array();
  for (const MergedLine& line : lines) {
    answer.text += printable(fmt::format("{} {:<15} {}", line.time, line.process, line.text)) + '\n';
    json.begin_object().key("time").text(line.time).key("process").text(line.process);
    json.key("text").text(line.text).end_object();
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

void add_site_changes(Commands& commands, Command& noun, const std::shared_ptr<SiteOptions>& options) {
  const auto add = [&](const char* verb, const char* description, const char* example, SiteVerb change) -> Command& {
    return commands.add(noun, verb, description, example,
                        [options, change](Format) { return answer_from(change_site(change, *options, print_notice)); });
  };
  Command& split = add("split", "convert an Air node to a Pro site, keeping its keys, data and ports",
                       "hanse site split /tmp/chain/node0 --rpcs 2 --gateways 2", SiteVerb::split);
  split.add_option("NODE", options->folder, "node directory")->required();
  add_site_options(split, options->plan);

  Command& merge =
      add("merge", "convert a Pro site to an Air node, reusing the ports of its first RPC service and gateway",
          "hanse site merge /tmp/chain/node0", SiteVerb::merge);
  merge.add_option("NODE", options->folder, "node directory")->required();

  Command& more =
      add("add", "add a service, standby or node to a site, and start it if the site is running",
          "hanse site add rpc /tmp/chain/node0\n  hanse site add standby /tmp/chain/node0 --etcd 127.0.0.1:2379\n"
          "  hanse site add node /tmp/chain/node0 --node /tmp/chain/node4",
          SiteVerb::add);
  more.add_option("ROLE", options->role, "rpc, gateway, executor, standby or node")
      ->one_of_ignoring_case({"rpc", "gateway", "executor", "standby", "node"})
      ->required();
  more.add_option("SITE", options->folder, kSiteHelp)->required();
  more.add_option("--node", options->node_folder, "directory of the Air node to add");
  add_site_port_option(more, options->plan);
  add_etcd_option(more, options->plan);

  Command& sync = add("sync", "copy the node's current settings, certificates and groups to its standby",
                      "hanse site sync /tmp/chain/node0", SiteVerb::sync);
  sync.add_option("SITE", options->folder, kSiteHelp)->required();

  Command& less = add("remove", "remove a service or standby and revoke its certificate, or detach an added node",
                      "hanse site remove /tmp/chain/node0 rpc1", SiteVerb::remove);
  less.add_option("SITE", options->folder, kSiteHelp)->required();
  less.add_option("NAME", options->name, "process name, such as rpc1")->required();

  Command& renew = add("renew", "renew a site's internal certificates without a restart",
                       "hanse site renew /tmp/chain/node0", SiteVerb::renew);
  renew.add_option("SITE", options->folder, kSiteHelp)->required();
  renew.add_option("--days", options->days, "validity period, in days")->check(Range(1, 36'500))->capture_default_str();
}

void add_site_failover(Commands& commands, Command& noun, const std::shared_ptr<SiteOptions>& options) {
  Command& change = commands.add(noun, "switch", "switch over to the standby; the primary restarts as the new standby",
                                 "hanse site switch /tmp/chain/node0", [options](Format) {
                                   return answer_from(site_switch(options->folder, options->start, print_notice));
                                 });
  change.add_option("SITE", options->folder, "site directory, or the standby's directory if it is on another machine")
      ->required();

  Command& promote =
      commands.add(noun, "promote", "make a stopped process the primary after etcd or a disk was lost or rolled back",
                   "hanse site promote /tmp/chain/node0/standby0",
                   [options](Format) { return answer_from(site_promote(options->folder, options->accepted)); });
  promote.add_option("DIR", options->folder, "node or standby directory")->required();
  add_risks(promote, options->accepted,
            {{Risk::double_vote, "voting resumes at once; safe only for the most recent primary"},
             {Risk::data_loss, "the other process sets its newer data aside"}});

  Command& accept = commands.add(noun, "accept-files",
                                 "let a process that took over with stale access files accept clients and peers again",
                                 "hanse site accept-files /tmp/chain/node0/standby0",
                                 [options](Format) { return answer_from(accept_access_files(options->folder)); });
  accept.add_option("DIR", options->folder, "node or standby directory")->required();
}

}  // namespace

void add_site(Commands& commands) {
  const auto options = std::make_shared<SiteOptions>();
  Command& noun = commands.noun("site", "manage a node's services and standby in Pro and Max modes");
  Command& status = commands.add(
      noun, "status",
      "show each process's status, listing problems first; exit with status 0 if all processes are healthy",
      "hanse site status /tmp/chain/node0",
      [options](Format) { return render_with(render_status, site_status(options->folder)); });
  status.add_option("DIR", options->folder, kSitesHelp)->required();
  add_site_changes(commands, noun, options);
  add_site_failover(commands, noun, options);

  Command& upgrade = commands.add(
      noun, "upgrade", "perform a rolling restart of standbys, nodes and services",
      "hanse site upgrade /tmp/chain/node0\n  hanse site upgrade /tmp/chain/node0 rpc1 --program ./hanse-new",
      [options](Format) {
        return render_with(render_processes,
                           site_upgrade(options->folder, options->names, options->start, print_notice));
      });
  upgrade.add_option("DIR", options->folder, kSitesHelp)->required();
  upgrade.add_option("NAME", options->names, "processes to restart (default: all running processes)");
  upgrade.add_option("--program", options->start.program, "path to the new binary (default: this binary)");
  upgrade.add_option("--timeout,--wait", options->start.within_s, "seconds to wait for each process to become ready")
      ->capture_default_str();

  Command& logs =
      commands.add(noun, "log", "show the logs of all site processes, merged in time order",
                   "hanse site log /tmp/chain/node0 --call order-17", [options](Format) { return show_log(*options); });
  logs.add_option("DIR", options->folder, kSitesHelp)->required();
  logs.add_option("--call", options->call_id, "show only the request with this ID");
  logs.add_option("--limit,--lines", options->line_count_max, "number of recent lines to show")
      ->check(Range(1, 10'000'000))
      ->capture_default_str();
}

}  // namespace hanse::cli
