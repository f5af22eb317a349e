// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <CLI/CLI.hpp>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/cli/command.hpp"
#include "management/cli/node_process.hpp"
#include "management/cli/site_standby.hpp"
#include "node/folder/closed_group.hpp"
#include "node/process/channels.hpp"

namespace hanse::cli {
namespace {

std::string line_of(const std::string& name, std::string_view verb, std::uint64_t number, const Hash& block,
                    bool silent) {
  return fmt::format(
      "{}  {} up to block {} ({:.18}…){}\n", name, verb, number, to_hex0x(block),
      silent ? "; it votes again once the others have decided some 16 more blocks, or under Raft after an election"
             : "");
}

Answer report(const node::BackedUp& all, std::string_view folder, std::string_view verb) {
  Answer answer;
  JsonWriter json;
  json.begin_object().key("folder").text(folder).key("groups").begin_array();
  if (all.groups.empty() && verb == "restored") answer.text = "the groups have their stores, which stay as they are\n";
  for (const node::BackedUpGroup& group : all.groups) {
    answer.text += line_of(group.id, verb, static_cast<std::uint64_t>(group.number), group.block, group.silent);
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
  for (const auto& [store, number, block, silent] : all.channels) {
    answer.text += line_of(fmt::format("channel {}, its {}", store.id, store.role), verb, number, block, silent);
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
  const auto later = later_leader(node_folder);
  return back_up_process(later ? later->folder : node_folder, to);
}

Result<Answer> restore(const std::string& from, const std::string& node_folder, bool votes) {
  const auto config = node::load_node_config(node_folder);
  if (!config) return pass(config);
  if (const auto local = node::check_ledger_is_local(*config); !local) return pass(local);
  const auto lock = NodeLock::take(node_folder);
  if (!lock) return pass(lock);
  const auto restored = node::restore_node(from, *config, votes);
  if (!restored) return pass(restored);
  return report(*restored, node_folder, "restored");
}

}  // namespace

void add_backup(Commands& commands) {
  struct Options {
    std::string node, backup;
    bool votes = false;
  };
  auto options = std::make_shared<Options>();
  CLI::App& backup = commands.add(commands.root(), "backup",
                                  "copy the blocks of a node, which may run, into a new folder, and check the copy",
                                  "hanse backup /tmp/chain/node0 /mnt/backups/node0-monday",
                                  [options](Format) { return back_up(options->node, options->backup); });
  backup.add_option("DIR", options->node, "the node's folder")->required();
  backup.add_option("TO", options->backup, "a folder that is not there yet, on another disk")->required();
  CLI::App& restored = commands.add(commands.root(), "restore", "let a node that lost its blocks begin from its backup",
                                    "hanse restore /mnt/backups/node0-monday /tmp/chain/node0", [options](Format) {
                                      return restore(options->backup, options->node, options->votes);
                                    });
  restored.add_option("FROM", options->backup, "what `hanse backup` wrote")->required();
  restored.add_option("DIR", options->node, "the node's folder, with its keys; the node does not run")->required();
  restored.add_flag("--votes", options->votes,
                    "let it vote at once: only where every member of the group or channel is restored from a backup");
}

}  // namespace hanse::cli
