// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse site`.
#include "base/text_encoding.hpp"
#include "management/admin/site/site_log.hpp"
#include "management/admin/site/site_request.hpp"
#include "management/admin/site/site_standby.hpp"
#include "management/admin/site/site_upgrade.hpp"
#include "management/cli/chain/chain_options.hpp"
#include "management/cli/pki/report_output.hpp"
#include "management/cli/site/health_output.hpp"

namespace hanse::cli {
namespace {

constexpr const char* kSiteHelp = "the site's folder, which is that of its node";
constexpr const char* kSitesHelp = "the folder of a site, of a chain, or of one service";

struct SiteOptions : SiteRequest {
  std::string call_id;
  std::vector<std::string> names;
  StartOptions start{.within_s = 60};
  std::size_t line_count_max = 10'000;
  bool has_votes = false;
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
  for (const ProcessHealth& one : processes) {
    summary.add(label_of(one.process), one.problems);
    if (!one.problems.empty()) answer.exit_code = kFailed;
  }
  answer.text += summary.text();
  return answer;
}

Result<Answer> show_log(const SiteOptions& options) {
  const auto [lines, is_cut] = TRY(site_log(options.folder, options.call_id, options.line_count_max));
  Answer answer;
  if (is_cut) answer.text = "(--lines shows earlier lines)\n";
  if (lines.empty() && !options.call_id.empty())
    answer.text =
        "no line has this id; a call is logged when it is slow, fails, or has the HTTP header Hanse-Call with up to 40 "
        "letters, digits and dashes";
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
  Command& split = add("split", "turn an Air node into a Pro site with the same keys, data and ports",
                       "hanse site split /tmp/chain/node0 --rpcs 2 --gateways 2", SiteVerb::split);
  split.add_option("NODE", options->folder, "the node's folder")->required();
  add_site_options(split, options->plan);

  Command& merge = add("merge", "turn a Pro site back into an Air node, with the ports of its first services",
                       "hanse site merge /tmp/chain/node0", SiteVerb::merge);
  merge.add_option("NODE", options->folder, "the node's folder")->required();

  Command& more =
      add("add",
          "make one more service or a standby and start it if the site runs, or put one more node behind the services",
          "hanse site add rpc /tmp/chain/node0\n  hanse site add standby /tmp/chain/node0 --etcd 127.0.0.1:2379\n"
          "  hanse site add node /tmp/chain/node0 --node /tmp/chain/node4",
          SiteVerb::add);
  more.add_option("ROLE", options->role, "rpc, gateway, executor, standby or node")
      ->one_of_ignoring_case({"rpc", "gateway", "executor", "standby", "node"})
      ->required();
  more.add_option("SITE", options->folder, kSiteHelp)->required();
  more.add_option("--node", options->node_folder, "the folder of the Air node that is added");
  add_site_port_option(more, options->plan);
  add_etcd_option(more, options->plan);

  Command& sync = add("sync", "give the standby the node's present settings, certificates and groups",
                      "hanse site sync /tmp/chain/node0", SiteVerb::sync);
  sync.add_option("SITE", options->folder, kSiteHelp)->required();

  Command& less =
      add("remove", "stop a service or the standby and revoke its certificate; an added node becomes an Air node again",
          "hanse site remove /tmp/chain/node0 rpc1", SiteVerb::remove);
  less.add_option("SITE", options->folder, kSiteHelp)->required();
  less.add_option("NAME", options->name, "the process, such as rpc1")->required();

  Command& renew = add("renew", "renew the certificates of the links inside a site, without a restart",
                       "hanse site renew /tmp/chain/node0", SiteVerb::renew);
  renew.add_option("SITE", options->folder, kSiteHelp)->required();
  renew.add_option("--days", options->days, "how long they are valid")->check(Range(1, 36'500))->capture_default_str();
}

void add_site_failover(Commands& commands, Command& noun, const std::shared_ptr<SiteOptions>& options) {
  Command& change = commands.add(noun, "switch", "let the standby take over; the primary restarts and stands by",
                                 "hanse site switch /tmp/chain/node0", [options](Format) {
                                   return answer_from(site_switch(options->folder, options->start, print_notice));
                                 });
  change.add_option("SITE", options->folder, "the site's folder, or on a machine of its own the standby's")->required();

  Command& promote =
      commands.add(noun, "promote", "when etcd or the primary's disk is lost: make a stopped process the primary",
                   "hanse site promote /tmp/chain/node0/standby0",
                   [options](Format) { return answer_from(site_promote(options->folder, options->has_votes)); });
  promote.add_option("DIR", options->folder, "the folder of the node or of its standby")->required();
  promote.add_flag("--votes", options->has_votes,
                   "let it vote at once: only for the process that was the primary last");
}

}  // namespace

void add_site(Commands& commands) {
  const auto options = std::make_shared<SiteOptions>();
  Command& noun = commands.noun("site", "the Pro and Max forms: a node with its services and its standby");
  Command& status =
      commands.add(noun, "status", "a line for each process, the worst first; exit code 0: nothing is wrong",
                   "hanse site status /tmp/chain/node0",
                   [options](Format) { return render_with(render_status, site_status(options->folder)); });
  status.add_option("DIR", options->folder, kSitesHelp)->required();
  add_site_changes(commands, noun, options);
  add_site_failover(commands, noun, options);

  Command& upgrade = commands.add(
      noun, "upgrade", "restart standbys, nodes and services one at a time, each once the last is ready",
      "hanse site upgrade /tmp/chain/node0\n  hanse site upgrade /tmp/chain/node0 rpc1 --program ./hanse-new",
      [options](Format) {
        return render_with(render_processes,
                           site_upgrade(options->folder, options->names, options->start, print_notice));
      });
  upgrade.add_option("DIR", options->folder, kSitesHelp)->required();
  upgrade.add_option("NAME", options->names, "only these processes; without a name all that run");
  upgrade.add_option("--program", options->start.program,
                     "the path of the program that they are to run; without it this one");
  upgrade.add_option("--wait", options->start.within_s, "seconds until a process must be ready")->capture_default_str();

  Command& logs =
      commands.add(noun, "log", "the logs of a site's processes, merged by time",
                   "hanse site log /tmp/chain/node0 --call order-17", [options](Format) { return show_log(*options); });
  logs.add_option("DIR", options->folder, kSitesHelp)->required();
  logs.add_option("--call", options->call_id, "only the lines of the request with this id");
  logs.add_option("--lines", options->line_count_max, "how many of the last lines")
      ->check(Range(1, 10'000'000))
      ->capture_default_str();
}

}  // namespace hanse::cli
