// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/restore_backup.hpp"

#include <filesystem>
#include <map>

#include "base/hex.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/promotion.hpp"
#include "node/stores/recovery/ledger_copy.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"
#include "storage/kv/store_encryption.hpp"
#include "storage/kv/tikv/open_tikv.hpp"
#include "storage/kv/tikv/tikv_admin.hpp"
#include "storage/kv/verify_store.hpp"
#include "storage/ledger/verify_ledger.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

using AwaitedBlocks = std::map<std::string, BlockNumber>;  // The results of CheckHistory, by group.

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

// Returns nothing if no other member is known. The startup check then waits for unknown ones.
std::optional<ordering::RestoredBackup> barrier_for(const ledger::LedgerView& view, const StorePlace& place,
                                                    const RestoreOptions& options, BlockNumber awaited) {
  const GroupConfig& config = view.config();
  const GroupConfig latest = known_config(place).value_or(config);
  ordering::RestoredBackup backup{.number = std::max(view.head().number, awaited),
                                  .skips_absent = options.accepted.has(Risk::absent_members)};
  const auto is_new = [&](const NodeId& node) { return !is_member(config, node); };
  const bool others_know_epoch = latest.sealers.size() > 1 || std::ranges::any_of(latest.observers, is_new);
  // Members may have joined after the backup. If they are restored too, they at least know of their own admission.
  if (latest.epoch > config.epoch && others_know_epoch && !options.accepted.has(Risk::absent_members)) {
    if (!options.accepted.has(Risk::rollback)) backup.epoch_min = latest.epoch;
    else if (config.sealers.size() == 1) backup.epoch_min = config.epoch + 1;
  }
  const bool is_alone =
      config.sealers.size() + config.candidates.size() + config.observers.size() == 1 && is_member(config, place.self);
  const bool awaits_nothing = is_alone && backup.epoch_min == 0 && awaited <= view.head().number;
  return awaits_nothing && !options.accepted.has(Risk::absent_members) ? std::nullopt : std::optional(backup);
}

bool returns_silent(const std::string& group, const StorePlace& place, const RestoreOptions& options) {
  return options.silent_groups.contains(group) || (!options.accepted.has(Risk::rollback) && can_fetch_again(place));
}

// Records when a node that has lost its latest votes may vote again.
Result<BackedUpGroup> plan_voting(ledger::Ledger& ledger, const StorePlace& place, const RestoreOptions& options,
                                  BlockNumber awaited) {
  const auto view = ledger.view();
  BackedUpGroup out{place.genesis.config.group_id, view->head().number, view->head().header};
  TRY(keep_config(place, view->config()));
  out.silent = returns_silent(out.id, place, options);
  const auto barrier = out.silent ? std::nullopt : barrier_for(*view, place, options, awaited);
  out.waits_for_members = barrier.has_value();
  if (out.silent || barrier) TRY(note_votes_lost(ledger, barrier));
  return out;
}

// `saved` is the backup's data directory, next to which it has the configuration of its time.
Result<BlockNumber> check_history(const GroupFolder& group, const std::string& saved, const RestoreOptions& options) {
  if (!options.check_history) return 0;
  const auto own = TRY(identity_of(group, group.genesis_file));
  const auto known_at = [&](const std::string& folder) {
    return known_config({folder, own.genesis, own.key.public_key}).value_or(own.genesis.config);
  };
  const std::string& newer = known_at(saved).epoch > known_at(group.data_folder).epoch ? saved : group.data_folder;
  const bool is_silent = returns_silent(group.id, {newer, own.genesis, own.key.public_key}, options);
  return options.check_history(group, known_at(newer), is_silent);
}

Result<void> copy_from_backup(const fs::path& source, const NodeConfig& config, const StorePlace& place,
                              const OnProgress& on_progress) {
  if (place.tikv)
    return kv::read_rocksdb(source, place.folder, [&](const kv::Snapshot& backup) -> Result<void> {
      TRY(import_ledger(place, backup, on_progress));
      return {};
    });
  TRY(copy_files(source, place.folder, on_progress));
  if (is_encrypted(config)) TRY(kv::encrypt_store(place.folder, on_progress));  // the backup may predate encryption
  return forget_pair_history(place.folder);
}

