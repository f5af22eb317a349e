// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/storage/storage_command.hpp"

#include <fmt/ranges.h>

#include "admin/storage/ledger_storage.hpp"
#include "base/hex.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/parser/risks.hpp"
#include "cli/parser/skip_option.hpp"
#include "cli/progress/progress_bar.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

struct StorageOptions {
  std::string node, engine;
  node::TikvSettings tikv;
  node::RestoreOptions restore;
  admin::PruneOptions prune;
  std::vector<std::string> skipped;

  std::optional<node::TikvSettings> cluster() const {
    return tikv.endpoints.empty() ? std::nullopt : std::optional(tikv);
  }
};

std::string render_tikv_store(const kv::TikvStoreInfo& store, JsonWriter& json) {
  json.begin_object().key("id").number(store.id).key("address").text(store.address).key("version").text(store.version);
  json.key("capacity_bytes").number(store.capacity_bytes).key("available_bytes").number(store.available_bytes);
  json.end_object();
  return fmt::format("store {}  {}, version {}, {} of {} MiB free{}\n", store.id, store.address, store.version,
                     store.available_bytes >> 20, store.capacity_bytes >> 20,
                     store.is_low_on_space() ? " (low on space)" : "");
}

std::string render_group_storage(const admin::GroupStorage& group, bool is_on_tikv, JsonWriter& json) {
  std::string text = fmt::format("{}  {} in {}\n", group.group, is_on_tikv ? "journal" : "ledger", group.directory);
  json.begin_object().key("group").text(group.group).key("directory").text(group.directory);
  const bool is_missing = group.is_missing();
  if (is_missing) text += fmt::format("{}  that directory is missing; run `hanse doctor` on this node\n", group.group);
  else if (group.state != node::StoreState::present && group.state != node::StoreState::unused)
    text += fmt::format("{}  that database is lost or being replaced; run `hanse doctor` on this node\n", group.group);
  else if (is_on_tikv && group.state == node::StoreState::present && group.databases.empty())
    text += fmt::format("{}  its ledger is not in this cluster; run `hanse doctor` on this node\n", group.group);
  json.key("missing").boolean(is_missing).key("databases").begin_array();
  for (const auto& [prefix, is_current, is_partial] : group.databases) {
    const char* remark = is_current ? (group.databases.size() > 1 ? " (opened most recently)" : "")
                                    : " (opened earlier); see `hanse storage prune`";
    text += is_partial ? fmt::format("{}  unfinished data under {}; see `hanse storage prune`\n", group.group, prefix)
                       : fmt::format("{}  ledger under {}{}\n", group.group, prefix, remark);
    json.begin_object().key("prefix").text(prefix).key("current").boolean(is_current).end_object();
  }
  json.end_array().end_object();
  return text;
}

Answer render_storage_status(const admin::StorageStatus& status) {
  Answer answer{.text = "engine  RocksDB\n", .verdict = status.verdict};
  JsonWriter json;
  json.begin_object().key("engine").text(status.tikv ? "tikv" : "rocksdb");
  if (const auto& tikv = status.tikv) {
    answer.text = fmt::format("engine  TiKV at {}, {}\n", fmt::join(tikv->endpoints, ", "),
                              tikv->keyspace.empty() ? "API V1" : "API V2, keyspace " + tikv->keyspace);
    if (!tikv->keyspace.empty()) json.key("keyspace").text(tikv->keyspace);
  }
  json.key("stores").begin_array();
  for (const kv::TikvStoreInfo& store : status.stores) answer.text += render_tikv_store(store, json);
  json.end_array().key("groups").begin_array();
  for (const admin::GroupStorage& group : status.groups)
    answer.text += render_group_storage(group, status.tikv.has_value(), json);
  answer.json = json.end_array().end_object().take();
  return answer;
}

