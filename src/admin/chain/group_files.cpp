// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/group_files.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <ranges>

#include "access/gateway/admission.hpp"
#include "admin/chain/encryption.hpp"
#include "admin/chain/organisation.hpp"
#include "admin/layout/local_access.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/certificate_files.hpp"
#include "admin/pki/reload.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/process_control.hpp"
#include "admin/process/site_journal.hpp"
#include "base/config_file.hpp"
#include "keys/device/device_key.hpp"
#include "keys/key_file.hpp"
#include "net/client/credential_settings.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/memory_budget.hpp"
#include "node/config/paths.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"
#include "protocol/chain_name.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using node::GroupFolder;
using node::GroupStatus;
using ConfigEdits = std::vector<node::ConfigEdit>;

constexpr std::chrono::seconds kNodeFollowsWithin{120}, kServiceFollowsWithin{10};

// Loads `own_file`, or else the first key of the suite in `others`. If there is none, generates a key in `own_file`.
Result<KeyPair> key_of_suite(Suite suite, const fs::path& own_file, const std::vector<std::string>& others) {
  if (node::path_exists(own_file)) return load_key_file(own_file);
  for (const std::string& file : others)
    if (auto key = load_key_file(file); key && key->suite == suite) return key;
  std::error_code ignored;
  fs::create_directories(own_file.parent_path(), ignored);
  KeyPair key = KeyPair::generate(suite);
  TRY(save_node_key_file(own_file, to_pem(key)));
  return key;
}

Result<node::FileWrites> edited_config(const std::string& folder, const ConfigEdits& edits) {
  if (edits.empty()) return node::FileWrites();
  std::error_code ignored;
  const std::string file = fs::weakly_canonical(folder + "/config.ini", ignored);
  const auto saved = TRY(read_small_file(file));
  const auto text = TRY(node::edit_config(saved, file, edits));
  return node::FileWrites{
      {file, text, static_cast<unsigned>(fs::status(file, ignored).permissions() & fs::perms::all)}};
}

Result<void> edit_config_of(const std::string& folder, const ConfigEdits& edits) {
  const auto files = TRY(edited_config(folder, edits));
  if (files.empty()) return {};
  return write_small_file(files.front().path, files.front().text, files.front().mode);
}

// The last line is written again so that the new one follows it: the web3 port belongs to the first standard group.
Result<ConfigEdits> listing(const std::string& folder, const std::string& id, const std::string& value) {
  auto file = TRY(ConfigFile::load(folder + "/config.ini"));
  const std::vector<std::string> listed = file.keys("groups");
  ConfigEdits edits;
  if (std::ranges::count(listed, id) != 0) return edits;
  if (!listed.empty()) edits.push_back({"groups", listed.back(), file.find("groups", listed.back())});
  edits.push_back({"groups", id, value});
  return edits;
}

ConfigEdits web3_listing(const rpc::RpcConfig& rpc, const std::string& id) {
  std::vector<std::string> ids = rpc.web3_groups;
  if (std::ranges::count(ids, id) != 0) return {};
  ids.push_back(id);
  return {{"rpc", "web3_groups", fmt::format("{}", fmt::join(ids, ", "))}};
}

// Running groups keep their memory shares, so adding or removing a group changes the budget by its minimum share.
node::ConfigEdit budget_for(const node::NodeConfig& config, std::size_t group_count) {
  const std::size_t needed = node::memory_budget_mb_min(kept_group_count(config));
  const std::size_t spare = config.memory_budget_mb.value_or(needed) - needed;
  return {"limits", "memory_budget_mb",
          std::to_string(spare + node::memory_budget_mb_min(std::max<std::size_t>(1, group_count)))};
}

Result<void> check_accepts_members(const LocalNode& node, const GroupConfig& group) {
  const auto lists = TRY(gateway::AccessLists::parse(node.config.gateway.allow, node.config.gateway.deny));
  const auto keys = TRY(founding_keys(node, group.suite));
  std::vector<NodeId> members = group.observers;
  for (const Sealer& sealer : sealers_and_candidates(group)) members.push_back(sealer.node);
  std::erase(members, keys.node.public_key);
  for (const NodeId& member : members)
    if (const auto listed = lists.check(member); !listed && listed.error().reason == gateway::Refusal::not_allowed)
      return fail(Code::refused,
                  "{}: {}, and would be disconnected in all groups; add it to [p2p] allow and send SIGHUP", node.name,
                  listed.error().text);
  return {};
}

Result<void> write_group_folder(const LocalNode& node, const std::string& folder, const Genesis& genesis) {
  const auto keys = TRY(founding_keys(node, genesis.config.suite));
  return node::write_folder(folder, true, [&](node::FolderWriter& writer) -> Result<void> {
    writer.file("genesis", genesis.to_text(), kPublicMode);
    writer.file("node.key", to_pem(keys.node), kSecretMode);
    if (!keys.governor_link.empty()) writer.link("governor.pem", keys.governor_link);
    else if (!genesis.committee.governors.empty()) writer.file("governor.pem", to_pem(keys.governor), kSecretMode);
    return {};
  });
}

