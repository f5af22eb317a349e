// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/rebuild.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "admin/storage/backup_files.hpp"
#include "admin/storage/backup_summary.hpp"
#include "admin/storage/sealed_keys.hpp"
#include "apps/deploy/agent/rebuild_messages.hpp"
#include "apps/deploy/plan/releases.hpp"
#include "apps/deploy/plan/steps/backup_steps.hpp"
#include "apps/deploy/plan/steps/genesis_steps.hpp"
#include "apps/deploy/run/observed.hpp"
#include "apps/deploy/run/release_trust.hpp"
#include "apps/deploy/run/saved_backups.hpp"
#include "apps/deploy/run/step_runner.hpp"
#include "base/encoding/base64.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy {
namespace {

using NodeIds = std::map<std::string, std::string>;  // by group

constexpr std::size_t kUploadBytes = 8U << 20;
// Nodes that have just started get this long to connect before a group counts as stalled.
constexpr std::chrono::seconds kConnectsWithin{15};
constexpr std::chrono::seconds kPeersNoticeWithin{30};

bool has_key(const ProcessState& state, const std::string& group, const std::string& id) {
  return state.groups.contains(group) && state.groups.at(group).node_id == id;
}

// Returns the IDs that the node had in the groups of the file.
NodeIds former_keys(const Context& context, const Process& node) {
  NodeIds ids;
  if (!context.local.own_requests.contains(node.name)) return ids;
  for (const admin::GroupPlan& group : context.deployment.chain.groups) ids[group.id] = context.node_id(node, group.id);
  for (const AddedGroup& group : context.deployment.added_groups)
    if (context.local.shared_files.contains(saved_genesis_file(group.id)))
      ids[group.id] = context.node_id(node, group.id);
  return ids;
}

bool is_lost(const Context& context, const Process& node) {
  const ProcessState& state = context.state_of(node);
  if (!context.is_known(node.host) || !context.local.own_requests.contains(node.name)) return false;
  return state.files.contains(kRebuildFile) ||
         std::ranges::any_of(context.deployment.chain.groups,
                             [&](const auto& one) { return !has_key(state, one.id, context.node_id(node, one.id)); });
}

// Returns the standby unless it is known to be lost too.
const Process* surviving_standby(const Context& context, const Process& node) {
  const Process* standby = context.deployment.find_partner(node);
  if (standby == nullptr || !context.is_known(standby->host)) return standby;
  const std::string& group = context.deployment.chain.groups.front().id;
  const ProcessState& state = context.state_of(*standby);
  return state.is_installed() && has_key(state, group, context.node_id(node, group)) ? standby : nullptr;
}

// A group of which no sealer is left can only resume from backups, which loses its later blocks.
Result<std::set<std::string>> groups_to_roll_back(const Context& context, const NodeIds& ids, Risks accepted) {
  std::set<std::string> all, own;
  for (const Process* node : context.active_nodes())
    if (node->role == Role::sealer && (!is_lost(context, *node) || surviving_standby(context, *node) != nullptr))
      return all;
  for (const auto& [group, id] : ids) {
    all.insert(group);
    if (!is_shared_group(context.deployment, group)) own.insert(group);
  }
  if (accepted.has(Risk::rollback)) return own.empty() ? all : own;
  if (own.empty()) return own;
  return fail(Risk::rollback,
              "every sealer of {} is lost, so the blocks after the newest backup are lost too. If no disk can be "
              "recovered, add --accept rollback",
              fmt::join(own, ", "));
}

// The planner keeps the groups that a node's config.ini lists. Encrypted Fabric keys cannot be read without that file.
Files files_of_added_groups(const Context& context, const Process& node, const NodeIds& ids) {
  std::vector<node::ConfigEdit> edits;
  Settings settings = settings_among(node.files);
  Files files;
  std::string web3_groups = settings["rpc.web3_groups"];
  for (const auto& [group, id] : ids) {
    if (settings.contains("groups." + group)) continue;
    edits.push_back({"groups", group, "groups/" + group});
    const AddedGroup* added = context.deployment.find_added_group(group);
    if (added == nullptr) continue;
    files[genesis_file(group)] = context.local.shared_files.at(saved_genesis_file(group));
    if (added->suite == Suite::standard) web3_groups += (web3_groups.empty() ? "" : ", ") + group;
  }
  if (!web3_groups.empty()) edits.push_back({"rpc", "web3_groups", web3_groups});
  if (settings["storage.engine"] == "tikv") edits.push_back({"storage", "engine", "tikv"});
  if (!settings["tikv.keyspace"].empty()) edits.push_back({"tikv", "keyspace", settings["tikv.keyspace"]});
  files[kConfigFile] = node::edit_config(kConfigHeader, "", edits).value_or("");
  return files;
}

Result<void> upload_backup(Connection& agent, const std::string& process, const std::filesystem::path& backup) {
  std::string chunk(kUploadBytes, '\0');
  for (const std::string& name : TRY(admin::list_files_below(backup))) {
    std::ifstream file(backup / name, std::ios::binary);
    for (std::uint64_t offset = 0; !file.eof(); offset += kUploadBytes) {
      if (!file.read(chunk.data(), kUploadBytes) && !file.eof())
        return fail(Code::io, "cannot read {}", (backup / name).string());
      const std::string_view piece(chunk.data(), static_cast<std::size_t>(file.gcount()));
      TRY(agent.call(UploadRequest{process, backup.filename() / name, offset, to_base64(piece)}));
    }
  }
  return {};
}

Result<RebuildRequest> plan_rebuild(const Context& context, const Process& node, Risks accepted) {
  RebuildRequest request{.process = node.name,
                         .node_ids = former_keys(context, node),
                         .backup_directory = settings_among(node.files)["backup.directory"],
                         .encryption = node.encryption};
  const Process* standby = surviving_standby(context, node);
  if (standby != nullptr && !context.is_known(standby->host))
    return fail(Code::unreachable, "{} may have the newest ledger and votes of {}, but {} is unreachable",
                standby->name, node.name, standby->host);
  request.copies_standby = standby != nullptr;
  if (const auto backup = context.local.backups.find(node.name); backup != context.local.backups.end())
    for (const auto& [ledger, id] : backup->second.ledgers)
      if (!id.empty() && !request.copies_standby) request.node_ids.try_emplace(ledger, id);
  request.rolled_back_groups = TRY(groups_to_roll_back(context, request.node_ids, accepted));
  request.files = files_of_added_groups(context, node, request.node_ids);
  return request;
}

Result<std::string> send_node(const Observed& observed, const Process& node, RebuildRequest request) {
  const Context& context = observed.context;
  const Deployment& deployment = context.deployment;
  Connection* agent = TRY(observed.fleet.agent(node.host));
  if (const auto backup = context.local.backups.find(node.name);
      backup != context.local.backups.end() && !request.copies_standby) {
    TRY(upload_backup(*agent, node.name, backup->second.path));
    const auto secrets =
        TRY(admin::open_backup_secrets(backup->second.path, deployment.directory + "/" + kRecoveryKeyFile));
    if (!secrets.files.empty() || !secrets.password.empty())
      request.secrets = TRY(admin::seal_secrets(secrets, TRY(agent->call(RecipientRequest{node.name})).text));
  }
  const Done prepared = TRY(agent->call(request, std::chrono::seconds(kEncryptionSecondsMax)));
  const auto seal = [&](const std::string& group, const std::string& recipient) -> Result<std::string> {
    if (request.copies_standby) return seal_key_of(observed.fleet, *deployment.find_partner(node), group, recipient);
    // An added group has the key of its key group, even if the host was lost before that was saved again.
    const AddedGroup* added = deployment.find_added_group(group);
    const auto key = open_sealed_key(deployment, node.name, added != nullptr ? added->key_group : group);
    if (key) return seal_envelope(*key, recipient);
    return fail(Code::not_found,
                "this directory has no usable copy of its key for {}: {}. See "
                "docs/operate/runbooks/deployment.md#a-host-is-lost",
                group, key.error().text);
  };
  TRY(deliver_keys(deployment, *agent, node, former_keys(context, node), seal));
  return prepared.note;
}

bool is_connected_elsewhere(const Context& context, const Process& node) {
  return surviving_standby(context, node) == nullptr &&
         std::ranges::any_of(former_keys(context, node), [&](const auto& key) {
           const auto view = context.view_of(key.first);
           return view && view->state->answering.contains(key.second);
         });
}

// A reinstalled host needs an agent before it can report that it is empty.
Result<void> prepare_hosts(Observed& observed, const ReportProgress& report) {
  const Context& context = observed.context;
  Plan plan;
  plan_uploads(context, plan);
  for (const Step& step : plan.steps) {
    TRY(check_release_trusted(context.deployment, step.path, context.local.archives.at(step.path)));
    StepRunner runner(context.deployment, observed.fleet, {});
    TRY(run_reported(step, report, [&] { return runner.run(step, context.local); }));
  }
  return observed.refresh();
}

Result<void> send_lost_nodes(const Deployment& deployment, const std::vector<std::string>& hosts, Risks accepted,
                             const ReportProgress& report) {
  Observed observed(deployment, Fleet::Access::write);
  const Context& context = observed.context;
  TRY(observed.refresh());
  for (const std::string& host : hosts) {
    if (deployment.find_host(host) == nullptr)
      return fail(Code::not_found, "{} has no [host {}]", deployment.file, host);
    if (!context.is_known(host)) return fail(Code::unreachable, "{}: {}", host, context.hosts.at(host).error);
  }
  TRY(prepare_hosts(observed, report));
  std::vector<std::pair<const Process*, RebuildRequest>> lost;
  for (const Process* node : context.active_nodes()) {
    if (!is_lost(context, *node)) continue;
    if (std::ranges::count(hosts, node->host) == 0)
      return fail(Code::refused, "{0} has lost {1} too; mount its volume, or add --host {0}", node->host, node->name);
    lost.emplace_back(node, TRY(plan_rebuild(context, *node, accepted)));
  }
  for (const auto& [node, request] : lost) {
    if (context.state_of(*node).is_installed())
      TRY(TRY(observed.fleet.agent(node->host))->call(UninstallRequest{node->name}));
    if (!TRY(observed.wait_until(kPeersNoticeWithin, [&] { return !is_connected_elsewhere(context, *node); })))
      return fail(Code::refused, "{} still runs on another machine, and would vote twice; shut that machine down first",
                  node->name);
    const Step step{Action::create_keys, node->host, node->name, "restore the keys"};
    TRY(run_reported(step, report, [&] { return send_node(observed, *node, request); }));
  }
  return {};
}

}  // namespace

Result<ApplyResult> back_up_deployment(const Deployment& deployment, const ReportProgress& report) {
  Observed observed(deployment, Fleet::Access::read);
  const Context& context = observed.context;
  TRY(observed.refresh());
  ApplyResult result;
  for (const Process* node : context.active_nodes()) {
    const Step step = ledger_backup_step(context, *node);
    const auto saved = run_reported(step, report, [&]() -> Result<std::string> {
      TRY(observed.fleet.agent(step.host));
      return save_backup(deployment, observed.fleet, step, context.local);
    });

    if (!saved) result.outcome = Outcome::failed;
  }
  return result;
}

Result<ApplyResult> rebuild_hosts(const Deployment& deployment, const std::vector<std::string>& hosts, Risks accepted,
                                  const ReportProgress& report) {
  TRY(send_lost_nodes(deployment, hosts, accepted, report));
  auto started = TRY(start_processes(deployment, report));
  if (started.outcome == Outcome::failed) return started;
  TRY(wait_for_nodes(deployment, kConnectsWithin));
  return recover_quorum(deployment, accepted, report);
}

}  // namespace hanse::deploy