Result<BackedUpGroup> fill_store(ConfigFile& facts, const fs::path& from, const NodeConfig& config,
                                 const GroupFolder& group, const RestoreOptions& options, BlockNumber awaited) {
  const auto own = TRY(identity_of(group, group.genesis_file));
  const fs::path source = from / "groups" / group.id;
  const std::string& data = group.data_folder;
  const StorePlace place = place_of(config, group, own.genesis, own.key.public_key, {});
  TRY(copy_from_backup(source / "data", config, place, with_subject(options.on_progress, group.id)));
  if (std::error_code ignored; !fs::exists(data + ".config", ignored) && fs::exists(source / "data.config", ignored))
    TRY(copy_file_atomically(source / "data.config", data + ".config"));
  const auto ledger = TRY(open_ledger_at(place));
  if (to_hex(ledger->view()->head().header) != facts.text_or(group.id, "block_hash", ""))
    return fail(Code::corrupt, "the last block in {} does not match backup.ini", source.string());
  return plan_voting(*ledger, place, options, awaited);
}

// The index may describe blocks above the backup. A snapshot or data.lost would replace the restored database.
Result<void> activate_store(const std::string& node_id, const GroupFolder& group) {
  const std::string& data = group.data_folder;
  TRY(write_store_owner(data, node_id));
  for (const std::string& path :
       {folder_of(group) + "/index", data + ".fetched", data + ".restoring", lost_file(data), lost_tikv_file(data)})
    TRY(remove_tree(path));
  TRY(sync_path(folder_of(group)));
  return finish_filling(data);
}

Result<BackedUpGroups> restore_groups(ConfigFile& facts, const std::string& from, const NodeConfig& config,
                                      std::span<const GroupFolder> groups, const RestoreOptions& options,
                                      const AwaitedBlocks& awaited, const RestoreMore& more) {
  for (const GroupFolder& group : groups) TRY(begin_filling(group.data_folder));
  BackedUpGroups restored;
  for (const GroupFolder& group : groups)
    restored.push_back(TRY(fill_store(facts, from, config, group, options, awaited.at(group.id))));
  TRY(more ? more(facts) : Result<void>());
  report_progress(options.on_progress, {"syncing to disk"});
  for (const GroupFolder& group : groups) TRY(activate_store(facts.text_or(group.id, "node", ""), group));
  // After a rollback of all members, data.config may be of an epoch above all backups. The node writes it again.
  for (const GroupFolder& group : groups)
    if (std::error_code ignored; options.accepted.has(Risk::rollback))
      fs::remove(group.data_folder + ".config", ignored);
  return restored;
}

// Without data.initialised, a sealer that every quorum needs would start a second history from the genesis.
Result<void> mark_as_missing(const GroupFolder& group) {
  const auto own = identity_of(group, group.genesis_file);
  if (!own || group.status != GroupStatus::running) return {};
  if (can_fetch_again({group.data_folder, own->genesis, own->key.public_key})) return {};
  return write_store_owner(group.data_folder, to_hex(own->key.public_key));
}

std::string restore_command(const std::string& from, const NodeConfig& config, const RestoreOptions& options) {
  std::error_code ignored;
  return fmt::format("hanse restore {} {}{}{}", fs::absolute(from, ignored).string(), config.folder,
                     options.group.empty() ? "" : " --group " + options.group, accepted_risks(options));
}

Result<BackedUpGroup> rebuild_journal(const NodeConfig& config, const GroupFolder& group,
                                      const RestoreOptions& options) {
  const auto own = TRY(identity_of(group, group.genesis_file));
  const StorePlace place = place_of(config, group, own.genesis, own.key.public_key, {});
  if (is_tikv_data_lost(place.folder))
    return fail(
        Code::refused,
        "{} marks the data in TiKV as damaged; restore a backup, or delete that file if the cluster has been repaired",
        lost_tikv_file(place.folder));
  const BlockNumber awaited = TRY(check_history(group, group.data_folder, options));
  TRY(begin_filling(place.folder));
  auto journal = TRY(kv::open_rocksdb(place.folder));
  TRY(kv::rebuild_tikv_journal(cluster_of(config.tikv), *journal, owner_of(place), options.tikv_prefix));
  journal.reset();
  auto ledger = TRY(open_ledger_at(place));
  TRY(ledger::verify_ledger(*ledger->view(), with_subject(options.on_progress, group.id)));
  auto rebuilt = TRY(plan_voting(*ledger, place, options, awaited));
  ledger.reset();
  TRY(activate_store(to_hex(own.key.public_key), group));
  return rebuilt;
}

