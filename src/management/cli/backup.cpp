// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <CLI/CLI.hpp>
#include <filesystem>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/cli/command.hpp"
#include "management/cli/node_pair.hpp"
#include "node/folder/closed_group.hpp"
#include "node/folder/group_status.hpp"
#include "node/folder/ledger_location.hpp"
#include "node/folder/open_store.hpp"
#include "node/process/channels.hpp"

namespace hanse::cli {
namespace {

std::string line_of(const std::string& name, std::string_view verb, std::uint64_t number, const Hash& block,
                    bool silent, bool waits_for_members) {
  std::string line = fmt::format("{}  {} up to block {} ({:.18}…)", name, verb, number, to_hex0x(block));
  if (silent)
    line += "; it votes again once the others have decided some 16 more blocks, or under Raft after an election";
  if (waits_for_members) line += "; it votes once the other members run and it has their blocks";
  return line + "\n";
}

Answer report(const node::BackedUp& all, std::string_view folder, std::string_view verb) {
  Answer answer;
  JsonWriter json;
  json.begin_object().key("folder").text(folder).key("groups").begin_array();
  for (const std::string& id : all.kept) answer.text += id + "  has a database, which was left unchanged\n";
  for (const node::BackedUpGroup& group : all.groups) {
    answer.text += line_of(group.id, verb, static_cast<std::uint64_t>(group.number), group.block, group.silent,
                           group.waits_for_members);
    json.begin_object()
        .key("group")
        .text(group.id)
        .key("block_number")
        .number(group.number)
        .key("block_hash")
        .hex(group.block);
    json.key("silent").boolean(group.silent).end_object();
  }
  json.end_array().key("channels").begin_array();
  for (const auto& [store, number, block, silent, waits_for_members] : all.channels) {
    answer.text += line_of(fmt::format("channel {}, its {}", store.id, store.role), verb, number, block, silent,
                           waits_for_members);
    json.begin_object().key("channel").text(store.id).key("role").text(store.role).key("block_number").number(number);
    json.key("block_hash").hex(block).key("silent").boolean(silent).end_object();
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> back_up_process(const std::string& node_folder, const std::string& to) {
  if (stands_by(process_at(node_folder, Role::node)))
    return fail(Code::refused, "{} stands by: back up the primary, on its machine", node_folder);
  const auto config = node::load_node_config(node_folder);
  if (!config) return pass(config);
  if (const auto local = node::check_ledger_is_local(*config); !local) return pass(local);
  if (config->storage == node::StorageEngine::memory)
    return fail(Code::not_supported, "{} keeps its blocks in memory: there is nothing to back up", node_folder);
  Result<node::BackedUp> written;
  if (running_process(node_folder)) {
    written = node::back_up_node(*config, to, true);
  } else {
    const auto lock = NodeLock::take(node_folder);  // so that nobody starts it meanwhile
    if (!lock) return pass(lock);
    written = node::back_up_node(*config, to, false);
  }
  if (!written) return pass(written);
  const node::ChannelFiles channels{node_folder};
  for (const node::ChannelStore& store : channels.lost())
    fmt::print(stderr, "warning: {} is gone, and not in this backup\n", channels.folder_of(store));
  return report(*written, to, "backed up");
}

Result<Answer> back_up(const std::string& node_folder, const std::string& to) {
  const auto current = current_member(node_folder);
  if (!current) return pass(current);
  if (!current->warning.empty()) fmt::print(stderr, "warning: {}\n", current->warning);
  return back_up_process(current->node.folder, to);
}

// A restored member of a pair leads only after a promotion, which overwrites the other member's databases.
std::string step_after_restore(const node::NodeConfig& config, const node::BackedUpGroups& restored) {
  if (!config.failover.port) return "";
  for (const LocalProcess& member : pair_members(config.folder)) {
    const auto other = node::load_node_config(member.folder);
    if (std::error_code ignored; !other || std::filesystem::equivalent(member.folder, config.folder, ignored)) continue;
    for (const node::BackedUpGroup& group : restored)
      if (const auto* same = node::find_group(*other, group.id);
          same != nullptr && !node::is_given_up(same->data_folder))
        return fmt::format(
            "warning: this node has a standby, and {} may be newer than the backup. Do not promote the "
            "restored copy: see docs/MAX.md, \"When neither leads\"",
            same->data_folder);
  }
  return fmt::format("This node has a standby. If both members lost these databases: hanse site promote {} --votes",
                     config.folder);
}

// Databases that both members of a pair have lost belong with the remaining ones of the member that led last.
Result<node::NodeConfig> restore_target(const std::string& node_folder) {
  const auto later = later_leader(node_folder);
  auto named = node::load_node_config(node_folder);
  const auto leader = named && later ? node::load_node_config(later->folder) : named;
  if (!leader) return leader;
  const auto is_lost = [&](const node::GroupFolder& group) {
    const node::GroupFolder* copy = node::find_group(*named, group.id);
    if (copy != nullptr && !node::is_given_up(copy->data_folder)) return false;
    return group.status == node::GroupStatus::running && node::is_given_up(group.data_folder);
  };
  return std::ranges::any_of(leader->groups, is_lost) || !node::check_no_partial_restore(*leader) ? leader : named;
}

void warn_of_channels(const node::ChannelFiles& files, const node::BackedUpChannels& restored) {
  for (const node::ChannelStore& store : files.lost())
    fmt::print(stderr,
               "warning: {} was not restored: the backup lacks it, or predates the channel's other consenters. Restore "
               "a newer backup, or join the channel again: see docs/FABRIC.md, \"Backups\"\n",
               files.folder_of(store));
  for (const node::BackedUpChannel& one : restored)
    if (one.store.role == node::kOrdererRole && !one.silent && !one.waits_for_members)
      fmt::print(stderr,
                 "warning: the orderer of channel {} waits for no other consenter. If consenters were added after the "
                 "backup, do not start it: see docs/FABRIC.md, \"Backups\"\n",
                 one.store.id);
}

Result<Answer> restore(const std::string& from, const std::string& node_folder, const node::RestoreOptions& options) {
  const auto config = restore_target(node_folder);
  if (!config) return pass(config);
  if (const auto local = node::check_ledger_is_local(*config); !local) return pass(local);
  if (config->storage == node::StorageEngine::memory)
    return fail(Code::not_supported, "{} keeps its blocks in memory: set [storage] engine = rocksdb first",
                node_folder);
  const auto locks = lock_pair(node_folder);
  if (!locks) return pass(locks);
  const auto restored = node::restore_node(from, *config, options);
  if (!restored) return pass(restored);
  for (const std::string& id : restored->missing)
    fmt::print(stderr,
               "warning: group {} has no database and is not in this backup: restore another backup, or see "
               "docs/OPERATIONS.md, \"A disk was lost\"\n",
               id);
  if (options.group.empty()) warn_of_channels({config->folder}, restored->channels);
  Answer answer = report(*restored, node_folder, "restored");
  answer.text += step_after_restore(*config, restored->groups);
  return answer;
}

}  // namespace

void add_backup(Commands& commands) {
  struct Options {
    std::string node, backup;
    node::RestoreOptions restore;
  };
  auto options = std::make_shared<Options>();
  CLI::App& backup = commands.add(commands.root(), "backup",
                                  "copy the blocks of a node, which may run, into a new folder, and check the copy",
                                  "hanse backup /tmp/chain/node0 /mnt/backups/node0-monday",
                                  [options](Format) { return back_up(options->node, options->backup); });
  backup.add_option("DIR", options->node, "the node's folder")->required();
  backup.add_option("TO", options->backup, "a new or empty directory, on another disk")->required();
  CLI::App& restored = commands.add(commands.root(), "restore", "let a node that lost its blocks begin from its backup",
                                    "hanse restore /mnt/backups/node0-monday /tmp/chain/node0", [options](Format) {
                                      return restore(options->backup, options->node, options->restore);
                                    });
  restored.add_option("FROM", options->backup, "what `hanse backup` wrote")->required();
  restored.add_option("DIR", options->node, "the node's folder, with its keys; the node does not run")->required();
  restored.add_option("--group", options->restore.group, "restore only this group, instead of all missing databases");
  restored.add_flag("--votes", options->restore.votes,
                    "every member of the group or channel is being restored: continue from the newest backup");
  restored.add_flag("--skip-absent", options->restore.skips_absent,
                    "do not wait for sealers that will never return; blocks that only they have are lost");
}

}  // namespace hanse::cli
