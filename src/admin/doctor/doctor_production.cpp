// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/doctor/doctor_production.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "admin/governance/governance.hpp"
#include "admin/governance/proposal_changes.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/layout/development_mark.hpp"
#include "admin/layout/policy_holders.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/lifetimes.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/storage/backup_files.hpp"
#include "base/display/name_list.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/requests/test_accounts.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/certificates.hpp"
#include "node/config/paths.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/recovery/backup_series.hpp"
#include "os/files.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {
namespace {

constexpr const char* kChecklistPage = "docs/operate/going-live.md";

// A check appends what is wrong, one line each. It returns an error if it cannot get its facts.
using Shortfalls = std::vector<std::string>;

struct ServingProcess {
  LocalProcess process;
  rpc::RpcConfig rpc;
};

// What the checks examine.
struct Installation {
  Result<LocalNode> node;                 // An error for a service's directory.
  std::vector<ServingProcess> processes;  // The directory's own process first, then its standby and services.
  TimeMs now_ms = 0;
};

bool is_test_account(Suite suite, const Address& account) {
  return std::ranges::any_of(client::kTestAccountSecrets, [&](std::string_view secret) {
    const auto key = KeyPair::from_secret(suite, *fixed_from_hex<SecretKey::kSize>(secret));
    return key && address_of(suite, key->public_key) == account;
  });
}

std::vector<node::GroupFolder> kept_groups(const LocalNode& node) {
  auto groups = node.config.groups;
  std::erase_if(groups, [](const node::GroupFolder& group) { return group.status == node::GroupStatus::removed; });
  return groups;
}

// Members and governors change after the genesis, so only a running node knows them.
Result<net::ServerUrl> url_of_running_node(const LocalNode& node) {
  if (!is_node_running(node)) return fail(Code::unreachable, "the node is not running");
  const auto url = native_url(node.config);
  if (!url) return fail(Code::unreachable, "the node has no FISCO BCOS port on this machine");
  return *url;
}

Result<void> check_sealers(const Installation& site, Shortfalls& out) {
  const net::ServerUrl url = TRY(url_of_running_node(*site.node));
  for (const node::GroupFolder& group : kept_groups(*site.node)) {
    const std::string shortfall = find_sealer_shortfall(TRY(ask_members(url, group.id)));
    if (!shortfall.empty()) out.push_back(fmt::format("{}: {}", group.id, shortfall));
  }
  return {};
}

Result<void> check_governors(const Installation& site, Shortfalls& out) {
  const net::ServerUrl url = TRY(url_of_running_node(*site.node));
  for (const node::GroupFolder& group : kept_groups(*site.node)) {
    const auto connection = TRY(client::connect_native(url, group.id));
    Committee committee;
    if (TRY(is_governed(*connection))) committee = TRY(ask_committee(*connection));
    const std::string shortfall = find_committee_shortfall(committee, connection->suite());
    if (!shortfall.empty()) out.push_back(fmt::format("{}: {}", group.id, shortfall));
  }
  return {};
}

Result<void> check_organisations(const Installation& site, Shortfalls& out) {
  const auto certificates = TRY(node::certificates_of(site.node->config));
  const auto is_peer_ca = [&](const node::NetworkFacts::Certificate& one) {
    return one.kind == node::NetworkFacts::Certificate::Kind::authority &&
           one.file == site.node->config.gateway.ca_file;
  };
  if (std::ranges::count_if(certificates, is_peer_ca) < 2)
    out.emplace_back("the node trusts only one CA, so one organisation certifies all members");
  return {};
}

Result<void> check_development(const Installation& site, Shortfalls& out) {
  if (node::path_exists(site.node->folder + "/.." + kDevelopmentMark))
    out.emplace_back("`hanse dev` created this chain");
  if (site.node->config.storage == node::StorageEngine::memory) out.emplace_back("the ledger is kept only in memory");
  for (const node::GroupFolder& group : kept_groups(*site.node)) {
    const Genesis genesis = TRY(Genesis::load(group.genesis_file));
    const auto is_public = [&](const auto& funded) { return is_test_account(genesis.config.suite, funded.first); };
    if (std::ranges::any_of(genesis.balances, is_public))
      out.push_back(group.id + ": the genesis funds test accounts, whose keys are public");
  }
  return {};
}

Result<void> check_stored_keys(const Installation& site, Shortfalls& out) {
  const node::NodeConfig& config = site.node->config;
  const std::filesystem::path folder = config.folder;
  std::set<std::filesystem::path> keys{folder / "ca/ca.key", folder / "conf/ca.key"};
  for (const char* name : {"ca/ca.key", "governor.pem", "governor-sm.pem", kRecoveryKeyFile})
    keys.insert(folder.parent_path() / name);
  for (const node::GroupFolder& group : config.groups) keys.insert(governance_key_file(group));
  for (const std::filesystem::path& key : keys) {
    std::error_code error;
    if (std::filesystem::exists(key, error)) out.push_back(key.string() + " is on the node's machine");
    if (error) return fail(Code::io, "cannot examine {}: {}", key.string(), error.message());
  }
  if (!config.console.organisation_directory.empty())
    out.emplace_back("[console] organisation lets the console's administrators use the CA and governor keys");
  return {};
}

Result<void> check_lifetimes(const Installation& site, Shortfalls& out) {
  const auto certificates = TRY(node::certificates_of(site.node->config));
  for (const node::NetworkFacts::Certificate& one : certificates)
    if (one.until_ms - site.now_ms < kCertificateDaysMin * 86'400'000)
      out.push_back(fmt::format("{} ({}) is valid for less than {} more days, until {}", one.file, one.name,
                                kCertificateDaysMin, utc_text(one.until_ms)));
  return {};
}

Result<void> check_encrypted(const Installation& site, Shortfalls& out) {
  using State = node::EncryptedPart::State;
  const node::NodeConfig& config = site.node->config;
  if (!node::is_encrypted(config)) {
    out.emplace_back("the node's databases and keys are not encrypted");
    return {};
  }
  const auto keys = TRY(encryption::load_node_keys(node::keys_file_in(config.folder)));
  for (const node::EncryptedPart& part : node::encrypted_parts(config, keys))
    if (part.state != State::encrypted && part.state != State::rotating)
      out.push_back(fmt::format("{}: {}", part.path, part.detail.empty() ? "not encrypted" : part.detail));
  return {};
}

// Returns the policies in force for the directory's processes. An RPC service without its own follows its node's.
Result<std::vector<auth::Policy>> load_policies(const Installation& site, Shortfalls& out) {
  std::vector<auth::Policy> policies;
  for (const auto& [process, rpc] : site.processes) {
    if (!rpc.access_policy_file.empty()) policies.push_back(TRY(load_policy(rpc.access_policy_file)).policy);
    else if (is_node(process.role)) out.emplace_back("there is no access policy");
  }
  return policies;
}

Result<void> check_access(const Installation& site, Shortfalls& out) {
  const auto policies = TRY(load_policies(site, out));
  for (const auth::Policy& policy : policies) {
    if (policy.only_logs) out.emplace_back("the access policy has `mode = log`, so no request is denied");
    if (policy.anonymous_role) out.emplace_back("the access policy gives a role to callers without a credential");
  }
  return {};
}

Result<void> check_audit(const Installation& site, Shortfalls& out) {
  Shortfalls missing;
  const auto policies = TRY(load_policies(site, missing));
  if (!missing.empty()) out.emplace_back("the node keeps no audit log, because it has no access policy");
  if (std::ranges::any_of(policies, &auth::Policy::sends_without_audit))
    out.emplace_back("`when_failing = continue` accepts transactions that the audit log cannot record");
  return {};
}

Result<void> check_client_tls(const Installation& site, Shortfalls& out) {
  const auto is_service = [](const ServingProcess& one) { return one.process.role == Role::rpc; };
  if (site.node && !site_address(site.node->config, Role::rpc).empty() &&
      std::ranges::none_of(site.processes, is_service))
    return fail(Code::not_found, "the RPC services are on other machines; run this command on their directories");
  for (const auto& [process, rpc] : site.processes) {
    if (!serves_remote_clients(rpc)) continue;
    if ((rpc.native_port || rpc.wasm_port) && rpc.plain == net::Plain::all)
      out.push_back(process.name + " accepts remote FISCO BCOS clients without TLS");
    if (!rpc.web3_port) continue;
    const bool follows_node = process.role == Role::rpc && rpc.web3_cert_file.empty();
    if (follows_node && !site.node)
      return fail(Code::not_found, "the service uses the Web3 certificate of its node, if the node has one");
    const rpc::RpcConfig& source = follows_node ? site.node->config.rpc : rpc;
    const bool has_own_limit = rpc.web3_plain.value_or(net::Plain::all) != net::Plain::all;
    if (source.web3_cert_file.empty() || (source.web3_plain == net::Plain::all && !has_own_limit))
      out.push_back(process.name + " accepts remote Ethereum clients without TLS");
  }
  return {};
}

Result<void> check_console_role(const Installation& site, Shortfalls& out) {
  const node::ConsoleConfig& console = site.node->config.console;
  if (console.enabled && console.anonymous_role != node::ConsoleRole::none)
    out.push_back(fmt::format("every user of this machine has the console role {} without logging in",
                              node::role_name(console.anonymous_role)));
  return {};
}

// A vote can change what the genesis says, so a group that falls short there needs a running node.
Result<std::string> ask_current_setting(const Installation& site, const std::string& group, const std::string& key) {
  const auto connection = TRY(client::connect_native(TRY(url_of_running_node(*site.node)), group));
  return client::ask_setting(*connection, key);
}

Result<void> check_features(const Installation& site, Shortfalls& out) {
  const std::vector<std::string> keys = protection_keys();
  for (const node::GroupFolder& group : kept_groups(*site.node)) {
    const Features founded = TRY(Genesis::load(group.genesis_file)).config.features;
    for (const NamedFeature& one : kFeatures) {
      const std::string key = fmt::format("feature_{}", one.name);
      if (founded.has(one.feature) || std::ranges::count(keys, key) == 0) continue;
      if (TRY(ask_current_setting(site, group.id, key)) != "1")
        out.push_back(fmt::format("{}: the group lacks {}", group.id, key));
    }
  }
  return {};
}

Result<void> check_chain_id(const Installation& site, Shortfalls& out) {
  const std::uint64_t shared_id = GroupConfig().web3_chain_id;
  for (const node::GroupFolder& group : kept_groups(*site.node)) {
    const GroupConfig founded = TRY(Genesis::load(group.genesis_file)).config;
    if (founded.suite == Suite::sm || founded.web3_chain_id != shared_id) continue;
    const std::string current = TRY(ask_current_setting(site, group.id, "web3_chain_id"));
    if (current.empty() || current == std::to_string(shared_id))
      out.push_back(fmt::format("{}: test chains also have the Ethereum chain ID {}, so their transactions run here",
                                group.id, shared_id));
  }
  return {};
}

Result<void> check_monitoring(const Installation& site, Shortfalls& out) {
  for (const auto& [process, rpc] : site.processes)
    if (!rpc.console_port) out.push_back(process.name + " has no port for metrics and health checks");
  return {};
}

// Only the primary of a pair takes backups, so the newest backup of either member counts.
Result<void> check_backups(const Installation& site, Shortfalls& out) {
  bool has_recent = false, has_keys = false;
  for (const ServingProcess& member : site.processes) {
    if (!is_node(member.process.role)) continue;
    const std::string& folder = member.process.folder;
    const std::string text = TRY(read_text_file(folder + "/config.ini"));
    const node::BackupSettings settings = TRY(node::parse_backup_settings(text, folder));
    if (settings.directory.empty()) {
      out.emplace_back("no backups are scheduled");
      return {};
    }
    const node::BackupSeries series = TRY(node::list_backup_series(folder, settings.directory));
    for (const node::SeriesEntry& backup : series) {
      if (backup.state != node::SeriesEntry::State::verified ||
          site.now_ms - backup.started_ms > 2 * settings.every_s * 1000)
        continue;
      has_recent = true;
      const auto left_out = TRY(read_left_out(backup.path));
      has_keys |= left_out && std::ranges::count(*left_out, LeftOutFile::Reason::secret, &LeftOutFile::reason) == 0 &&
                  node::has_current_recovery_key(folder, backup.path);
    }
  }
  if (!has_recent) out.emplace_back("there is no verified backup from the last two periods of the schedule");
  else if (!has_keys)
    out.push_back(fmt::format("no recent backup has the node's keys, encrypted for {}, so none can restore a lost host",
                              kRecoveryCertificateFile));
  return {};
}

struct ProductionCheck {
  const char* name;
  Result<void> (*run)(const Installation& site, Shortfalls& out);
  const char* fix;
  bool needs_node = true;
};

constexpr ProductionCheck kProductionChecks[] = {
    {"development", check_development, "create a new chain without test accounts, and store it on disk"},
    {"sealers", check_sealers, "run at least four sealers of equal weight, or three under Raft"},
    {"organisations", check_organisations, "let each organisation run its own CA"},
    {"committee", check_governors, "govern the group by a committee in which each organisation has its own key"},
    {"keys", check_stored_keys, "move the CA, governor and recovery keys to a machine that runs no node"},
    {"certificates", check_lifetimes, "renew it; see `hanse certificate --help`"},
    {"encryption", check_encrypted, "run `hanse encryption on`, or `hanse encryption status` for details"},
    {"access", check_access, "run `hanse client init`, set `mode = enforce` and remove `anonymous`"},
    {"tls", check_client_tls, "run `hanse certificate web3`; set neither [rpc] plain nor web3_plain to all", false},
    {"console", check_console_role, "remove [console] anonymous, and create users with `hanse console DIR save-user`"},
    {"audit", check_audit, "run `hanse client init`, and leave [audit] when_failing at reject"},
    {"monitoring", check_monitoring, "set [rpc] console_port", false},
    {"backups", check_backups,
     "set [backup] directory, install a recovery certificate, and let the node finish a backup"},
    {"features", check_features, "run `hanse proposal protect DIR`"},
    {"chain-id", check_chain_id, "run `hanse proposal new DIR setting web3_chain_id NUMBER`, and update the clients"},
};

Result<Installation> load_installation(const std::string& folder, TimeMs now_ms) {
  Installation site{.node = fail(Code::not_found, "this is the directory of a service"), .now_ms = now_ms};
  if (is_node(role_of_folder(folder))) site.node = TRY(load_node(folder));
  const Processes processes = TRY(processes_in(folder));
  for (const LocalProcess& process : processes) {
    const ProcessConfig config = TRY(load_process_config(process));
    site.processes.push_back({process, config.rpc});
  }
  return site;
}

void add_shortfall(const char* subject, std::string text, std::string fix, Findings& out) {
  Finding finding{false, subject, std::move(text), std::move(fix), kChecklistPage};
  if (std::ranges::count(out, finding) == 0) out.push_back(std::move(finding));
}

// Returns true if the check has passed.
bool run_production_check(const ProductionCheck& check, const Installation& site, Examined& out) {
  Shortfalls shortfalls;
  const Result<void> checked = check.run(site, shortfalls);
  for (const std::string& text : shortfalls) add_shortfall(check.name, text, check.fix, out.findings);
  if (!checked)
    out.unchecked.push_back(
        fmt::format("cannot check {0}: {1}; remove the cause, or check it by hand and pass `--skip {0}`", check.name,
                    checked.error().text));
  return checked && shortfalls.empty();
}

}  // namespace