Result<void> list_at_services(const LocalNode& node, const GroupConfig& group, bool with_web3) {
  for (const site::ServiceConfig& service : services_of(node.config, Role::rpc)) {
    auto edits = TRY(listing(service.folder, group.group_id, group.suite == Suite::sm ? "sm" : "standard"));
    if (with_web3) std::ranges::copy(web3_listing(service.rpc, group.group_id), std::back_inserter(edits));
    TRY(edit_config_of(service.folder, edits));
  }
  return {};
}

Result<void> await_node(LocalNode& node, const std::string& id, const std::string& token) {
  node::GroupsReport report;
  const bool is_over = poll_until(kNodeFollowsWithin, [&] {
    report = node::read_groups_report(node.folder).value_or(report);
    return report.token == token || !node::running_process(node.folder);
  });
  if (report.token != token)
    return fail(Code::timeout, "{} {}; its files were updated and the change takes effect at its next start", node.name,
                is_over ? "has exited" : "is not responding");
  if (!report.error.empty()) return fail(Code::bad_config, "{}: {}", node.name, report.error);
  if (report.groups[id].empty()) return {};
  TRY(set_group_status(node, *find_group(node.config, id), GroupStatus::stopped));
  return fail(Code::bad_config, "group {} remains stopped on {}: {}", id, node.name, report.groups[id]);
}

void await_services(const LocalNode& node, const std::string& id, const Notify& notify) {
  for (const site::ServiceConfig& service : services_of(node.config, Role::rpc)) {
    const auto pid = node::running_process(service.folder);
    if (!pid || std::ranges::count(std::views::keys(service.groups), id) == 0) continue;
    if (::kill(*pid, SIGHUP) != 0) {
      notify(fmt::format("cannot signal {}; send it SIGHUP so that it serves group {}", service.folder, id));
      continue;
    }
    if (node.pid == 0 || !service.rpc.native_port) continue;
    const net::ServerUrl url =
        local_native_url(service.folder, service.rpc, node::served_rpc(node.config), net::credentials_in_environment());
    if (!poll_until(kServiceFollowsWithin, [&] { return answers(url, id); }))
      notify(fmt::format("{} does not serve group {} yet; check its log", service.folder, id));
  }
}

Result<void> follow_folders(std::vector<LocalNode>& nodes, const std::string& id, const Notify& notify) {
  std::vector<Result<std::string>> tokens;
  tokens.reserve(nodes.size());
  for (const LocalNode& one : nodes) tokens.push_back(node::request_groups(one.folder));
  Result<void> all;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    Result<void> followed;
    if (nodes[i].pid != 0 && !nodes[i].config.failover.port)
      followed = tokens[i] ? await_node(nodes[i], id, *tokens[i]) : pass(tokens[i]);
    if (followed && runs_group(nodes[i].config, id)) await_services(nodes[i], id, notify);
    if (all) all = std::move(followed);
  }
  return all;
}

}  // namespace

Result<FoundingKeys> founding_keys(const LocalNode& node, Suite suite) {
  std::vector<std::string> node_files, governor_files;
  for (const GroupFolder& group : node.config.groups) {
    node_files.push_back(group.key_file);
    governor_files.push_back(governance_key_file(group));
  }
  const fs::path own = fs::path(node.folder) / "conf", above = fs::path(node.folder) / "..";
  const bool has_organisation =
      node::path_exists(above / governor_file(Suite::standard)) || node::path_exists(above / governor_file(Suite::sm));
  if (has_organisation) governor_files.clear();
  const auto key = TRY(key_of_suite(suite, own / (suite == Suite::sm ? "node-sm.key" : "node.key"), node_files));
  const auto governor =
      TRY(key_of_suite(suite, (has_organisation ? above : own) / governor_file(suite), governor_files));
  for (const auto& device : {key.device, governor.device})  // copying a rejected key file would bypass the check
    if (const auto refusal = device ? device->status().trouble : std::nullopt) return std::unexpected(*refusal);
  return FoundingKeys{key, governor, has_organisation ? "../../../" + governor_file(suite) : ""};
}

Result<std::optional<GroupFolder>> group_folder(const LocalNode& node, const std::string& id) {
  if (const GroupFolder* listed = find_group(node.config, id)) return *listed;
  GroupFolder group = node::group_in(id, node.folder + "/groups/" + id);
  const auto genesis = Genesis::load(group.genesis_file);
  if (!genesis || genesis->config.group_id != id) return std::nullopt;
  group.status = TRY(read_status(group));
  return group;
}

