// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/chain/chain_options.hpp"

#include "protocol/chain_name.hpp"
#include "protocol/group_config.hpp"

namespace hanse::cli {

Result<std::vector<GroupPlan>> GroupOptions::parse() const {
  std::vector<GroupPlan> plans;
  plans.reserve(groups.size());
  for (const std::string& text : groups) plans.push_back(TRY(parse_group(text, sm ? Suite::sm : Suite::standard)));
  return plans;
}

void add_group_options(Command& app, GroupOptions& options, ChainPlan& plan) {
  app.add_option("--group", options.groups, "group to create, as ID, ID:standard or ID:sm; repeatable")
      ->allow_extra_args(false)
      ->capture_default_str();
  app.add_option_function(
      "--chain",
      [&](const std::string& id) {
        options.chain = id;
        plan.chain_id = chain_name_of(id);
      },
      "FISCO BCOS chain ID (default: chain0 and a unique suffix, or just chain0 with test accounts)");
  app.add_flag("--sm", options.sm,
               "use SM2 and SM3 unless a group specifies its own suite; a new chain also gets TLCP certificates");
}

void add_rules_options(Command& app, ChainPlan& plan) {
  app.add_flag("--native", plan.native_rules, kNativeHelp);
  app.add_flag("--fisco-permissions", plan.fisco_permissions,
               "as in FISCO BCOS, let any account write any table or link, and let a deployer freeze or abolish its "
               "contracts");
  app.add_flag_callback(
      "--fisco2", [&plan] { plan.fisco2_rules = plan.native_rules = true; },
      "serve applications and table contracts of FISCO BCOS 2.x; implies --native, and needs numbers as chain and "
      "group IDs; cannot be changed later");
}

void add_genesis_options(Command& app, ChainPlan& plan, bool& open) {
  app.add_option_function(
         "--consensus",
         [&plan](const std::string& name) {
           plan.consensus.kind = consensus_named(name).value_or(plan.consensus.kind);
         },
         "pbft tolerates Byzantine sealers; raft tolerates only crashes; rpbft is PBFT with a rotating committee")
      ->one_of_ignoring_case(std::vector<std::string>(kConsensusNames.begin(), kConsensusNames.end()))
      ->default_str("pbft");
  app.add_option("--epoch-sealers", plan.consensus.seats, "rpbft only: number of active sealers")
      ->check(Range(std::size_t{1}, kSealerCountMax))
      ->default_str(std::to_string(Rotation().seats));
  app.add_option("--epoch-blocks", plan.consensus.period, "rpbft only: number of blocks between rotations")
      ->check(Range(1u, std::numeric_limits<std::uint32_t>::max()))
      ->default_str(std::to_string(Rotation().period));
  const auto ignore = [](const std::string&) {};
  app.add_option_function("--state-root", ignore, "what headers commit to: the full state, which enables proofs")
      ->one_of_ignoring_case({"trie"})
      ->default_str("trie");
  app.add_option_function("--execution", ignore, "execution rules")->one_of_ignoring_case({"v2"})->default_str("v2");
  app.add_option("--web3-chain-id", plan.web3_chain_id,
                 "Ethereum chain ID (EIP-155) of the first group; incremented for each additional group "
                 "(default: a unique number, or 20200 with test accounts)");
  add_rules_options(app, plan);
  app.add_flag("--fund-test-accounts", plan.fund_test_accounts,
               "give 10,000 coins to each account derived from the public test mnemonic; implies --open");
  app.add_flag("--open", open, "do not create a committee; any account can then change members and settings");
  app.add_option("--empty-blocks", plan.empty_blocks,
                 "number of empty blocks to produce, one per second, after a block with transactions; for tools that "
                 "wait for confirmations")
      ->check(Range(0u, kEmptyBlocksMax))
      ->capture_default_str();
}

void add_port_options(Command& app, ChainPlan& plan) {
  const Range port(1, 65535);
  app.add_option("--p2p-port", plan.p2p_port, "base P2P port; node i listens on this port + i")
      ->check(port)
      ->capture_default_str();
  app.add_option("--rpc-port", plan.rpc_port, "FISCO BCOS JSON-RPC port")->check(port)->capture_default_str();
  app.add_option("--web3-port", plan.web3_port, "Ethereum JSON-RPC port")->check(port)->capture_default_str();
  app.add_option("--console-port", plan.console_port, "port for metrics, health checks and the console")
      ->check(port)
      ->capture_default_str();
}

void add_wasm_port_option(Command& app, ChainPlan& plan) {
  app.add_option("--wasm-port", plan.wasm_port, "port for FISCO BCOS clients of Liquid contracts (default: disabled)")
      ->check(Range(1, 65535));
}

void add_remote_clients_option(Command& app, const std::function<void(bool)>& set, const std::string& otherwise) {
  app.add_option_function(
         "--remote-clients", [set](const std::string& choice) { set(choice == "secured"); },
         "secured requires an access policy, and Web3 TLS on non-loopback RPC ports; open serves every client "
         "without them; default: " +
             otherwise)
      ->one_of_ignoring_case({"secured", "open"});
}

void add_site_port_option(Command& app, SitePlan& plan) {
  app.add_option("--site-port", plan.first_port,
                 "first port to allocate to the site (default for a new site: P2P port + 200)")
      ->check(Range(1, 65535));
}

void add_site_options(Command& app, SitePlan& plan) {
  const Range count(std::size_t{1}, kServiceCountMax);
  app.add_option("--rpcs", plan.rpc_count, "number of RPC services per site")->check(count)->default_str("2");
  app.add_option("--gateways", plan.gateway_count, "number of gateway services per site")
      ->check(count)
      ->default_str("2");
  add_site_port_option(app, plan);
}

void add_etcd_option(Command& app, SitePlan& plan) {
  app.add_option("--etcd", plan.etcd, "add a standby, and use these etcd endpoints to elect the primary")
      ->type_name("HOST:PORT,…")
      ->delimiter(',')
      ->allow_extra_args(false);
  node::EtcdCredentials& etcd = plan.etcd_credentials;
  app.add_option("--etcd-ca", etcd.ca_file, "etcd's CA certificate, or `none` for no TLS; required except on loopback")
      ->type_name("FILE");
  app.add_option("--etcd-certificate", etcd.cert_file,
                 "client certificate for etcd; it must have no common name if etcd has authentication enabled")
      ->type_name("FILE");
  app.add_option("--etcd-key", etcd.key_file, "private key for --etcd-certificate")->type_name("FILE");
  app.add_option("--etcd-user", etcd.user, "log in to etcd as this user")->type_name("NAME");
  app.add_option("--etcd-password-file", etcd.password_file, "file whose first line is the password of --etcd-user")
      ->type_name("FILE");
  app.add_flag_callback(
      "--no-sync-config", [&plan] { plan.sync_config = false; },
      "do not exchange settings and revocation lists between the node and its standby");
}

void add_tikv_tls_options(Command& app, node::TikvSettings& tikv) {
  app.add_option("--tikv-ca", tikv.ca_file,
                 "the cluster's CA certificate, or `none` for no TLS; required except on loopback")
      ->type_name("FILE");
  app.add_option("--tikv-certificate", tikv.cert_file, "client certificate for the cluster")->type_name("FILE");
  app.add_option("--tikv-key", tikv.key_file, "private key of --tikv-certificate")->type_name("FILE");
}

void add_form_options(Command& app, SitePlan& plan, node::TikvSettings& tikv_tls, const std::string& otherwise) {
  app.add_option_function(
         "--form",
         [&plan](const std::string& form) {
           plan.form = static_cast<Form>(std::ranges::find(kFormNames, form) - kFormNames.begin());
         },
         "deployment mode: air (one process), pro (adds RPC and gateway services) or max (also adds executors); "
         "default: " +
             otherwise)
      ->one_of_ignoring_case({"air", "pro", "max"});
  add_site_options(app, plan);
  app.add_option("--executors", plan.executor_count, "Max mode only: number of executors per site")
      ->check(Range(std::size_t{1}, kServiceCountMax))
      ->default_str("2");
  add_etcd_option(app, plan);
  app.add_option("--tikv", plan.tikv, "Max mode only: store the ledger in the TiKV cluster with these PD endpoints")
      ->type_name("HOST:PORT,…")
      ->delimiter(',')
      ->allow_extra_args(false);
  app.add_option("--tikv-keyspace", plan.tikv_keyspace, "keyspace, for a TiKV cluster with API V2")->type_name("NAME");
  add_tikv_tls_options(app, tikv_tls);
}

}  // namespace hanse::cli
