// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/recovery/restore_backup.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "node/failover/mark.hpp"
#include "node/folder/closed_group.hpp"
#include "node/folder/encrypted_node.hpp"
#include "node/folder/group_status.hpp"
#include "node/folder/open_store.hpp"
#include "node/folder/pending_operation.hpp"
#include "node/folder/store_directory.hpp"
#include "os/files.hpp"
#include "storage/kv/store_encryption.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

Result<void> check_belongs(ConfigFile& facts, const std::string& from, const NodeConfig& config) {
  if (const std::string chain = facts.text_or("backup", "chain", ""); chain != config.chain_id)
    return fail(Code::bad_config, "{} is a backup of chain {}, but this node is on chain {}", from, chain,
                config.chain_id);
  bool shares_group = false;
  for (const GroupFolder& group : config.groups) {
    const std::string node = facts.text_or(group.id, "node", "");
    if (node.empty() || group.status == GroupStatus::removed) continue;
    const auto own = TRY(identity_of(group, group.genesis_file));
    if (node != to_hex(own.key.public_key))
      return fail(Code::bad_config,
                  "{} is a backup of another node ({:.16}…, not {:.16}…); use this node's own backup, or let it fetch "
                  "all blocks from other members",
                  from, node, to_hex(own.key.public_key));
    shares_group = true;
  }
  if (std::error_code ignored; shares_group || !fs::exists(from + "/groups", ignored)) return {};
  return fail(Code::bad_config, "{} has no groups in common with {}", from, config.folder);
}

Result<void> check_named_group(ConfigFile& facts, const std::string& from, const NodeConfig& config,
                               const std::string& id) {
  if (id.empty()) return {};
  const GroupFolder* group = find_group(config, id);
  if (group == nullptr || group->status == GroupStatus::removed)
    return fail(Code::group_not_found, "{}: group {} does not exist or was removed; see `hanse group list`",
                config.folder, id);
  if (!facts.find(id, "node")) return fail(Code::group_not_found, "{} has no backup of group {}", from, id);
  return {};
}

// The pair's database has changed since the backup, and the restored one must not be taken for it.
Result<void> erase_pair_mark(const std::string& folder) {
  const auto store = TRY(kv::open_rocksdb(folder));
  return failover::erase_mark(*store);
}

// Returns nothing if no other member can have newer blocks.
std::optional<ordering::RestoredBackup> barrier_for(const ledger::LedgerView& view, const StorePlace& place,
                                                    const RestoreOptions& options) {
  const GroupConfig& config = view.config();
  const GroupConfig latest = known_config(place).value_or(config);
  ordering::RestoredBackup backup{.number = view.head().number, .skips_absent = options.skips_absent};
  const auto is_new = [&](const NodeId& node) { return !is_member(config, node); };
  const bool others_know_epoch = latest.sealers.size() > 1 || std::ranges::any_of(latest.observers, is_new);
  // Members may have joined after the backup. If they are restored too, they at least know of their own admission.
  if (latest.epoch > config.epoch && others_know_epoch && !options.skips_absent) {
    if (!options.votes) backup.epoch_min = latest.epoch;
    else if (config.sealers.size() == 1) backup.epoch_min = config.epoch + 1;
  }
  const bool is_alone =
      config.sealers.size() + config.candidates.size() + config.observers.size() == 1 && is_member(config, place.self);
  return is_alone && backup.epoch_min == 0 ? std::nullopt : std::optional(backup);
}

Result<BackedUpGroup> fill_store(ConfigFile& facts, const fs::path& from, const NodeConfig& config,
                                 const GroupFolder& group, const RestoreOptions& options) {
  const auto own = TRY(identity_of(group, group.genesis_file));
  const fs::path source = from / "groups" / group.id;
  const std::string& data = group.data_folder;
  const OnProgress on_progress = with_subject(options.on_progress, group.id);
  TRY(copy_files(source / "data", data, on_progress));
  if (std::error_code ignored; !fs::exists(data + ".config", ignored) && fs::exists(source / "data.config", ignored))
    TRY(copy_file_atomically(source / "data.config", data + ".config"));
  if (is_encrypted(config)) TRY(kv::encrypt_store(data, on_progress));  // the backup may predate encryption
  TRY(erase_pair_mark(data));
  const auto ledger = TRY(open_ledger(data, own.genesis, config.history_blocks));
  const auto view = ledger->view();
  BackedUpGroup out{group.id, view->head().number, view->head().header};
  if (to_hex(out.block) != facts.text_or(group.id, "block_hash", ""))
    return fail(Code::corrupt, "the last block in {} does not match backup.ini", source.string());

  const StorePlace place{data, own.genesis, own.key.public_key};
  TRY(keep_config(place, view->config()));
  out.silent = !options.votes && can_fetch_again(place);
  const auto barrier = out.silent ? std::nullopt : barrier_for(*view, place, options);
  out.waits_for_members = barrier.has_value();
  if (out.silent || barrier) TRY(note_votes_lost(*ledger, barrier));
  return out;
}

