// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "admin/chain/consortium.hpp"
#include "admin/pki/clock_check.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/parser/risks.hpp"
#include "cli/pki/report_output.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

struct NewOptions {
  std::string folder, name;
  bool sm = false;
};

Result<Answer> org_new(const NewOptions& options) {
  admin::warn_of_doubtful_clock(print_notice);
  const auto governors = TRY(create_organisation(options.folder, options.name, options.sm));
  Answer answer{fmt::format("{}: created organisation {} and its CA\n", options.folder, options.name), {}};
  JsonWriter json;
  json.begin_object().key("folder").text(options.folder).key("name").text(options.name).key("governors").begin_array();
  for (const auto& [suite, address, file] : governors) {
    const std::string account = to_hex0x(address);
    answer.text +=
        fmt::format("  governor account {}{}: {}\n", account, suite == Suite::sm ? " for SM groups" : "", file);
    json.text(account);
  }
  answer.text += fmt::format("next: hanse node request {} --host ADDRESS", options.folder);
  answer.json = json.end_array().end_object().take();
  return answer;
}

struct RequestOptions : OrganisationNodeRequest {
  std::string folder;
  GroupOptions groups;
};

Result<Answer> node_request(RequestOptions options) {
  const Organisation organisation = TRY(load_organisation(options.folder));
  options.plan.groups = TRY(options.groups.parse());
  const auto [made, request] = TRY(create_organisation_node(organisation, options));
  Answer answer{fmt::format("{}: created a node of {} for chain {}, reachable at {}\n", made.folder,
                            request.organisation, request.chain_id, request.address),
                {}};
  JsonWriter json;
  json.begin_object().key("folder").text(made.folder).key("request").text(made.request_file);
  json.key("chain").text(request.chain_id).key("address").text(request.address).key("groups").begin_array();
  for (const RequestedGroup& group : request.groups) {
    answer.text += fmt::format("  group {}: node {}\n", group.id, to_hex(group.node));
    json.begin_object().key("id").text(group.id).key("node_id").text(to_hex(group.node));
    json.key("governor").hex(group.governor).end_object();
  }
  answer.text += fmt::format(
      "next: send {} to every other organisation; it contains no secrets. Once you have all requests, run:\n  hanse "
      "chain assemble {} REQUEST…\nTo join an existing chain, get an invitation from a member and run:\n  hanse chain "
      "join {} INVITATION",
      made.request_file, options.folder, options.folder);
  answer.json = json.end_array().end_object().take();
  return answer;
}

void write_nodes(JsonWriter& json, const std::vector<LocalNode>& nodes) {
  json.key("nodes").begin_array();
  for (const LocalNode& node : nodes) json.text(node.config.name);
  json.end_array();
}

Result<Answer> org_trust(const OrganisationTrustRequest& options) {
  const auto [newcomer, nodes, report] = TRY(trust_organisation(options));
  Answer answer{
      fmt::format("{} is trusted: its nodes can connect and join the groups that admit them. To admit this node:\n",
                  newcomer.organisation),
      {}};
  for (const RequestedGroup& group : newcomer.groups)
    answer.text +=
        fmt::format("  hanse proposal new {} node {} 0 --group {}\n", options.folder, to_hex(group.node), group.id);
  if (std::ranges::any_of(nodes, [](const LocalNode& node) { return node.config.rpc.ca_file.empty(); }))
    answer.text += "its clients can also connect; set [rpc] ca to use a separate CA for clients\n";
  JsonWriter json;
  json.begin_object().key("organisation").text(newcomer.organisation).key("trusted").boolean(true);
  write_nodes(json, nodes);
  answer.json = json.end_object().take();
  append_report(report, answer);
  return answer;
}

Result<Answer> org_distrust(const OrganisationTrustRequest& options) {
  const auto [organisation, nodes, report] = TRY(distrust_organisation(options));
  JsonWriter json;
  json.begin_object().key("organisation").text(organisation).key("trusted").boolean(false);
  write_nodes(json, nodes);
  Answer answer{fmt::format("{} is no longer trusted: its nodes and clients are rejected", organisation),
                json.end_object().take()};
  append_report(report, answer);
  return answer;
}

}  // namespace

void add_org(Commands& commands) {
  Command& org = commands.noun("org", "manage your organisation and the organisations it trusts");
  auto fresh = std::make_shared<NewOptions>();
  Command& app = commands.add(org, "new", "create an organisation with its CA, governor account and client certificate",
                              "hanse org new /tmp/bank-a --name bank-a", [fresh](Format) { return org_new(*fresh); });
  app.add_option("DIR", fresh->folder, "new or empty directory")->required();
  app.add_option("--name", fresh->name, "organisation name, visible to other members")->required();
  app.add_flag("--sm", fresh->sm, "also create a governor account for SM groups");
  const auto options = std::make_shared<OrganisationTrustRequest>();
  const auto add = [&](const char* verb, const char* description, const char* example, const char* who,
                       Result<Answer> (*run)(const OrganisationTrustRequest&)) -> Command& {
    Command& made = commands.add(org, verb, description, example, [options, run](Format) { return run(*options); });
    made.add_option("DIR", options->folder, "organisation or chain directory")->required();
    made.add_option("ORGANISATION", options->who, who)->required();
    return made;
  };
  add("trust", "accept connections from another organisation's nodes, without a restart",
      "hanse org trust /tmp/bank-a bank-e-node0.request", "any node request file from the organisation", org_trust);
  Command& distrusted =
      add("distrust", "reject another organisation's connections and close its sessions",
          "hanse org distrust /tmp/bank-a bank-e", "organisation name, or any of its node request files", org_distrust);
  add_risks(distrusted, options->accepted, {kOutageRisk});
}

void add_node_request(Commands& commands, Command& node) {
  auto options = std::make_shared<RequestOptions>();
  Command& app = commands.add(
      node, "request", "create a node and the request file that other organisations need to admit it",
      "hanse node request /tmp/bank-a --host 10.0.0.1", [options](Format) { return node_request(*options); });
  app.add_option("DIR", options->folder, "your organisation's directory")->required();
  app.add_option("--host", options->host, "host name or IP address that peers use to reach the node")->required();
  app.add_option("--key", options->key_files,
                 "node key file written by `hanse key new`, one per crypto suite (default: generate keys)")
      ->allow_extra_args(false);
  app.add_option("--index", options->first_index,
                 "lowest node number to use; set this if earlier nodes have been moved to other machines")
      ->check(Range(std::size_t{0}, kNodeCountMax - 1));
  add_group_options(app, options->groups, options->plan);
  add_port_options(app, options->plan);
  add_wasm_port_option(app, options->plan);
  add_remote_clients_option(
      app, [options](bool is_secured) { options->plan.secures_remote_clients = is_secured; }, "secured");
}

}  // namespace hanse::cli
