// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <filesystem>

#include "admin/chain/encryption.hpp"
#include "admin/chain/new_chain.hpp"
#include "admin/pki/clock_check.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/command.hpp"
#include "cli/storage/encryption_command.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

struct NewChainOptions {
  std::string folder;
  GroupOptions groups;
  bool open = false;
  bool console_organisation = false;
  ChainPlan plan;
  node::TikvSettings tikv_tls;
};

std::string_view rules_of(const ChainPlan& plan) {
  if (plan.fisco2_rules) return "fisco2";
  return plan.native_rules ? "native" : "ethereum";
}

std::string as_json(const NewChainOptions& options, const ChainPlan& plan) {
  JsonWriter json;
  json.begin_object().key("folder").text(options.folder).key("chain").text(plan.chain_id);
  json.key("web3_chain_id").number(plan.web3_chain_id);
  json.key("form").text(kFormNames.at(std::to_underlying(plan.site.form.value_or(Form::air))));
  json.key("governed").boolean(plan.governed).key("groups").begin_array();
  for (const GroupPlan& group : plan.groups) {
    json.begin_object().key("id").text(group.id);
    json.key("suite").text(group.suite == Suite::sm ? "sm" : "standard");
    json.key("consensus").text(name_of(plan.consensus.kind));
    json.key("rules").text(rules_of(plan)).end_object();
  }
  json.end_array().key("nodes").begin_array();
  for (std::size_t i = 0; i < plan.node_count; ++i) {
    json.begin_object().key("index").number(std::uint64_t{i}).key("p2p").number(std::uint64_t{plan.p2p_port + i});
    json.key("rpc").number(std::uint64_t{plan.rpc_port + i});
    if (has_web3(plan)) json.key("web3").number(std::uint64_t{plan.web3_port + i});
    if (plan.wasm_port != 0) json.key("wasm").number(std::uint64_t{plan.wasm_port + i});
    json.key("console").number(std::uint64_t{plan.console_port + i}).end_object();
  }
  return json.end_array().end_object().take();
}

std::string as_text(const NewChainOptions& options, const ChainPlan& plan) {
  std::string text = fmt::format("{}: chain {} with {} node{}\n", options.folder, plan.chain_id, plan.node_count,
                                 plan.node_count == 1 ? "" : "s");
  if (has_web3(plan))
    text += fmt::format("  Ethereum chain ID {}{}\n", plan.web3_chain_id,
                        plan.groups.size() > 1 ? ", plus 1 for each further group" : "");
  for (const GroupPlan& group : plan.groups)
    text += fmt::format("  group {}, suite {}, {} rules, consensus {}\n", group.id,
                        group.suite == Suite::sm ? "sm" : "standard", rules_of(plan), name_of(plan.consensus.kind));
  text += "  ports of node i: ";
  if (has_web3(plan)) text += fmt::format("Web3 {}+i, ", plan.web3_port);
  if (plan.wasm_port != 0) text += fmt::format("Liquid {}+i, ", plan.wasm_port);
  text += fmt::format("FISCO BCOS {}+i, metrics {}+i, P2P {}+i\n", plan.rpc_port, plan.console_port, plan.p2p_port);
  if (plan.site.has_services())
    text += fmt::format(
        "  each node has {} RPC and {} gateway service(s); list all ports with: hanse site status {} -o json\n",
        plan.site.count_of(site::Role::rpc), plan.site.count_of(site::Role::gateway), options.folder);
  if (plan.site.form == Form::max)
    text += fmt::format("  each node has {} executor(s) and stores its ledger {}\n",
                        plan.site.count_of(site::Role::executor),
                        plan.site.tikv.empty() ? "on local disk (see --tikv)" : "in TiKV");
  if (!plan.site.etcd.empty())
    text += fmt::format("  each node has a standby and requires etcd at {}\n", fmt::join(plan.site.etcd, ", "));
  text += plan.governed
              ? fmt::format(
                    "  governed by a committee with one vote per node operator; keys: {}/node*/groups/*/governor.pem\n",
                    options.folder)
              : "  open governance: any account that can send transactions can change members and settings\n";
  text += describe_encryption(plan);
  if (plan.console.enabled) text += fmt::format("  console of node0: http://127.0.0.1:{}\n", plan.console_port);
  if (options.console_organisation)
    text += fmt::format(
        "  {} can use this chain's CA, node and governor keys through the console\n",
        plan.console.anonymous_role == node::ConsoleRole::admin ? "every user of this machine" : "administrators");
  if (plan.secures_remote_clients && !plan.is_test_chain())
    text += fmt::format("  applications need a client certificate, or a key: hanse client add {} NAME --role app\n",
                        options.folder);
  if (plan.fund_test_accounts)
    text += "  ten test accounts have 10,000 coins each; their keys are public, so use them for development only\n";
  return text + fmt::format("next: hanse chain start {}", options.folder);
}

