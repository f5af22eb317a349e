// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/chain/chain_options.hpp"

#include "protocol/group_config.hpp"

namespace hanse::cli {

Result<std::vector<GroupPlan>> GroupOptions::parse() const {
  std::vector<GroupPlan> plans;
  for (const std::string& text : groups) {
    auto group = TRY(parse_group(text, sm ? Suite::sm : Suite::standard));
    plans.push_back(std::move(group));
  }
  return plans;
}

void add_group_options(Command& app, GroupOptions& options, ChainPlan& plan) {
  app.add_option("--group", options.groups, "a group, as ID, ID:standard or ID:sm; may be given several times")
      ->allow_extra_args(false)
      ->capture_default_str();
  app.add_option("--chain", plan.chain_id, "the chain's id")->capture_default_str();
  app.add_flag("--sm", options.sm,
               "SM2 and SM3 for every group that names no suite; a new chain also gets certificates for TLCP");
}

void add_consensus_options(Command& app, ConsensusPlan& plan) {
  app.add_option_function(
         "--consensus", [&plan](const std::string& name) { plan.kind = consensus_named(name).value_or(plan.kind); },
         "pbft: sealers may lie; raft: they may only crash; rpbft: PBFT among a rotating part of the sealers")
      ->one_of_ignoring_case(std::vector<std::string>(kConsensusNames.begin(), kConsensusNames.end()))
      ->default_str("pbft");
  app.add_option("--epoch-sealers", plan.seats, "with rpbft: how many sealers work at a time")
      ->check(Range(std::size_t{1}, kSealerCountMax))
      ->default_str(std::to_string(Rotation().seats));
  app.add_option("--epoch-blocks", plan.period, "with rpbft: after so many blocks one seat changes hands")
      ->check(Range(1u, std::numeric_limits<std::uint32_t>::max()))
      ->default_str(std::to_string(Rotation().period));
}

void add_state_root_option(Command& app, ChainPlan& plan) {
  app.add_option_function(
         "--state-root", [&plan](const std::string& name) { plan.has_tries = name == "trie"; },
         "trie: headers commit to the whole state, which gives proofs and snapshots; write-set: only to what their "
         "block "
         "changed, which releases without tries can run")
      ->one_of_ignoring_case({"trie", "write-set"})
      ->default_str("trie");
}

void add_genesis_options(Command& app, ChainPlan& plan, bool& open) {
  add_consensus_options(app, plan.consensus);
  add_state_root_option(app, plan);
  app.add_option_function(
         "--execution", [&plan](const std::string& name) { plan.has_execution_v2 = name == "v2"; },
         "the execution rules: v2, or v1 if a member runs a release without this option; v1 is the default with "
         "--state-root write-set")
      ->one_of_ignoring_case({"v1", "v2"})
      ->default_str("v2");
  app.add_option("--web3-chain-id", plan.web3_chain_id,
                 "the chain id of Ethereum clients (EIP-155) in the first group; the next has the next number")
      ->capture_default_str();
  app.add_flag("--native", plan.native_rules, kNativeHelp);
  app.add_flag("--fund-test-accounts", plan.fund_test_accounts,
               "10,000 for each account of the well-known test mnemonic; implies --open");
  app.add_flag("--open", open, "no committee: whoever can send transactions may change members and settings");
  app.add_option("--empty-blocks", plan.empty_blocks,
                 "so many blocks follow one with transactions, one a second: for tools that wait for confirmations")
      ->check(Range(0u, kEmptyBlocksMax))
      ->capture_default_str();
}

void add_port_options(Command& app, ChainPlan& plan) {
  const Range port(1, 65535);
  app.add_option("--p2p-port", plan.p2p_port, "between nodes; node i takes port + i")
      ->check(port)
      ->capture_default_str();
  app.add_option("--rpc-port", plan.rpc_port, "FISCO BCOS JSON-RPC")->check(port)->capture_default_str();
  app.add_option("--web3-port", plan.web3_port, "Ethereum JSON-RPC")->check(port)->capture_default_str();
  app.add_option("--console-port", plan.console_port, "metrics, health and the console")
      ->check(port)
      ->capture_default_str();
}

void add_site_port_option(Command& app, SitePlan& plan) {
  app.add_option("--site-port", plan.first_port,
                 "new ports of a site are taken from here upwards; without it a new site begins 200 above the P2P port")
      ->check(Range(1, 65535));
}

void add_site_options(Command& app, SitePlan& plan) {
  const Range count(std::size_t{1}, kServiceCountMax);
  app.add_option("--rpcs", plan.rpc_count, "RPC services of a site")->check(count)->default_str("2");
  app.add_option("--gateways", plan.gateway_count, "gateway services of a site")->check(count)->default_str("2");
  add_site_port_option(app, plan);
}

void add_etcd_option(Command& app, SitePlan& plan) {
  app.add_option("--etcd", plan.etcd, "gives the node a standby; these members of an etcd cluster say who leads")
      ->type_name("HOST:PORT,…")
      ->delimiter(',')
      ->allow_extra_args(false);
}

void add_form_options(Command& app, SitePlan& plan, const std::string& otherwise) {
  app.add_option_function(
         "--form",
         [&plan](const std::string& form) {
           plan.form = static_cast<Form>(std::ranges::find(kFormNames, form) - kFormNames.begin());
         },
         "air: a node is one process; pro: it stands behind RPC and gateway services; max: it has executors too; "
         "without it " +
             otherwise)
      ->one_of_ignoring_case({"air", "pro", "max"});
  add_site_options(app, plan);
  app.add_option("--executors", plan.executor_count, "with max: executors of a site")
      ->check(Range(std::size_t{1}, kServiceCountMax))
      ->default_str("2");
  add_etcd_option(app, plan);
  app.add_option("--tikv", plan.tikv, "with max: the ledger is in the TiKV cluster with these placement drivers")
      ->type_name("HOST:PORT,…")
      ->delimiter(',')
      ->allow_extra_args(false);
}

}  // namespace hanse::cli