std::vector<std::string> production_check_names() {
  std::vector<std::string> names;
  for (const ProductionCheck& check : kProductionChecks) names.emplace_back(check.name);
  return names;
}

std::string find_sealer_shortfall(const GroupMembers& members) {
  if (may_fail(members.sealers, members.voting) > 0) return "";
  return fmt::format("the failure of one sealer can stall the group (sealers: {})", members.sealers.size());
}

std::string find_committee_shortfall(const Committee& committee, Suite suite) {
  if (committee.governors.empty()) return std::string(kOpenGroup);
  const auto is_public = [&](const Signer& signer) { return is_test_account(suite, signer.account); };
  for (const Governor& governor : committee.governors) {
    if (is_test_account(suite, governor.account) || std::ranges::any_of(governor.signers, is_public))
      return "a test account, whose key is public, votes in the committee";
    if (2 * std::uint64_t{governor.weight} > weight_of(committee))
      return "one governor has more than half of the committee's weight";
  }
  return "";
}

void look_at_production(const std::string& folder, const std::vector<std::string>& skipped, TimeMs now_ms,
                        Examined& out) {
  const auto site = load_installation(folder, now_ms);
  if (!site) {
    add_shortfall("config", "cannot run the production checks: " + site.error().text, "correct the file", out.findings);
    return;
  }
  std::vector<std::string> passed;
  for (const ProductionCheck& check : kProductionChecks) {
    if (std::ranges::count(skipped, check.name) > 0 || (check.needs_node && !site->node)) continue;
    if (run_production_check(check, *site, out)) passed.emplace_back(check.name);
  }
  if (!passed.empty()) out.notes.push_back(fmt::format("passed: {}", fmt::join(passed, ", ")));
  if (!skipped.empty()) out.notes.push_back(fmt::format("skipped: {}", fmt::join(skipped, ", ")));
  if (!site->node) out.notes.emplace_back("the other production checks need the directory of the service's node");
  out.notes.push_back(fmt::format("{} lists what you must check by hand", kChecklistPage));
}

Result<std::vector<Examined>> examine_for_production(const std::string& folder,
                                                     const std::vector<std::string>& skipped) {
  const auto folders = TRY(node_folders(folder));
  auto nodes = TRY(examine_folder(folder, skipped));
  if (nodes.size() != folders.size()) return fail(Code::io, "the nodes in {} changed during the check", folder);
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    for (Finding& finding : nodes[i].findings) finding.is_advisory = false;
    look_at_production(folders[i], skipped, wall_clock_ms(), nodes[i]);
  }
  return nodes;
}

}  // namespace hanse::admin
