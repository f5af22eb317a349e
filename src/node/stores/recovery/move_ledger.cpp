// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/move_ledger.hpp"

#include <fmt/ranges.h>

#include "node/config/config_edit.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/config/server_tls.hpp"
#include "node/failover/mark.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/pending_operation.hpp"
#include "node/stores/recovery/ledger_copy.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

// Returns the directory that the group's database has under the other engine.
std::string other_engine_folder(const NodeConfig& config, const GroupFolder& group) {
  return folder_of(group) + (config.storage == StorageEngine::tikv ? "/data" : "/journal");
}

Result<void> check_movable(const NodeConfig& config, const GroupFolder& group, bool may_have_started) {
  const std::string target = other_engine_folder(config, group);
  if (!may_have_started && !can_fill(target)) return fail(Code::bad_config, "{} already exists; move it away", target);
  const StoreState state = store_state(group.data_folder);
  if (state == StoreState::unused || state == StoreState::present) return {};
  return fail(Code::bad_config, "{} is missing or damaged; recover it first", group.data_folder);
}

Result<ledger::VerifiedLedger> verify_at(const StorePlace& place, const OnProgress& on_progress) {
  const auto ledger = TRY(open_ledger_at(place));
  return ledger::verify_ledger(*ledger->view(), on_progress);
}

// The two databases are compared entry by entry, so only the local one, which is faster to read, is verified.
Result<MovedLedger> copy_ledger(const StorePlace& from, const StorePlace& to, const OnProgress& on_progress) {
  MovedLedger moved{from.genesis.config.group_id};
  if (!from.tikv) moved.verified = TRY(verify_at(from, on_progress));
  auto local = TRY(kv::open_rocksdb(from.folder));
  const auto mark = TRY(failover::read_mark(*local));
  if (mark.id != 0) return fail(Code::bad_config, "{} belongs to a failover pair; start the node once", from.folder);
  const auto source = TRY(ledger_store(from, std::move(local)));
  TRY(begin_filling(to.folder));
  moved.digest = TRY(import_ledger(to, *source->snapshot(), on_progress));
  if (!to.tikv) moved.verified = TRY(verify_at(to, on_progress));
  return moved;
}

// With both .initialised files present, the node does not start until the move is complete.
Result<void> activate_copy(const std::string& from, const std::string& to) {
  if (path_exists(from + ".config")) TRY(copy_file_atomically(from + ".config", to + ".config"));
  if (const auto owner = TRY(read_store_owner(from))) TRY(write_store_owner(to, *owner));
  return finish_filling(to);
}

// Returns the new name of the old database, if there was one.
Result<std::optional<std::string>> retire_database(const std::string& folder) {
  std::optional<std::string> name;
  if (is_own_volume(folder) && !is_vacant(folder)) {
    name = folder;  // A mount point cannot be renamed.
  } else if (!is_vacant(folder)) {
    name = folder + ".moved";
    for (int number = 2; entry_exists(*name); ++number) name = fmt::format("{}.moved-{}", folder, number);
    TRY(rename_path(folder, *name));
  }
  for (const std::string& path : {folder + ".config", owner_file(folder)}) TRY(remove_tree(path));
  TRY(sync_path(std::filesystem::path(folder).parent_path()));
  return name;
}

Result<std::vector<MovedLedger>> copy_ledgers(const NodeConfig& from, const NodeConfig& to,
                                              const OnProgress& on_progress) {
  std::vector<MovedLedger> moved;
  for (const GroupFolder& group : from.groups) {
    if (is_given_up(group.data_folder)) continue;
    const auto own = TRY(identity_of(group, group.genesis_file));
    const StorePlace source = place_of(from, group, own.genesis, own.key.public_key, {});
    const StorePlace target = place_of(to, *find_group(to, group.id), own.genesis, own.key.public_key, {});
    auto one = copy_ledger(source, target, with_subject(on_progress, group.id));
    if (!one) {
      for (const GroupFolder& copied : to.groups) abandon_filling(copied.data_folder);
      return pass(one);
    }
    moved.push_back(std::move(*one));
  }
  return moved;
}

Result<NodeConfig> switch_engine(const NodeConfig& config, const std::optional<TikvSettings>& to, MoveReport& report,
                                 const OnProgress& on_progress) {
  const std::string file = config.folder + "/config.ini";
  const auto saved = TRY(read_small_file(file));
  const auto text = TRY(edit_config(saved, file, engine_edits(to)));
  auto target = TRY(parse_node_config(text, config.folder));
  report.ledgers = TRY(copy_ledgers(config, target, on_progress));
  for (const MovedLedger& moved : report.ledgers)
    TRY(activate_copy(find_group(config, moved.group)->data_folder, find_group(target, moved.group)->data_folder));
  std::error_code ignored;
  TRY(write_small_file(file, text, static_cast<unsigned>(std::filesystem::status(file, ignored).permissions()) & 0777));
  return target;
}

}  // namespace

Result<MoveReport> move_ledgers(const NodeConfig& config, const std::optional<TikvSettings>& to,
                                const OnProgress& on_progress) {
  if (config.storage == StorageEngine::memory)
    return fail(Code::not_supported, "{} keeps its blocks in memory, so there is nothing to move", config.folder);
  if (config.failover.port)
    return fail(Code::bad_config,
                "{} has a standby; remove it with `hanse site remove`, and add it again after the move", config.folder);
  TRY(check_no_partial_restore(config));
  const std::string command = fmt::format("hanse storage move {} --to {}", config.folder, to ? "tikv" : "rocksdb");
  auto operation = TRY(PendingOperation::begin(config.folder, "move", command));
  const bool is_switched = (config.storage == StorageEngine::tikv) == to.has_value();
  if (is_switched && to && (to->endpoints != config.tikv.endpoints || to->keyspace != config.tikv.keyspace))
    return fail(Code::bad_config, "{} already uses TiKV; to change clusters, move it to RocksDB first", config.folder);
  for (const GroupFolder& group : config.groups) {
    if (group.status == GroupStatus::removed && is_given_up(group.data_folder)) continue;
    TRY(check_ledger_location(config, group));
    TRY(check_movable(config, group, is_switched || operation.is_resumed()));
  }
  MoveReport report{.is_unencrypted = to && is_encrypted(config)};
  const auto current = TRY(is_switched ? config : switch_engine(config, to, report, on_progress));
  for (const GroupFolder& group : current.groups) {
    const std::string old = other_engine_folder(current, group);
    if (!TRY(read_store_owner(old))) continue;
    const auto leftover = TRY(retire_database(old));
    if (leftover) report.leftovers.push_back(*leftover);
  }
  TRY(operation.finish());
  return report;
}

}  // namespace hanse::node
