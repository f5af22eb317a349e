// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/disk_recovery.hpp"

#include <fmt/ranges.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "admin/layout/chain_files.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/storage/history_checks.hpp"
#include "admin/storage/ledger_copies.hpp"
#include "codec/tars.hpp"
#include "node/config/group_status.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/pending_operation.hpp"
#include "node/stores/store_identity.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

struct StoppedNode {
  node::NodeConfig config;  // of the member of a pair that led last
  bool is_stale = false;    // these two as in CurrentMember
  std::string warning;
  std::vector<node::NodeLock> locks;
};

Result<StoppedNode> lock_stopped_node(const std::string& folder, const Notify& notify) {
  auto current = TRY(current_member(folder));
  auto locks = TRY(lock_pair(folder));
  if (!current.is_stale && !current.warning.empty()) notify(fmt::format("warning: {}", current.warning));
  return StoppedNode{std::move(current.node.config), current.is_stale, std::move(current.warning), std::move(locks)};
}

// A stale member must not speak for its node, and a node has not lost a log that its other member still has.
Result<void> check_speaks_for_pair(const StoppedNode& stopped, const node::GroupFolder& group) {
  if (!stopped.config.failover.port) return {};
  if (stopped.is_stale && stopped.config.storage == node::StorageEngine::tikv)  // Both members use the same keys.
    return fail(Code::refused,
                "this node has a standby. {} If both have lost their journals, first follow "
                "docs/operate/runbooks/sites.md#lost-journal",
                stopped.warning);
  const auto log = TRY(node::inspect_log(stopped.config, group));
  if (log.kind == node::LogState::Kind::intact) {
    if (!stopped.is_stale) return {};
    return fail(Code::refused, "this node has a standby. {}", stopped.warning);
  }
  for (const LocalProcess& member : pair_members(stopped.config.folder)) {
    const auto config = node::load_node_config(member.folder);
    const node::GroupFolder* same = config ? node::find_group(*config, group.id) : nullptr;
    if (same == nullptr) continue;
    if (const auto other = node::inspect_log(*config, *same); other && other->kind == node::LogState::Kind::intact)
      return fail(Code::refused,
                  "this node has a standby, and {} still has the ledger: see "
                  "docs/operate/runbooks/sites.md#no-primary. If that copy was not in sync, move it elsewhere",
                  same->data_folder);
  }
  return {};
}

Result<node::GroupFolder> group_of(const StoppedNode& stopped, const std::string& id) {
  const node::NodeConfig& config = stopped.config;
  std::string all;
  for (const node::GroupFolder& group : config.groups) {
    all += (all.empty() ? "" : ", ") + group.id;
    if (group.id != id && (!id.empty() || config.groups.size() > 1)) continue;
    TRY(check_speaks_for_pair(stopped, group));
    return group;
  }
  return fail(Code::group_not_found, "specify a group with --group; {} has {}", config.folder, all);
}

// etcd still names the lost database. With --accept double-vote the promotion keeps the record that the recovery has
// written.
std::string promotion_step(const node::NodeConfig& config) {
  if (!config.failover.port) return "";
  return fmt::format("\n{} has a standby. Before you start it: hanse site promote {} --accept double-vote", config.name,
                     config.folder);
}

Result<node::SignedStatement> read_statement(const std::string& name) {
  if (!std::ifstream(name)) return fail(Code::io, "cannot open {}", name);
  std::error_code ignored;
  if (const auto size = std::filesystem::file_size(name, ignored); ignored || size > node::kStatementBytesMax)
    return fail(Code::too_large, "{} must be a regular file of at most {} bytes", name, node::kStatementBytesMax);
  const std::string saved = TRY(read_whole_file(name, node::kStatementBytesMax));
  auto statement = node::parse_statement(as_bytes(saved));
  return statement ? std::move(statement) : fail(statement.error(), "{}: {}", name, statement.error().text);
}

// A repeated command may replace its own earlier statement, and no other file.
bool may_write_statement(const std::string& file, const node::NodeConfig& config, const node::GroupFolder& group) {
  if (std::error_code ignored; !std::filesystem::exists(file, ignored)) return true;
  const auto earlier = read_statement(file);
  const auto log = earlier ? node::inspect_log(config, group) : pass(earlier);
  return log && earlier->statement.node == log->node && earlier->statement.config.group_id == group.id;
}

std::string describe_recovery(const node::GroupRecovery& recovery) {
  std::string names, steps;
  for (const node::NodeConfig* config : recovery.lost) {
    names += (names.empty() ? "" : ", ") + config->name;
    steps += promotion_step(*config);
  }
  using Outcome = node::GroupRecovery::Outcome;
  if (recovery.outcome == Outcome::unused)
    return "no local node has a record of any vote, so nothing was changed. If the group had blocks, restore backups "
           "or run `hanse recover lost`";
  if (recovery.outcome == Outcome::intact) return "the consensus logs of all nodes are intact";
  if (recovery.outcome == Outcome::tolerated)
    return names + ": the other sealers form a quorum, so no recovery is needed; start the chain" + steps;
  return names + ": will download the blocks from the other nodes and resume voting; start the chain" + steps;
}

