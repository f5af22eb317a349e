// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/ledger_storage.hpp"

#include <filesystem>

#include "admin/process/node_pair.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "node/folder/closed_group.hpp"
#include "node/folder/group_status.hpp"
#include "node/folder/ledger_copy.hpp"
#include "node/folder/paths.hpp"
#include "node/folder/pending_operation.hpp"
#include "node/folder/store_directory.hpp"
#include "node/folder/store_identity.hpp"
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

Result<ledger::VerifiedLedger> verify_group(const node::NodeConfig& config, const node::GroupFolder& group,
                                            bool is_running, const OnProgress& on_progress) {
  const auto genesis = TRY(Genesis::load(group.genesis_file));
  const auto copy = [&](const node::GroupFolder& one) {
    return is_running ? node::request_copy(one.data_folder, kNodeCopiesWithin) : node::copy_closed_store(one);
  };
  ledger::VerifiedLedger verified;
  const auto verify = [&](std::unique_ptr<kv::KvStore> store) -> Result<void> {
    const auto ledger = TRY(ledger::Ledger::open(std::move(store), genesis, config.history_blocks));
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

auto fail_in_use(const node::GroupFolder& group, const std::string& prefix, std::string_view reason) {
  return fail(Code::refused,
              "cannot prune: the ledger of group {} under {} may be in use, because {}; check that you specified the "
              "node's current directory and not a copy",
              group.id, prefix, reason);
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
  return fail_in_use(group, prefix, "it has writes that did not come from this directory");
}

// Which database is current depends on which directory of the node opened one last, so the others need this check too.
Result<void> check_is_sole_writer(const node::GroupFolder& group, const kv::TikvCluster& cluster,
                                  const kv::TikvDatabase& database) {
  const std::string writer = TRY(kv::tikv_sole_writer(cluster, database.prefix));
  if (!writer.empty() && writer == node::tikv_writer_id(group.data_folder)) return {};
  // An interrupted deletion has already removed the announcements, and with them the writer's name.
  if (database.is_partial && TRY(kv::tikv_announced_batch(cluster, database.prefix)) == 0) return {};
  return fail(
      Code::refused,
      "cannot prune: the data of group {} under {} may belong to another directory of this node. It is older "
      "than this machine's last boot, or another directory, an earlier version or a rebuilt journal has used "
      "it. If no other directory of this node, apart from its standby, will ever need it, add --accept data-loss",
      group.id, database.prefix);
}

// Deletes the group's databases in TiKV. The current one is kept while the group still needs it.
Result<std::vector<std::string>> prune_group(const node::NodeConfig& config, const node::GroupFolder& group,
                                             const kv::TikvCluster& cluster, bool is_only_copy) {
  const auto owner = TRY(tikv_owner_of(group));
  auto databases = TRY(kv::tikv_databases(cluster, owner));
  if (databases.empty()) return {};
  const std::string in_use = TRY(prefix_in_use(config, group));
  if (config.storage == node::StorageEngine::tikv && group.status != node::GroupStatus::removed)
    std::erase_if(databases, [&](const kv::TikvDatabase& one) { return one.is_current || one.prefix == in_use; });
  for (const kv::TikvDatabase& database : databases) {
    if (database.is_current) TRY(check_has_all_writes(config, group, cluster, database.prefix));
    if (!is_only_copy) TRY(check_is_sole_writer(group, cluster, database));
  }
  if (const auto open = TRY(kv::find_open_tikv_database(cluster, databases)))
    return fail_in_use(group, *open, "a running node has it open");
  std::vector<std::string> deleted;
  for (const kv::TikvDatabase& database : databases) {
    TRY(kv::delete_tikv_database(cluster, owner, database.prefix));
    deleted.push_back(database.prefix);
  }
  return deleted;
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
  return status;
}

// It shares the backup's lock, because both use the same directory for their copy.
Result<std::vector<VerifiedGroup>> verify_storage(const std::string& node_folder, const std::string& group,
                                                  const Notify& notify, const OnProgress& on_progress) {
  TRY(load_stored_node(node_folder));
  const auto current = TRY(current_member(node_folder));
  if (!current.warning.empty()) notify(fmt::format("warning: {}", current.warning));
  const node::NodeConfig& config = current.node.config;
  if (config.failover.port && TRY(query_is_standby(current.node)))
    return fail(Code::refused, "{} is currently the standby; run this on the primary's machine", config.folder);
  const bool is_running = node::running_process(config.folder).has_value();
  std::optional<node::NodeLock> lock;
  if (!is_running) lock.emplace(TRY(node::NodeLock::take(config.folder)));
  const node::NewFilesOwner owner(config.folder);
  auto operation = TRY(node::PendingOperation::begin(config.folder, "backup", "hanse storage verify " + config.folder));
  std::vector<VerifiedGroup> verified;
  for (const node::GroupFolder& one : config.groups) {
    if (one.status == node::GroupStatus::removed || (!group.empty() && one.id != group)) continue;
    if (group.empty() && node::is_vacant(one.data_folder) && one.status == node::GroupStatus::stopped) continue;
    const bool runs = is_running && one.status == node::GroupStatus::running;
    const auto ledger = TRY(verify_group(config, one, runs, with_subject(on_progress, one.id)));
    verified.push_back({one.id, ledger});
  }
  TRY(operation.finish());
  if (!verified.empty()) return verified;
  return fail(Code::group_not_found, "{} has no group {}; see `hanse group list`", node_folder, group);
}

Result<node::MoveReport> move_storage(const std::string& node_folder, std::optional<node::TikvSettings> to,
                                      const OnProgress& on_progress) {
  const auto config = TRY(load_stored_node(node_folder));
  const auto locks = TRY(lock_pair(node_folder));
  if (to)
    for (std::string* file : {&to->ca_file, &to->cert_file, &to->key_file})
      if (std::error_code ignored; !file->empty()) *file = std::filesystem::absolute(*file, ignored).lexically_normal();
  if (!to && config.storage == node::StorageEngine::tikv) TRY(record_former_positions(config));
  return node::move_ledgers(config, to, on_progress);
}

Result<node::BackedUpGroups> rebuild_journals(const std::string& node_folder, const node::RestoreOptions& options,
                                              bool is_other_stopped) {
  const auto config = TRY(load_stored_node(node_folder));
  if (config.storage != node::StorageEngine::tikv)
    return fail(Code::not_supported, "{} does not use TiKV, so it has no journal; see `hanse restore`", node_folder);
  if (has_remote_member(config) && !is_other_stopped)
    return fail(Code::refused,
                "this node has a standby. If the other process still has its journal, use that process instead. "
                "Otherwise stop it, and add --accept two-primaries");
  const auto locks = TRY(lock_pair(node_folder));
  TRY(check_other_member_has_no_journal(config));
  return node::rebuild_journals(config, options);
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
  const auto& [removed_group, is_only_copy] = options;
  if (!removed_group.empty()) {
    const node::GroupFolder* group = node::find_group(config, removed_group);
    if (group != nullptr && group->status == node::GroupStatus::removed)
      return prune_group(config, *group, target, is_only_copy);
    return fail(Code::refused, "{} has no removed group {}; see `hanse group list`", node_folder, removed_group);
  }
  std::vector<std::string> deleted;
  for (const node::GroupFolder& group : config.groups) {
    if (group.status == node::GroupStatus::removed) continue;
    const auto prefixes = TRY(prune_group(config, group, target, is_only_copy));
    deleted.insert(deleted.end(), prefixes.begin(), prefixes.end());
  }
  return deleted;
}

}  // namespace hanse::admin