Result<Answer> chain_new(const NewChainOptions& options) {
  ChainPlan plan = options.plan;
  plan.governed = !options.open && !plan.fund_test_accounts;
  plan.groups = TRY(options.groups.parse());
  number_default_ids(plan);
  if (options.groups.sm) plan.certificates = Suite::sm;
  if (options.console_organisation) {
    if (!plan.console.enabled) return fail(Code::bad_config, "--console-organisation requires --console");
    std::error_code error;
    plan.console.organisation_directory = std::filesystem::absolute(options.folder, error).lexically_normal();
    if (error) return fail(Code::io, "cannot resolve {}: {}", options.folder, error.message());
  }
  admin::warn_of_doubtful_clock(print_notice);
  assign_random_chain_ids(plan);
  if (!plan.fisco2_rules && !options.groups.chain.empty()) plan.chain_id = options.groups.chain;
  TRY(write_chain(plan, options.folder, options.tikv_tls));
  return Answer{as_text(options, plan), as_json(options, plan)};
}

}  // namespace

void add_chain_new(Commands& commands, Command& chain) {
  auto options = std::make_shared<NewChainOptions>();
  Command& app = commands.add(chain, "new", "create a chain's CA, certificates, keys, genesis files and configuration",
                              "hanse chain new /tmp/chain --nodes 4 --fund-test-accounts\n"
                              "  hanse chain new /tmp/sites --form pro --rpcs 2 --gateways 2\n"
                              "  hanse chain new /tmp/max --form max --executors 2 --etcd 127.0.0.1:2379\n"
                              "  hanse chain new /tmp/two --group group0 --group group1:sm",
                              [options](Format) { return chain_new(*options); });
  ChainPlan& plan = options->plan;
  app.add_option("DIR", options->folder, "new or empty directory")->required();
  app.add_option("--nodes", plan.node_count, "number of nodes")
      ->check(Range(std::size_t{1}, kNodeCountMax))
      ->capture_default_str();
  add_group_options(app, options->groups, plan);
  add_genesis_options(app, plan, options->open);
  add_port_options(app, plan);
  add_wasm_port_option(app, plan);
  add_remote_clients_option(
      app, [options](bool is_secured) { options->plan.secures_remote_clients = is_secured; }, "secured");
  add_encryption_options(app, false, plan.encryption);
  add_form_options(app, plan.site, options->tikv_tls, "air");
  app.add_option_function(
         "--console",
         [&plan](const std::string& role) {
           plan.console = {.enabled = true,
                           .anonymous_role = node::console_role(role).value_or(node::ConsoleRole::none),
                           .index = node::IndexDepth::transactions};
         },
         "enable the console and its index; `none` requires a login, and a role opens it to this machine")
      ->one_of_ignoring_case({"none", "viewer", "developer", "admin"});
  app.add_flag("--console-organisation", options->console_organisation,
               "let console administrators use the CA, node and governor keys in DIR");
}

}  // namespace hanse::cli