Result<node::GroupRecovery> recover_local_group(const std::vector<StoppedNode>& nodes, const std::string& id,
                                                Risks accepted) {
  std::vector<const node::NodeConfig*> members;
  for (const StoppedNode& stopped : nodes) {
    const node::GroupFolder* group = node::find_group(stopped.config, id);
    if (group == nullptr || (group->status == node::GroupStatus::removed && node::is_given_up(group->data_folder)))
      continue;
    TRY(check_speaks_for_pair(stopped, *group));
    members.push_back(&stopped.config);
  }
  if (!members.empty())
    TRY(check_databases_are_newest(find_ledger_copies(*members.front(), *node::find_group(*members.front(), id)),
                                   accepted));
  return node::recover_group(members, id, accepted);
}

Result<std::set<std::string>> groups_to_recover(const std::vector<StoppedNode>& nodes, const RecoveryRequest& options) {
  std::set<std::string> ids;
  for (const StoppedNode& stopped : nodes)
    for (const node::GroupFolder& group : stopped.config.groups)
      if (options.group.empty() ? group.status != node::GroupStatus::removed : group.id == options.group)
        ids.insert(group.id);
  if (ids.empty()) return fail(Code::group_not_found, "no node in {} has group {}", options.folder, options.group);
  return ids;
}

}  // namespace

Result<std::string> name_lost_log(const RecoveryRequest& options, const Notify& notify) {
  const auto node = TRY(lock_stopped_node(options.folder, notify));
  const auto group = TRY(group_of(node, options.group));
  const auto lost = TRY(node::find_lost_log(node.config, group));
  if (!lost)
    return fail(Code::bad_config,
                "the consensus log of {} is intact; run `hanse recover collect` on it to write a statement for the "
                "nodes that lost their logs",
                options.folder);
  return node::to_text(*lost);
}

Result<node::SignedStatement> collect_statement(const RecoveryRequest& options, const Notify& notify) {
  const auto node = TRY(lock_stopped_node(options.folder, notify));
  const auto group = TRY(group_of(node, options.group));
  if (!may_write_statement(options.to, node.config, group))
    return fail(Code::bad_config,
                "{} already exists, and is not this node's statement for group {}; choose another file", options.to,
                group.id);
  // The members on other machines may have anything that this node lacks, so only its own copies count.
  LedgerCopies copies = find_ledger_copies(node.config, group);
  std::erase_if(copies, [](const LedgerCopy& copy) { return !copy.is_own && copy.kind != LedgerCopy::Kind::database; });
  TRY(check_databases_are_newest(copies, options.request.accepted));
  auto made = TRY(node::make_statement(node.config, group, options.request));
  TRY(write_small_file(options.to, as_text(tars::encode(made)), kPublicMode));
  return made;
}

Result<AppliedStatements> apply_statements(const RecoveryRequest& options, const Notify& notify) {
  std::vector<node::SignedStatement> statements;
  statements.reserve(options.files.size());
  for (const std::string& file : options.files) statements.push_back(TRY(read_statement(file)));
  const auto node = TRY(lock_stopped_node(options.folder, notify));
  const auto group = TRY(group_of(node, options.group));
  const auto point = TRY(node::take_statements(node.config, group, statements));
  return AppliedStatements{std::move(statements), point, node.config.name, promotion_step(node.config)};
}

Result<void> resume_without_rejected_peers(const RecoveryRequest& options, const Notify& notify) {
  const auto node = TRY(lock_stopped_node(options.folder, notify));
  const auto group = TRY(group_of(node, options.group));
  TRY(check_own_database_is_newest(find_ledger_copies(node.config, group), options.request.accepted));
  if (!options.request.accepted.has(Risk::absent_members))
    return fail(Risk::absent_members,
                "group {} forks if a peer that this node rejects is a member with newer blocks. If the log shows that "
                "none of them is a member, add --accept absent-members",
                group.id);
  return node::remember_store(group.data_folder);
}

// A group that fails does not keep the others from being recovered.
Result<std::vector<std::string>> recover_chain(const RecoveryRequest& options, const Notify& notify) {
  const auto folders = TRY(chain_nodes(options.folder));
  std::vector<StoppedNode> nodes;
  for (const std::string& folder : folders) nodes.push_back(TRY(lock_stopped_node(folder, notify)));
  const auto ids = TRY(groups_to_recover(nodes, options));
  auto operation = TRY(node::PendingOperation::begin(folders.front(), "recover", "hanse recover chain"));
  std::vector<std::string> lines;
  std::optional<Code> failure;
  for (const std::string& id : ids) {
    const auto recovery = recover_local_group(nodes, id, options.request.accepted);
    if (!recovery) failure = recovery.error().code;
    lines.push_back(
        fmt::format("{}  {}", id, recovery ? describe_recovery(*recovery) : "NOT RECOVERED: " + recovery.error().text));
  }
  if (failure) return fail(*failure, "{}", fmt::join(lines, "\n"));
  TRY(operation.finish());
  return lines;
}

}  // namespace hanse::admin