// Writes the members of the group's JSON object, and returns its line of text.
std::string render_verified_ledger(const std::string& group, const ledger::VerifiedLedger& verified, JsonWriter& json) {
  json.key("group").text(group).key("block_number").number(verified.number).key("block_hash").hex(verified.block);
  if (!verified.state_root)
    return fmt::format(
        "{}  verified through block {}; the state was not checked, because the group has no state trie\n", group,
        verified.number);
  json.key("state_root").hex(*verified.state_root).key("state_entries").number(verified.state_entry_count);
  return fmt::format("{}  verified through block {}; {} state entries match state root {:.18}…\n", group,
                     verified.number, verified.state_entry_count, to_hex0x(*verified.state_root));
}

Result<Answer> run_storage_verify(const StorageOptions& options, Format format) {
  ProgressBar bar(format);
  const auto [groups, verdict] =
      TRY(admin::verify_storage(options.node, options.restore.group, bar.notify(), bar.on_progress(), options.skipped));
  Answer answer{.verdict = verdict};
  JsonWriter json;
  json.begin_object().key("groups").begin_array();
  for (const auto& [group, verified] : groups) {
    answer.text += render_verified_ledger(group, verified, json.begin_object());
    json.end_object();
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> run_storage_move(const StorageOptions& options, Format format) {
  const bool is_to_tikv = options.engine == "tikv";
  if (is_to_tikv != options.cluster().has_value())
    return fail(Code::bad_request, "{}", is_to_tikv ? "--to tikv requires --tikv" : "--tikv requires --to tikv");
  ProgressBar bar(format);
  const auto report = TRY(admin::move_storage(options.node, options.cluster(), bar.on_progress()));
  Answer answer;
  JsonWriter json;
  json.begin_object().key("engine").text(options.engine).key("groups").begin_array();
  for (const auto& [group, verified, digest] : report.ledgers) {
    answer.text += fmt::format("{}  copied {} entries ({} MiB)\n", group, digest.entry_count, digest.byte_count >> 20);
    answer.text += render_verified_ledger(group, verified, json.begin_object());
    json.key("entries").number(digest.entry_count).key("bytes").number(digest.byte_count).end_object();
  }
  answer.text += fmt::format("The node now uses {}.", is_to_tikv ? "TiKV" : "RocksDB");
  if (!report.leftovers.empty())
    answer.text += fmt::format(" Once it is running, delete {}.", fmt::join(report.leftovers, ", "));
  if (report.is_unencrypted)
    bar.notify()("warning: Hanse does not encrypt a ledger in TiKV; enable TiKV's own encryption at rest");
  if (!is_to_tikv)
    answer.text +=
        " To delete the data in the cluster, run `hanse storage prune DIR --tikv ENDPOINTS` while it is stopped.";
  json.end_array().key("leftovers").begin_array();
  for (const std::string& directory : report.leftovers) json.text(directory);
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> run_rebuild_journal(StorageOptions options, Format format) {
  ProgressBar bar(format);
  options.restore.on_progress = bar.on_progress();
  const auto groups = TRY(admin::rebuild_journals(options.node, options.restore, bar.notify()));
  Answer answer;
  JsonWriter json;
  json.begin_object().key("groups").begin_array();
  for (const node::BackedUpGroup& group : groups) {
    answer.text += fmt::format("{}  resumes from block {} ({:.18}…)", group.id, group.number, to_hex0x(group.block));
    if (group.silent) answer.text += "; voting resumes after about 16 more blocks, or under Raft after an election";
    if (group.waits_for_members) answer.text += "; voting resumes once the other members are running";
    answer.text += "\n";
    json.begin_object().key("group").text(group.id).key("block_number").number(group.number);
    json.key("block_hash").hex(group.block).key("silent").boolean(group.silent).end_object();
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

Answer render_pruned(const std::vector<std::string>& prefixes) {
  Answer answer{prefixes.empty() ? "This node has no unused data in TiKV." : ""};
  JsonWriter json;
  json.begin_object().key("deleted").begin_array();
  for (const std::string& prefix : prefixes) {
    answer.text += fmt::format("deleted the data under {}\n", prefix);
    json.text(prefix);
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

void add_cluster_options(Command& command, node::TikvSettings& tikv) {
  command.add_option("--tikv", tikv.endpoints, "PD endpoints of the TiKV cluster")
      ->type_name("HOST:PORT,…")
      ->delimiter(',')
      ->allow_extra_args(false);
  command.add_option("--tikv-keyspace", tikv.keyspace, "keyspace, for a cluster with API V2")->type_name("NAME");
  add_tikv_tls_options(command, tikv);
}

}  // namespace

void add_storage(Commands& commands) {
  auto options = std::make_shared<StorageOptions>();
  Command& storage = commands.noun("storage", "verify a node's ledgers, and move them between RocksDB and TiKV");
  Command& status = commands.add(
      storage, "status", "show where a node's ledgers are stored, and the free space of each TiKV store",
      "hanse storage status /tmp/chain/node0",
      [options](Format) { return render_with(render_storage_status, admin::storage_status(options->node)); });
  status.add_option("DIR", options->node, "node directory")->required();

  Command& verify =
      commands.add(storage, "verify",
                   "check that a running or stopped node has all its blocks, and that its state matches the state root",
                   "hanse storage verify /tmp/chain/node0",
                   [options](Format format) { return run_storage_verify(*options, format); });
  verify.add_option("DIR", options->node, "node directory")->required();
  verify.add_option("--group", options->restore.group, "verify only this group");
  add_skip_option(verify, options->skipped, {"history", "state", "channels"});

  Command& move =
      commands.add(storage, "move", "move a stopped node's ledgers between RocksDB and TiKV, and verify them",
                   "hanse storage move /tmp/chain/node0 --to tikv --tikv 127.0.0.1:2379",
                   [options](Format format) { return run_storage_move(*options, format); });
  move.add_option("DIR", options->node, "directory of a stopped node without a standby")->required();
  move.add_option("--to", options->engine, "the new storage engine")
      ->required()
      ->one_of_ignoring_case({"rocksdb", "tikv"});
  add_cluster_options(move, options->tikv);

  Command& rebuild =
      commands.add(storage, "rebuild-journal", "resume from the ledger in TiKV after the node's local journal was lost",
                   "hanse storage rebuild-journal /tmp/chain/node0",
                   [options](Format format) { return run_rebuild_journal(*options, format); });
  rebuild.add_option("DIR", options->node, "directory of a stopped node; it must contain the node's keys")->required();
  rebuild.add_option("--group", options->restore.group,
                     "rebuild only this group's journal, instead of all missing ones");
  rebuild.add_option("--prefix", options->restore.tikv_prefix,
                     "the ledger to resume from if TiKV has several, as listed by `hanse storage status`");
  add_risks(
      rebuild, options->restore.accepted,
      {{Risk::rollback, "voting resumes without an intact quorum; only if every member has lost its journal"},
       {Risk::absent_members, "members that are offline are not waited for, and blocks that only they have are lost"},
       {Risk::data_loss, "newer blocks in a backup or archive are abandoned"},
       {Risk::two_primaries, "the pair's process on the other machine may still run"}});

  Command& prune = commands.add(
      storage, "prune", "delete a stopped node's unused data from TiKV, after a restore or a move to RocksDB",
      "hanse storage prune /tmp/chain/node0", [options](Format) {
        return render_with(render_pruned, admin::prune_storage(options->node, options->cluster(), options->prune));
      });
  prune.add_option("DIR", options->node, "directory of a stopped node")->required();
  prune.add_option("--removed-group", options->prune.removed_group,
                   "instead, permanently delete the ledger of this group, after `hanse group remove`");
  add_risks(prune, options->prune.accepted,
            {{Risk::unseen_copy, "a stopped copy of this node's directory may need the data"},
             {Risk::data_loss, "no other database or backup has some of the blocks"}});
  add_cluster_options(prune, options->tikv);
}

}  // namespace hanse::cli
