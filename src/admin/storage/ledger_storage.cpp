// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/ledger_storage.hpp"

#include <filesystem>

#include "admin/process/node_pair.hpp"
#include "admin/process/site_health.hpp"
#include "admin/process/stale_node.hpp"
#include "admin/storage/history_checks.hpp"
#include "admin/storage/ledger_copies.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/config/server_tls.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/pending_operation.hpp"
#include "node/stores/promotion.hpp"
#include "node/stores/recovery/ledger_copy.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"
#include "server/lock/new_files_owner.hpp"
#include "storage/kv/tikv/open_tikv.hpp"

namespace hanse::admin {
namespace {

constexpr std::chrono::seconds kNodeCopiesWithin{60};

Result<node::NodeConfig> load_stored_node(const std::string& folder) {
  auto node = TRY(load_single_node(folder));
  if (node.config.storage != node::StorageEngine::memory) return std::move(node.config);
  return fail(Code::not_supported, "{} keeps its blocks in memory and has no database", folder);
}

Result<std::string> tikv_owner_of(const node::GroupFolder& group) {
  const auto own = TRY(node::identity_of(group, group.genesis_file));
  return node::owner_of({group.data_folder, own.genesis, own.key.public_key});
}

// A standby's directory stands for itself. The node's directory stands for the member that has the newest data.
Result<LocalNode> member_to_verify(const std::string& folder, const Notify& notify) {
  const auto current = TRY(current_member(folder));
  LocalNode member = role_of_folder(folder) == Role::standby ? TRY(load_single_node(folder)) : current.node;
  if (!member.config.failover.port) return member;
  const bool is_current = member.name == current.node.name;
  if (is_current && !current.warning.empty()) notify(fmt::format("warning: {}", current.warning));
  if (member.config.storage == node::StorageEngine::tikv && (!is_current || TRY(query_is_standby(member))))
    return fail(Code::refused,
                "{} is the standby, and has only a journal, which `hanse doctor` checks; verify the ledger in TiKV "
                "with the primary's directory",
                member.folder);
  notify(fmt::format("verifying the databases in {}, and not those of the pair's other process", member.folder));
  return member;
}

Result<ledger::VerifiedLedger> verify_group(const node::NodeConfig& config, const node::GroupFolder& group,
                                            bool is_running, const OnProgress& on_progress) {
  const auto genesis = TRY(Genesis::load(group.genesis_file));
  const auto copy = [&](const node::GroupFolder& one) {
    return is_running ? node::request_copy(one.data_folder, kNodeCopiesWithin) : node::copy_closed_store(one);
  };
  ledger::VerifiedLedger verified;
  const auto verify = [&](std::unique_ptr<kv::KvStore> store) -> Result<void> {
    if (config.failover.port && config.storage != node::StorageEngine::tikv)
      TRY(node::check_has_ledger(group.data_folder, *store));
    const auto ledger = TRY(ledger::Ledger::open(std::move(store), genesis, config.history()));
    verified = TRY(ledger::verify_ledger(*ledger->view(), on_progress));
    return {};
  };
  const auto done = node::with_ledger_copy(config, group, copy, verify);
  if (done) return verified;
  if (done.error().code != Code::corrupt) return pass(done);
  return fail(done.error(), "group {} is damaged: {}; see docs/operate/runbooks/{}", group.id, done.error().text,
              config.storage == node::StorageEngine::tikv ? "sites.md#tikv-lost-data" : "recovery.md#damaged-database");
}

// Returns the prefix that the group's journal refers to, or an empty one on RocksDB. A database in TiKV may be the
// only copy of a ledger whose local database is missing, so that is an error.
Result<std::string> prefix_in_use(const node::NodeConfig& config, const node::GroupFolder& group) {
  if (node::is_given_up(group.data_folder))
    return fail(Code::refused, "cannot prune: {} is missing or damaged; recover it first", group.data_folder);
  if (config.storage != node::StorageEngine::tikv) return std::string();
  const auto journal = TRY(kv::open_rocksdb(group.data_folder));
  return kv::tikv_prefix(*journal);
}

// Returns "PREFIX BATCH": the journal's database in TiKV, and the last batch that this directory has written to it.
Result<std::string> journal_position(const node::GroupFolder& group) {
  const auto journal = TRY(kv::open_rocksdb(group.data_folder));
  const std::string prefix = TRY(kv::tikv_prefix(*journal));
  const std::uint64_t batch = TRY(kv::tikv_last_batch(*journal));
  return fmt::format("{} {}", prefix, batch);
}

// Has the journal's position at the time when the group's ledger was moved to RocksDB.
std::string former_position_file(const node::GroupFolder& group) {
  return node::folder_of(group) + "/former-tikv-prefix";
}

Result<void> record_former_positions(const node::NodeConfig& config) {
  for (const node::GroupFolder& group : config.groups) {
    if (node::is_given_up(group.data_folder)) continue;
    const std::string position = TRY(journal_position(group));
    TRY(write_small_file(former_position_file(group), position, kPublicMode));
  }
  return {};
}

// A copy of a node's directory has the same keys, so the cluster's current database may belong to the original. It
// may be deleted only if it has nothing that this directory did not write.
Result<void> check_has_all_writes(const node::NodeConfig& config, const node::GroupFolder& group,
                                  const kv::TikvCluster& cluster, const std::string& prefix) {
  const std::string file = former_position_file(group);
  const bool is_on_tikv = config.storage == node::StorageEngine::tikv;
  const std::string record = is_on_tikv ? TRY(journal_position(group)) : read_small_file(file).value_or("");
  const std::string_view position = trimmed(record);
  const std::uint64_t announced = TRY(kv::tikv_announced_batch(cluster, prefix));
  if (position == prefix)
    return fail(Code::refused,
                "cannot prune: an earlier version moved group {}, and did not record its last write to TiKV. If no "
                "node uses the ledger under {}, replace the content of {} with `{} {}`",
                group.id, prefix, file, prefix, announced);
  const auto batch =
      position.starts_with(prefix + " ") ? parse_int<std::uint64_t>(position.substr(prefix.size() + 1)) : std::nullopt;
  if (batch && *batch >= announced) return {};
  return fail(Code::refused,
              "cannot prune: the ledger of group {} under {} may be in use, because it has writes that did not come "
              "from this directory; check that you specified the node's current directory and not a copy",
              group.id, prefix);
}

// A copy of a node's directory, or a backup restored elsewhere, finds the original's databases in the cluster.
Result<void> check_are_closed(const kv::TikvCluster& cluster, const std::vector<kv::TikvDatabase>& databases) {
  const auto open = TRY(kv::find_open_tikv_database(cluster, databases));
  if (!open) return {};
  return fail(Code::refused,
              "nothing was changed: the ledger under {} is in use, because a running node has it open; check that you "
              "specified the node's current directory and not a copy",
              *open);
}

Result<std::vector<kv::TikvDatabase>> finished_databases(const kv::TikvCluster& cluster,
                                                         const node::GroupFolder& group) {
  auto databases = TRY(kv::tikv_databases(cluster, TRY(tikv_owner_of(group))));
  std::erase_if(databases, [](const kv::TikvDatabase& one) { return one.is_partial; });
  return databases;
}

// Returns the newest history if these databases in TiKV are added to the other copies that a node can continue from.
NewestHistory history_with(LedgerCopies copies, const kv::TikvCluster& cluster,
                           const std::vector<kv::TikvDatabase>& databases) {
  std::erase_if(copies, [&](const LedgerCopy& copy) {
    const bool can_continue = copy.kind == LedgerCopy::Kind::database || copy.kind == LedgerCopy::Kind::backup;
    return !can_continue || std::ranges::count(databases, copy.path, &kv::TikvDatabase::prefix) != 0;
  });
  for (const kv::TikvDatabase& database : databases)
    if (!database.is_partial) copies.push_back(read_tikv_copy(cluster, database.prefix));
  return find_newest_history(std::move(copies));
}

// A move to TiKV replaces the node's current database there, and a move from TiKV flushes to it.
Result<void> check_may_take_over(const node::NodeConfig& config, const kv::TikvCluster& cluster) {
  std::vector<kv::TikvDatabase> watched;
  for (const node::GroupFolder& group : config.groups) {
    if (node::is_given_up(group.data_folder)) continue;
    for (const kv::TikvDatabase& database : TRY(finished_databases(cluster, group))) {
      watched.push_back(database);
      if (config.storage == node::StorageEngine::tikv || !database.is_current) continue;
      LedgerCopies own = find_ledger_copies(config, group);
      std::erase_if(own, [&](const LedgerCopy& copy) { return copy.path != path_of_copy(group.data_folder); });
      if (history_with(std::move(own), cluster, {database}).needs(database.prefix))
        return fail(Code::refused,
                    "nothing was moved: {} has blocks of group {} that this directory lacks; check that you specified "
                    "the node's current directory, or delete that data with `hanse storage prune`",
                    describe(read_tikv_copy(cluster, database.prefix)), group.id);
    }
  }
  return check_are_closed(cluster, watched);
}

// What `hanse storage prune` would delete.
struct PrunePlan {
  std::vector<kv::TikvDatabase> databases;
  std::map<std::string, std::string> owners;  // By prefix.
  std::string listing;                        // A line for each database.
  bool loses_blocks = false;
};

// Adds the group's databases in TiKV. The current one is kept while the group still needs it.
Result<void> plan_pruning(const node::NodeConfig& config, const node::GroupFolder& group,
                          const kv::TikvCluster& cluster, PrunePlan& plan) {
  const auto owner = TRY(tikv_owner_of(group));
  auto databases = TRY(kv::tikv_databases(cluster, owner));
  if (databases.empty()) return {};
  const std::string in_use = TRY(prefix_in_use(config, group));
  if (config.storage == node::StorageEngine::tikv && group.status != node::GroupStatus::removed)
    std::erase_if(databases, [&](const kv::TikvDatabase& one) { return one.is_current || one.prefix == in_use; });
  const NewestHistory history = history_with(find_ledger_copies(config, group), cluster, databases);
  for (const kv::TikvDatabase& database : databases) {
    if (database.is_current) TRY(check_has_all_writes(config, group, cluster, database.prefix));
    const bool is_last_copy = history.needs(database.prefix);
    plan.databases.push_back(database);
    plan.owners[database.prefix] = owner;
    plan.loses_blocks |= is_last_copy;
    plan.listing +=
        fmt::format("  {}: {}{}\n", group.id,
                    database.is_partial ? "unfinished data under " + database.prefix
                                        : describe(read_tikv_copy(cluster, database.prefix)),
                    is_last_copy ? ", which has blocks that no other database or backup within reach has" : "");
  }
  return {};
}

Result<std::vector<std::string>> run_pruning(const kv::TikvCluster& cluster, const PrunePlan& plan,
                                             const PruneOptions& options) {
  std::string advice;
  Error refusal{.code = Code::refused};
  if (!plan.databases.empty() && !options.accepted.has(Risk::unseen_copy)) {
    refusal.risks.add(Risk::unseen_copy);
    advice +=
        "A stopped copy or clone of this node's directory cannot be detected. If none will ever need this data, add "
        "--accept unseen-copy. ";
  }
  if (plan.loses_blocks && !options.accepted.has(Risk::data_loss)) {
    refusal.risks.add(Risk::data_loss);
    advice += "To give up the blocks that exist only here, add --accept data-loss.";
  }
  if (!advice.empty()) return fail(refusal, "pruning would permanently delete:\n{}{}", plan.listing, trimmed(advice));
  TRY(check_are_closed(cluster, plan.databases));
  std::vector<std::string> deleted;
  for (const kv::TikvDatabase& database : plan.databases) {
    TRY(kv::delete_tikv_database(cluster, plan.owners.at(database.prefix), database.prefix));
    deleted.push_back(database.prefix);
  }
  return deleted;
}

// The journals of a pruned group refer to nothing. If the group is recovered, it must fetch or restore its ledger.
Result<void> give_up_pruned_journals(const std::string& node_folder, const std::string& id) {
  for (const LocalProcess& member : pair_members(node_folder)) {
    const auto config = TRY(node::load_node_config(member.folder));
    const node::GroupFolder* group = node::find_group(config, id);
    if (config.storage == node::StorageEngine::tikv && group != nullptr && !node::is_given_up(group->data_folder))
      TRY(node::give_up_tikv_data(group->data_folder, "its ledger was deleted by `hanse storage prune`"));
  }
  return {};
}

// A rebuild makes the other member's journal unusable.
Result<void> check_other_member_has_no_journal(const node::NodeConfig& config) {
  const auto other = other_member(config.folder);
  if (!other) return {};
  for (const node::GroupFolder& group : config.groups) {
    const node::GroupFolder* same = node::find_group(other->config, group.id);
    if (same != nullptr && node::lacks_journal(group) && !node::lacks_journal(*same))
      return fail(Code::refused,
                  "{} still has a journal with this node's votes; see docs/operate/runbooks/sites.md#no-primary. If "
                  "that journal is outdated, move it away",
                  same->data_folder);
  }
  return {};
}

}  // namespace

Result<StorageStatus> storage_status(const std::string& node_folder) {
  const auto config = TRY(load_stored_node(node_folder));
  StorageStatus status;
  if (config.storage == node::StorageEngine::tikv) {
    status.tikv = config.tikv;
    status.stores = TRY(kv::tikv_stores(node::cluster_of(config.tikv)));
  }
  for (const node::GroupFolder& group : config.groups) {
    if (group.status == node::GroupStatus::removed) continue;
    GroupStorage& one =
        status.groups.emplace_back(GroupStorage{group.id, group.data_folder, node::store_state(group.data_folder)});
    if (!status.tikv) continue;
    const auto owner = TRY(tikv_owner_of(group));
    one.databases = TRY(kv::tikv_databases(node::cluster_of(config.tikv), owner));
  }
  for (const GroupStorage& one : status.groups) {
    const bool is_unusable = one.state != node::StoreState::present && one.state != node::StoreState::unused;
    const bool lacks_ledger = status.tikv && one.state == node::StoreState::present && one.databases.empty();
    if (one.is_missing() || is_unusable || lacks_ledger) status.verdict.fail();
  }
  return status;
}

// It shares the backup's lock, because both use the same directory for their copy.
Result<VerifiedStorage> verify_storage(const std::string& node_folder, const std::string& group, const Notify& notify,
                                       const OnProgress& on_progress, const std::vector<std::string>& skipped) {
  TRY(load_stored_node(node_folder));
  const LocalNode member = TRY(member_to_verify(node_folder, notify));
  const node::NodeConfig& config = member.config;
  const bool is_standby = config.failover.port && TRY(query_is_standby(member));
  const bool is_running = node::running_process(config.folder).has_value();
  std::optional<node::NodeLock> lock;
  if (!is_running) lock.emplace(TRY(node::NodeLock::take(config.folder)));
  const node::NewFilesOwner owner(config.folder);
  auto operation = TRY(node::PendingOperation::begin(config.folder, "backup", "hanse storage verify " + config.folder));
  VerifiedStorage verified;
  const auto omit = [&](std::string_view check, const std::string& what) {
    if (std::ranges::count(skipped, check) == 0)
      verified.verdict.omit(fmt::format("{}; to verify only the rest, pass `--skip {}`", what, check));
  };
  for (const node::GroupFolder& one : config.groups) {
    if (one.status == node::GroupStatus::removed || (!group.empty() && one.id != group)) continue;
    if (group.empty() && node::store_state(one.data_folder) == node::StoreState::unused &&
        one.status == node::GroupStatus::stopped)
      continue;
    const bool runs = is_running && one.status == node::GroupStatus::running;
    if (runs && !is_standby) verified.verdict.add(check_is_current(member, one.id));
    const auto ledger = TRY(verify_group(config, one, runs, with_subject(on_progress, one.id)));
    verified.groups.push_back({one.id, ledger});
    if (ledger.first_kept > 1)
      omit("history", fmt::format("{}: the node has no blocks before {}", one.id, ledger.first_kept));
    if (!ledger.state_root) omit("state", one.id + ": the group has no state trie to check its state against");
  }
  if (group.empty() && node::ChannelFiles{config.folder}.has_settings())
    omit("channels", "only `hanse backup` and `hanse drill` verify Fabric channels");
  if (is_standby && !health_of({member}).front().is_in_sync)
    verified.verdict.omit(fmt::format("{} is a standby that cannot take over; see `hanse site status`", member.name));
  TRY(operation.finish());
  if (!verified.groups.empty()) return verified;
  return fail(Code::group_not_found, "{} has no group {}; see `hanse group list`", node_folder, group);
}

Result<node::MoveReport> move_storage(const std::string& node_folder, std::optional<node::TikvSettings> to,
                                      const OnProgress& on_progress) {
  const auto config = TRY(load_stored_node(node_folder));
  const auto locks = TRY(lock_pair(node_folder));
  if (to) {
    TRY(node::check_server_tls(*to));
    to = node::with_absolute_paths(std::move(*to));
  }
  const bool is_on_tikv = config.storage == node::StorageEngine::tikv;
  if (is_on_tikv != to.has_value() && !config.failover.port)
    TRY(check_may_take_over(config, node::cluster_of(to.value_or(config.tikv))));
  if (!to && is_on_tikv) TRY(record_former_positions(config));
  return node::move_ledgers(config, to, on_progress);
}

Result<node::BackedUpGroups> rebuild_journals(const std::string& node_folder, const node::RestoreOptions& options,
                                              const Notify& notify) {
  const auto config = TRY(load_stored_node(node_folder));
  if (config.storage != node::StorageEngine::tikv)
    return fail(Code::not_supported, "{} does not use TiKV, so it has no journal; see `hanse restore`", node_folder);
  if (has_remote_member(config) && !options.accepted.has(Risk::two_primaries))
    return fail(Risk::two_primaries,
                "this node has a standby. If the other process still has its journal, use that process instead. "
                "Otherwise stop it, and add --accept two-primaries");
  const auto locks = TRY(lock_pair(node_folder));
  TRY(check_other_member_has_no_journal(config));
  node::RestoreOptions checked = options;
  checked.check_history = [&](const node::GroupFolder& group, const GroupConfig& known,
                              bool is_silent) -> Result<BlockNumber> {
    const auto databases = TRY(finished_databases(node::cluster_of(config.tikv), group));
    const std::string prefix =
        databases.size() == 1 && options.tikv_prefix.empty() ? databases.front().prefix : options.tikv_prefix;
    if (std::ranges::count(databases, prefix, &kv::TikvDatabase::prefix) == 0) return 0;  // The rebuild then fails.
    return check_resumed_copy(find_ledger_copies(config, group), prefix, known, is_silent, options, notify);
  };
  return node::rebuild_journals(config, checked);
}

Result<void> check_no_node_uses_lost_ledgers(const node::NodeConfig& config, const std::string& group) {
  if (config.storage != node::StorageEngine::tikv) return {};
  const kv::TikvCluster cluster = node::cluster_of(config.tikv);
  std::vector<kv::TikvDatabase> watched;
  for (const node::GroupFolder& one : config.groups)
    if (one.status != node::GroupStatus::removed && (group.empty() || one.id == group) &&
        node::can_fill(one.data_folder))
      std::ranges::copy(TRY(finished_databases(cluster, one)), std::back_inserter(watched));
  return check_are_closed(cluster, watched);
}

Result<std::vector<std::string>> prune_storage(const std::string& node_folder,
                                               const std::optional<node::TikvSettings>& cluster,
                                               const PruneOptions& options) {
  TRY(load_stored_node(node_folder));
  const auto current = TRY(current_member(node_folder));
  const auto locks = TRY(lock_pair(node_folder));
  const node::NodeConfig& config = current.node.config;
  const bool is_on_tikv = config.storage == node::StorageEngine::tikv;
  if (is_on_tikv == cluster.has_value())
    return fail(Code::bad_request, "{}",
                is_on_tikv ? "this node's cluster is set in config.ini; remove the --tikv options"
                           : "this node does not use TiKV; name its former cluster with --tikv");
  const kv::TikvCluster target = node::cluster_of(cluster.value_or(config.tikv));
  const std::string& removed = options.removed_group;
  const node::GroupFolder* named = node::find_group(config, removed);
  if (!removed.empty() && (named == nullptr || named->status != node::GroupStatus::removed))
    return fail(Code::refused, "{} has no removed group {}; see `hanse group list`", node_folder, removed);
  PrunePlan plan;
  for (const node::GroupFolder& group : config.groups)
    if (removed.empty() ? group.status != node::GroupStatus::removed : &group == named)
      TRY(plan_pruning(config, group, target, plan));
  auto deleted = TRY(run_pruning(target, plan, options));
  if (!removed.empty()) TRY(give_up_pruned_journals(node_folder, removed));
  return deleted;
}

}  // namespace hanse::admin