Result<void> check_joinable(const LocalNode& node, const Genesis& genesis) {
  const std::string& id = genesis.config.group_id;
  if (chain_name_of(genesis.config.chain_id) != node.config.chain_id)
    return fail(Code::refused, "group {} belongs to chain {}, but {} belongs to chain {}", id, genesis.config.chain_id,
                node.name, node.config.chain_id);
  const auto group = TRY(group_folder(node, id));
  if (!group && node.config.groups.size() >= gateway::kClaimCountMax)
    return fail(Code::refused, "{} already has the maximum of {} groups", node.name, node.config.groups.size());
  for (const GroupFolder& listed : node.config.groups) TRY(check_has_folder(listed));
  if (!group) return check_accepts_members(node, genesis.config);
  const auto present = TRY(Genesis::load(group->genesis_file));
  const std::string difference = genesis_difference(present.to_text(), genesis.to_text());
  if (group->status != GroupStatus::removed && difference.empty()) return {};
  if (group->status != GroupStatus::removed)
    return fail(Code::refused, "{} already has a group {} with a different genesis ({})", node.name, id, difference);
  if (difference.empty())
    return fail(Code::refused, "{} still has the removed group {} in {}; restore it with `hanse group recover`",
                node.name, id, folder_of(*group));
  return fail(Code::refused,
              "{} still has a removed group {} with a different genesis ({}). Restore it with `hanse group recover`, "
              "or, to discard its data permanently, remove it from [groups] in config.ini and delete {}",
              node.name, id, difference, folder_of(*group));
}

Result<void> write_joined(LocalNode& node, const Genesis& genesis, bool with_web3) {
  const std::string& id = genesis.config.group_id;
  const auto found = TRY(group_folder(node, id));
  const GroupFolder group = found.value_or(node::group_in(id, node.folder + "/groups/" + id));
  if (!found) TRY(write_group_folder(node, folder_of(group), genesis));
  if (with_web3) TRY(edit_config_of(node.folder, web3_listing(node.config.rpc, id)));
  TRY(set_group_status(node, group, GroupStatus::running));
  return list_at_services(node, genesis.config, with_web3);
}

Result<void> set_group_status(LocalNode& node, const GroupFolder& group, GroupStatus status) {
  const bool was_kept = find_group(node.config, group.id) != nullptr && group.status != GroupStatus::removed;
  const bool is_kept = status != GroupStatus::removed;
  const bool has_share = was_kept && check_has_folder(group);  // a deleted group no longer has a share
  const std::size_t count = kept_group_count(node.config);
  auto edits = TRY(is_kept ? listing(node.folder, group.id, "groups/" + group.id) : ConfigEdits());
  const bool has_budget = node.config.memory_budget_mb.has_value();  // The default follows the number of groups.
  if (has_budget && is_kept && !was_kept) edits.push_back(budget_for(node.config, count + 1));
  if (has_budget && has_share && !is_kept) edits.push_back(budget_for(node.config, count - 1));
  auto files = TRY(edited_config(node.folder, edits));
  // The budget covers the group at every moment, and changes only once if the command is repeated.
  if (status != group.status)
    files.insert(is_kept ? files.end() : files.begin(),
                 node::FileWrite{status_file(group), fmt::format("{}\n", name_of(status)), kPublicMode});
  const std::string site = site_of(node.folder);
  const auto journal = TRY(read_site_journal(site));
  TRY(write_site_journal(site, journal, files));
  node = TRY(load_node(node.folder));
  return {};
}

Result<void> check_follows_folder(const LocalNode& node) {
  struct stat folder{};
  if (::stat(node.folder.c_str(), &folder) == 0 && folder.st_uid != ::geteuid())
    return fail(
        Code::refused,
        "{} belongs to another user, who would be unable to read the new files; run the command with sudo -u '#{}'",
        node.folder, folder.st_uid);
  if (node.config.failover.port) return {};  // check_pairs_stopped() covers it
  poll_until(kServiceFollowsWithin,
             [&] { return !node::running_process(node.folder) || node::is_serving(node.folder); });
  if (!node::running_process(node.folder) || node::read_groups_report(node.folder)) return {};
  return fail(Code::unreachable, "{} is still starting; repeat the command when it is ready", node.name);
}

Result<void> check_pairs_stopped(const std::vector<LocalNode>& nodes) {
  for (const LocalNode& node : nodes)
    if (node.config.failover.port && is_node_running(node))
      return fail(Code::in_use, "{} has a standby, so its groups can only be changed while both processes are stopped",
                  node.name);
  return {};
}

Result<void> apply_group_change(std::vector<LocalNode>& nodes, const std::string& id, const std::string& command,
                                const std::function<Result<void>(std::size_t index)>& write_files,
                                const Notify& notify) {
  for (const LocalNode& node : nodes) TRY(write_site_journal(site_of(node.folder), {.command = command}));
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (!check_pairs_stopped({nodes[i]})) continue;
    TRY(write_files(i));
    CertificateReport report;
    sync_standby(nodes[i].folder, report);
    for (const std::string& step : report.next) notify(fmt::format("next: {}", step));
  }
  auto followed = follow_folders(nodes, id, notify);
  for (const LocalNode& node : nodes) TRY(remove_site_journal(site_of(node.folder)));
  return followed;
}

}  // namespace hanse::admin