// If only the journal was lost, the cluster has more blocks than any backup.
Result<void> check_tikv_has_no_ledger(const NodeConfig& config, const GroupFolder& group) {
  const auto own = TRY(identity_of(group, group.genesis_file));
  const auto databases =
      TRY(kv::tikv_databases(cluster_of(config.tikv), owner_of({group.data_folder, own.genesis, own.key.public_key})));
  if (std::ranges::none_of(databases, &kv::TikvDatabase::is_current)) return {};
  return fail(
      Risk::data_loss,
      "TiKV still has the ledger of group {}, which may be newer than the backup; resume from it with `hanse "
      "storage rebuild-journal`, or add --accept data-loss if it is damaged. If you only want to test the backup, "
      "use `hanse drill` instead",
      group.id);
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

std::string accepted_risks(const RestoreOptions& options) {
  std::string text;
  for (const std::string_view name : options.accepted.names()) text += fmt::format(" --accept {}", name);
  return text;
}

Result<RestoredGroups> restore_backup(const std::string& from, const NodeConfig& config, const RestoreOptions& options,
                                      const RestoreMore& more, bool lacks_more) {
  auto facts = TRY(verify_backup(from, options.on_progress));
  TRY(check_belongs(facts, from, config));
  TRY(check_named_group(facts, from, config, options.group));
  RestoredGroups out{
      TRY(PendingOperation::begin(config.folder, kRestoreOperation, restore_command(from, config, options)))};
  const bool is_resumed = out.operation.is_resumed();
  std::vector<GroupFolder> lacking;
  for (const GroupFolder& group : config.groups) {
    if (group.status == GroupStatus::removed || (!options.group.empty() && group.id != options.group)) continue;
    if (!can_fill(group.data_folder)) out.kept.push_back(group.id);
    else if (!facts.find(group.id, "node")) out.missing.push_back(group.id);
    else lacking.push_back(group);
  }
  if (lacking.empty() && !lacks_more && !is_resumed) return std::unexpected(nothing_to_restore(from, config, out));
  const bool keeps_tikv =
      config.storage == StorageEngine::tikv && !options.accepted.has(Risk::data_loss) && !is_resumed;
  AwaitedBlocks awaited;
  for (const GroupFolder& group : lacking) {
    const auto history = check_history(group, fs::path(from) / "groups" / group.id / "data", options);
    // One risk overrides both checks, so the operator must hear of both.
    if (const auto vacant = keeps_tikv ? check_tikv_has_no_ledger(config, group) : Result<void>(); !vacant)
      return fail(vacant.error(), "{}{}", vacant.error().text, history ? "" : "\n" + history.error().text);
    awaited[group.id] = TRY(history);
  }
  auto restored = restore_groups(facts, from, config, lacking, options, awaited, more);
  if (!restored) {
    for (const GroupFolder& group : lacking) abandon_filling(group.data_folder);
    return pass(restored);
  }
  for (const GroupFolder& group : config.groups)
    if (is_vacant(group.data_folder)) TRY(mark_as_missing(group));
  out.restored = std::move(*restored);
  return out;
}

bool lacks_journal(const GroupFolder& group) {
  if (can_fill(group.data_folder)) return true;
  if (!path_exists(group.data_folder + "/CURRENT")) return false;
  const auto journal = kv::open_rocksdb(group.data_folder);
  if (!journal) return false;
  const auto prefix = kv::tikv_prefix(**journal);
  return !prefix && prefix.error().code == Code::not_found;
}

Result<BackedUpGroups> rebuild_journals(const NodeConfig& config, const RestoreOptions& options) {
  BackedUpGroups rebuilt;
  for (const GroupFolder& group : config.groups) {
    if (group.status == GroupStatus::removed || (!options.group.empty() && group.id != options.group)) continue;
    const bool is_unused = group.status == GroupStatus::stopped && !TRY(read_store_owner(group.data_folder));
    if ((is_unused && options.group.empty()) || !lacks_journal(group)) continue;
    auto one = rebuild_journal(config, group, options);
    if (!one) {
      abandon_filling(group.data_folder);
      return fail(one.error(), "cannot rebuild the journal of group {}: {}", group.id, one.error().text);
    }
    rebuilt.push_back(std::move(*one));
  }
  if (!rebuilt.empty()) return rebuilt;
  return fail(Code::bad_config,
              "no journal is missing. Move a journal away only if it is damaged or out of date, because this node then "
              "loses its record of votes and its unflushed blocks");
}

}  // namespace hanse::node