// The index may describe blocks above the backup. A snapshot or data.lost would replace the restored database.
Result<void> activate_store(ConfigFile& facts, const GroupFolder& group) {
  const std::string& data = group.data_folder;
  TRY(write_small_file(data + ".initialised", facts.text_or(group.id, "node", ""), kPublicMode));
  for (const std::string& path : {folder_of(group) + "/index", data + ".fetched", data + ".restoring", data + ".lost"})
    TRY(remove_tree(path));
  TRY(sync_path(folder_of(group)));
  return finish_filling(data);
}

Result<BackedUpGroups> restore_groups(ConfigFile& facts, const std::string& from, const NodeConfig& config,
                                      std::span<const GroupFolder> groups, const RestoreOptions& options,
                                      const RestoreMore& more) {
  for (const GroupFolder& group : groups) TRY(begin_filling(group.data_folder));
  BackedUpGroups restored;
  for (const GroupFolder& group : groups) restored.push_back(TRY(fill_store(facts, from, config, group, options)));
  TRY(more ? more(facts) : Result<void>());
  report_progress(options.on_progress, {"syncing to disk"});
  for (const GroupFolder& group : groups) TRY(activate_store(facts, group));
  // After a rollback of all members, data.config may be of an epoch above all backups. The node writes it again.
  for (const GroupFolder& group : groups)
    if (std::error_code ignored; options.votes) fs::remove(group.data_folder + ".config", ignored);
  return restored;
}

// Without data.initialised, a sealer that every quorum needs would start a second history from the genesis.
Result<void> mark_as_missing(const GroupFolder& group) {
  const auto own = identity_of(group, group.genesis_file);
  if (!own || group.status != GroupStatus::running) return {};
  if (can_fetch_again({group.data_folder, own->genesis, own->key.public_key})) return {};
  return write_small_file(group.data_folder + ".initialised", to_hex(own->key.public_key), kPublicMode);
}

std::string restore_command(const std::string& from, const NodeConfig& config, const RestoreOptions& options) {
  std::error_code ignored;
  return fmt::format("hanse restore {} {}{}{}{}", fs::absolute(from, ignored).string(), config.folder,
                     options.group.empty() ? "" : " --group " + options.group, options.votes ? " --votes" : "",
                     options.skips_absent ? " --skip-absent" : "");
}

Error nothing_to_restore(const std::string& from, const NodeConfig& config, const RestoredGroups& groups) {
  if (!groups.missing.empty())
    return {Code::bad_config, fmt::format("{} has no backup of group {}", from, groups.missing.front())};
  if (groups.kept.empty()) return {Code::bad_config, "nothing was restored, because no database is missing"};
  return {Code::bad_config,
          fmt::format("nothing was restored, because no database is missing. {} exists; move it away only if it is "
                      "damaged, because this node would then lose all blocks newer than the backup",
                      groups.kept.size() == 1 ? find_group(config, groups.kept.front())->data_folder
                                              : "Each group's database")};
}

}  // namespace

Result<RestoredGroups> restore_backup(const std::string& from, const NodeConfig& config, const RestoreOptions& options,
                                      const RestoreMore& more) {
  auto facts = TRY(verify_backup(from, options.on_progress));
  TRY(check_belongs(facts, from, config));
  TRY(check_named_group(facts, from, config, options.group));
  RestoredGroups out;
  std::vector<GroupFolder> lacking;
  for (const GroupFolder& group : config.groups) {
    if (group.status == GroupStatus::removed || (!options.group.empty() && group.id != options.group)) continue;
    if (!can_fill(group.data_folder)) out.kept.push_back(group.id);
    else if (!facts.find(group.id, "node")) out.missing.push_back(group.id);
    else lacking.push_back(group);
  }
  auto operation =
      TRY(PendingOperation::begin(config.folder, kRestoreOperation, restore_command(from, config, options)));
  if (lacking.empty() && !more && !operation.is_resumed())
    return std::unexpected(nothing_to_restore(from, config, out));
  auto restored = restore_groups(facts, from, config, lacking, options, more);
  if (!restored) {
    for (const GroupFolder& group : lacking) abandon_filling(group.data_folder);
    return pass(restored);
  }
  for (const GroupFolder& group : config.groups)
    if (is_vacant(group.data_folder)) TRY(mark_as_missing(group));
  TRY(operation.finish());
  out.restored = std::move(*restored);
  return out;
}

}  // namespace hanse::node
