// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse node enrol`, `approve` and `configure`, for nodes whose keys are generated away from the CA.
#include "cli/chain/node_enrolment.hpp"

#include "admin/enrolment/enrolment_bundle.hpp"
#include "admin/enrolment/node_approval.hpp"
#include "admin/enrolment/node_configuration.hpp"
#include "base/utc_time.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/parser/risks.hpp"
#include "cli/pki/report_output.hpp"
#include "cli/storage/encryption_command.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

struct EnrolOptions {
  EnrolRequest request;
  GroupOptions groups;
  ChainPlan plan;
};

Result<Answer> node_enrol(EnrolOptions options) {
  options.request.chain_id = options.plan.chain_id;
  options.request.groups = TRY(options.groups.parse());
  const auto bundle = TRY(create_bundle(options.request, wall_clock_ms()));
  return Answer{to_text(bundle), to_text(bundle)};
}

Answer render_approval(const Approval& approval) {
  const std::size_t count = approval.nodes.size();
  Answer answer{fmt::format("{}: {} node{}\n", approval.folder, count, count == 1 ? "" : "s"), {}};
  JsonWriter json;
  json.begin_object().key("approval").text(approval.folder).key("nodes").begin_array();
  for (const SavedRequest& node : approval.nodes) {
    json.begin_object().key("name").text(node.request.node).key("address").text(node.request.address);
    json.key("request").text(node.file).end_object();
  }
  json.end_array().key("groups").begin_array();
  const Invitation chain = approval.chain.value_or(Invitation());
  for (const Genesis& genesis : chain.groups) {
    answer.text += fmt::format("  group {}: {}\n", genesis.config.group_id, spoken_digest(genesis));
    json.begin_object().key("id").text(genesis.config.group_id).key("digest").text(spoken_digest(genesis)).end_object();
  }
  answer.json = json.end_array().end_object().take();
  append_report(approval.report, answer);
  return answer;
}

struct ConfigureOptions {
  ConfigureRequest request;
  bool waits = false;
};

Result<Answer> node_configure(const ConfigureOptions& options) {
  const ConfigureRequest& request = options.request;
  auto configured = TRY(configure_node(request));
  if (configured == Configured::not_yet) {
    const std::string reason =
        fmt::format("{} has no chain yet, or no certificates for the keys of {}; see `hanse node approve`",
                    request.approval_folder, request.name);
    if (!options.waits) return fail(Code::not_found, "{}", reason);
    print_notice("waiting for approval: " + reason);
    configured = TRY(configure_node_when_approved(request));
  }
  const bool is_approved = configured == Configured::from_approval;
  JsonWriter json;
  json.begin_object().key("folder").text(request.folder).key("approved").boolean(is_approved);
  return Answer{fmt::format("{}: wrote config.ini and {}", request.folder,
                            is_approved ? "installed the approval"
                                        : "kept its certificates and policy, because no approval covers the node"),
                json.end_object().take()};
}

void add_enrol(Commands& commands, Command& node) {
  const auto options = std::make_shared<EnrolOptions>();
  EnrolRequest& request = options->request;
  Command& app = commands.add(
      node, "enrol",
      "create a node's missing keys on its own machine, and print its enrolment request, which contains no secrets",
      "hanse node enrol /tmp/node0 --name node0 --address 10.0.0.1:30300 --ca ca.crt --governor 0xf39f…",
      [options](Format) { return node_enrol(*options); });
  app.add_option("DIR", request.folder, "node directory; created if missing")->required();
  app.add_option("--name", request.name, "node name, unique within the organisation")->required();
  app.add_option("--address", request.address, "host:port that peers use to reach the node")->required();
  app.add_option("--ca", request.ca_file, "the organisation's CA certificate")->required();
  app.add_option("--governor", request.governor, "the organisation's governor account, as printed by `hanse org new`");
  app.add_option("--sm-governor", request.sm_governor, "the organisation's governor account for SM groups");
  app.add_option("--web3-host", request.web3_hosts, "host name or IP address that Web3 clients use; repeatable")
      ->allow_extra_args(false);
  add_encryption_options(app, false, request.encryption);
  add_group_options(app, options->groups, options->plan);
  app.get_option("--group")->description("group that the node belongs to, as ID, ID:standard or ID:sm; repeatable");
  app.get_option("--sm")->description("use SM2 and SM3 unless a group specifies its own suite");
}

void add_approve(Commands& commands, Command& node) {
  const auto request = std::make_shared<ApprovalRequest>();
  ChainChoice& chain = request->chain;
  Command& app = commands.add(node, "approve",
                              "approve enrolled nodes, and write their certificates, chain and policy to DIR/approval",
                              "hanse node approve /tmp/bank-a enrolments.txt --create",
                              [request](Format) { return render_with(render_approval, approve_nodes(*request)); });
  app.add_option("DIR", request->folder, "your organisation's directory")->required();
  app.add_option("ENROLMENTS", request->bundle_files, "files containing the output of `hanse node enrol`");
  const Option* create = app.add_flag("--create", chain.creates, "create a chain whose sealers are the approved nodes");
  app.add_option("--members", chain.member_files, "request files for the other founders' nodes")->needs(create);
  app.add_option("--join", chain.invitation_file, "join the chain described in this invitation file")->excludes(create);
  add_risks(
      app, chain.accepted,
      {{Risk::overwrite, "--create or --join replaces the existing chain; safe only before any node has started"}});
  app.add_flag("--renew", request->renews, "issue new certificates for all approved nodes");
  app.add_option("--trust", request->trusted_files,
                 "add another organisation's node request, CA certificate or revocation list; repeatable")
      ->allow_extra_args(false);
  app.add_option("--distrust", request->distrusted_names, "stop trusting this organisation or CA; repeatable")
      ->allow_extra_args(false);
  app.add_option("--forget", request->forgotten_nodes, "remove this node's enrolment and certificates; repeatable")
      ->allow_extra_args(false);
  app.add_option("--password-file", request->authority.password_file,
                 "read the password of ca.key from the first line of this file instead of prompting");
  app.add_option("--days", request->authority.days, "validity period of new certificates, in days")
      ->check(Range(1, 36'500))
      ->capture_default_str();
  add_genesis_options(app, chain.plan, chain.open);
  for (const char* name : {"--consensus", "--epoch-sealers", "--epoch-blocks", "--state-root", "--execution",
                           "--web3-chain-id", "--native", "--fund-test-accounts", "--open", "--empty-blocks"})
    app.get_option(name)->needs(create);
}

void add_configure(Commands& commands, Command& node) {
  const auto options = std::make_shared<ConfigureOptions>();
  ConfigureRequest& request = options->request;
  Command& app = commands.add(
      node, "configure", "install an enrolled node's approval and write its config.ini; run this before each start",
      "hanse node configure /tmp/node0 --name node0 --settings settings.ini --approval approval",
      [options](Format) { return node_configure(*options); });
  app.add_option("DIR", request.folder, "node directory")->required();
  app.add_option("--name", request.name, "name under which the node was enrolled")->required();
  app.add_option("--settings", request.settings_file, "file containing settings for config.ini, such as port numbers")
      ->required();
  app.add_option("--approval", request.approval_folder, "copy of the directory written by `hanse node approve`")
      ->required();
  app.add_flag("--wait", options->waits, "wait until this node has been approved");
}

}  // namespace

void add_node_enrolment(Commands& commands, Command& node) {
  add_enrol(commands, node);
  add_approve(commands, node);
  add_configure(commands, node);
}

}  // namespace hanse::cli
