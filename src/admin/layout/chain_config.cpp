// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/chain_config.hpp"

#include <set>

#include "admin/layout/policy_holders.hpp"
#include "admin/layout/starter_policy.hpp"
#include "base/check.hpp"
#include "base/hex.hpp"
#include "client/requests/test_accounts.hpp"
#include "net/address.hpp"
#include "net/client/server_ca.hpp"
#include "node/config/memory_budget.hpp"
#include "os/files.hpp"
#include "protocol/chain_name.hpp"
#include "protocol/rotation.hpp"

namespace hanse::admin {
namespace {

Result<void> check_ports(const ChainPlan& plan) {
  std::set<std::uint32_t> taken;
  std::vector<std::pair<std::string_view, std::uint16_t>> bases = {
      {"p2p", plan.p2p_port}, {"rpc", plan.rpc_port}, {"web3", plan.web3_port}, {"console", plan.console_port}};
  if (plan.wasm_port != 0) bases.emplace_back("wasm", plan.wasm_port);
  for (const auto& [name, first] : bases)
    for (std::uint32_t i = 0; i < plan.node_count; ++i) {
      const std::uint32_t port = first + i;
      if (first == 0 || port > 65535)
        return fail(Code::bad_config, "--{}-port {}: node {} would get invalid port {}", name, first, i, port);
      if (!taken.insert(port).second)
        return fail(Code::bad_config,
                    "--{}-port {}: port {} of node {} is already assigned; keep the base ports at least {} apart", name,
                    first, port, i, plan.node_count);
    }
  return {};
}

void fund_test_accounts(Suite suite, std::map<Address, U256>& balances) {
  U256 balance = client::kTestAccountEther;
  CHECK(multiply_by(balance, 1'000'000'000'000'000'000));
  for (std::string_view secret : client::kTestAccountSecrets) {
    const auto key = KeyPair::from_secret(suite, *fixed_from_hex<SecretKey::kSize>(secret));
    CHECK(key.has_value());
    balances[address_of(suite, key->public_key)] = balance;
  }
}

Result<void> plan_consensus(const ConsensusPlan& plan, GroupConfig& config) {
  if (plan.kind == ConsensusKind::rpbft) {
    const Rotation usual;
    begin_rotation(config, {.seats = plan.seats.value_or(usual.seats), .period = plan.period.value_or(usual.period)});
    return {};
  }
  if (plan.seats || plan.period)
    return fail(Code::bad_config, "--epoch-sealers and --epoch-blocks require --consensus rpbft");
  choose_consensus(config.features, plan.kind);
  return {};
}

}  // namespace

Result<void> check_plan(const ChainPlan& plan) {
  if (plan.node_count < 1 || plan.node_count > kNodeCountMax)
    return fail(Code::bad_config, "invalid node count {}: must be between 1 and {}", plan.node_count, kNodeCountMax);
  if (plan.groups.empty()) return fail(Code::bad_config, "a chain needs at least one group");
  std::set<std::string> ids;
  for (const GroupPlan& group : plan.groups)
    if (!ids.insert(group.id).second) return fail(Code::bad_config, "group {} is specified twice", group.id);
  TRY(check_form(plan.site));
  return check_ports(plan);
}

Result<void> check_standby_options(const SitePlan& plan) {
  const auto& [ca_file, cert_file, key_file, user, password_file] = plan.etcd_credentials;
  if (plan.etcd.empty() && (!(ca_file + cert_file + key_file + user + password_file).empty() || !plan.sync_config))
    return fail(Code::bad_config, "the --etcd-* options and --no-sync-config require --etcd");
  if (cert_file.empty() != key_file.empty())
    return fail(Code::bad_config, "--etcd-certificate and --etcd-key must be given together");
  if (!cert_file.empty() && !net::uses_tls(ca_file))
    return fail(Code::bad_config, "--etcd-certificate requires --etcd-ca, which enables TLS");
  if (user.empty() != password_file.empty())
    return fail(Code::bad_config, "--etcd-user and --etcd-password-file must be given together");
  if (std::ranges::any_of(user, [](unsigned char c) { return c < ' '; }))
    return fail(Code::bad_config, "--etcd-user must not contain control characters");
  return {};
}

Result<void> check_form(const SitePlan& plan) {
  for (const auto* addresses : {&plan.etcd, &plan.tikv})
    for (const std::string& address : *addresses)
      if (!net::parse_host_port(address))
        return fail(Code::bad_config, "invalid address {}: expected HOST:PORT", address);
  if (plan.form != Form::max && (plan.executor_count > 0 || !plan.tikv.empty()))
    return fail(Code::bad_config, "--executors and --tikv require --form max");
  if (plan.tikv.empty() && !plan.tikv_keyspace.empty())
    return fail(Code::bad_config, "--tikv-keyspace requires --tikv");
  TRY(check_standby_options(plan));
  if (!plan.has_services() && !plan.etcd.empty())
    return fail(Code::bad_config, "an Air node cannot have a standby; --etcd requires --form pro or max");
  if (plan.has_services() || plan.rpc_count + plan.gateway_count == 0) return {};
  return fail(Code::bad_config, "an Air node has no services; --rpcs and --gateways require --form pro");
}

Result<Genesis> planned_genesis(const ChainPlan& plan, std::size_t index, const Founders& founders, TimeMs now_ms) {
  const GroupPlan& group = plan.groups[index];
  Genesis genesis{.timestamp_ms = plan.timestamp_ms.value_or(now_ms), .balances = plan.balances};
  GroupConfig& config = genesis.config;
  config.chain_id = plan.chain_id;
  config.group_id = group.id;
  const std::string chain =
      plan.chain_id + (plan.is_test_chain() || founders.nodes.empty() ? "" : to_hex(founders.nodes[0]));
  config.web3_chain_id = plan.web3_chain_id == 0 ? web3_chain_id_for(chain, group.id) : plan.web3_chain_id + index;
  config.suite = group.suite;
  config.features = Features::newest();
  if (plan.fisco_permissions) config.features.bits &= ~(1ULL << std::to_underlying(Feature::explicit_grants));
  if (plan.native_rules) config.features.set(Feature::native_rules);
  for (const Feature feature : {Feature::fisco2_rules, Feature::fisco2_addresses, Feature::fisco2_rules_v2})
    if (plan.fisco2_rules) config.features.set(feature);
  config.features.set(Feature::state_trie);
  if (!plan.native_rules && group.suite == Suite::standard) config.features.set(Feature::ethereum_header);
  config.empty_blocks = plan.empty_blocks;
  config.empty_block_period_ms = plan.empty_block_period_ms;
  if (plan.block_gas_limit) config.block_gas_limit = config.tx_gas_limit = *plan.block_gas_limit;
  for (const NodeId& node : founders.nodes) config.sealers.push_back({.node = node});
  for (const Address& governor : founders.governors) genesis.committee.governors.push_back({governor});
  if (!founders.governors.empty()) config.features.set(Feature::governance);
  if (plan.fund_test_accounts) fund_test_accounts(group.suite, genesis.balances);
  TRY(plan_consensus(plan.consensus, config));
  TRY(check_config(config));
  return genesis;
}

Result<std::string> chain_id_of(const node::NodeConfig& config) {
  if (config.groups.empty()) return config.chain_id;
  return TRY(Genesis::load(config.groups.front().genesis_file)).config.chain_id;
}

node::NodeConfig planned_config(const ChainPlan& plan, const std::string& folder, std::size_t index) {
  const auto port = [&](std::uint16_t first) { return static_cast<std::uint16_t>(first + index); };
  node::NodeConfig config{.folder = folder, .name = node_name(index), .chain_id = chain_name_of(plan.chain_id)};
  for (const GroupPlan& group : plan.groups)
    config.groups.push_back({.id = group.id, .genesis_file = fmt::format("{}/groups/{}/genesis", folder, group.id)});
  config.gateway.listen_port = port(plan.p2p_port);
  for (std::size_t i = 0; i < plan.node_count; ++i)
    if (i != index) config.gateway.peers.push_back(fmt::format("127.0.0.1:{}", plan.p2p_port + i));
  config.gateway.ca_file = folder + "/conf/ca.crt";
  config.gateway.cert_file = folder + "/conf/tls.crt";
  config.gateway.key_file = folder + "/conf/tls.key";
  if (plan.certificates == Suite::sm) config.gateway.protocols = {"tlcp", "tls"};
  config.rpc.native_port = port(plan.rpc_port);
  if (has_web3(plan)) config.rpc.web3_port = port(plan.web3_port);
  if (plan.wasm_port != 0) config.rpc.wasm_port = port(plan.wasm_port);
  config.rpc.console_port = port(plan.console_port);
  config.rpc.secures_remote_clients = plan.secures_remote_clients;
  if (plan.secures_remote_clients && !plan.is_test_chain()) config.rpc.access_policy_file = folder + "/" + kPolicyFile;
  config.rpc.allowed = net::OriginPolicy::local_only();
  if (plan.allows_any_origin) {
    const std::vector<std::string> any{"*"};
    config.rpc.allowed = {.origins = any, .hosts = any};
  }
  config.console = plan.console;
  constexpr std::size_t kNodesPerMachine = 4;  // Their default budgets add up to half of the memory.
  if (plan.node_count > kNodesPerMachine)
    config.memory_budget_mb =
        node::memory_budget_mb_default(plan.groups.size(), memory_limit_bytes() / plan.node_count * kNodesPerMachine);
  config.storage = plan.storage;
  config.history_blocks = plan.history_blocks;
  if (!plan.log_file.empty()) config.log.file = folder + "/" + plan.log_file;
  return config;
}

void write_node_config(node::FolderWriter& writer, const std::string& prefix, const node::NodeConfig& config) {
  if (!config.rpc.access_policy_file.empty()) writer.file(prefix + kPolicyFile, new_node_policy(), kSecretMode);
  writer.file(prefix + "config.ini", to_text(config), kPublicMode);
}

std::string node_name(std::size_t index) { return fmt::format("node{}", index); }

}  // namespace hanse::admin
