// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/backup.hpp"

#include <CLI/CLI.hpp>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/cli/command.hpp"
#include "management/cli/node_process.hpp"
#include "management/cli/site_standby.hpp"
#include "node/folder/channel_stores.hpp"
#include "node/folder/closed_group.hpp"
#include "node/folder/copy_request.hpp"

namespace hanse::cli {
namespace {

constexpr auto kCopiedWithin = std::chrono::seconds(60);

Answer report(const node::BackedUpGroups& groups, std::string_view folder, std::string_view verb) {
  Answer answer;
  JsonWriter json;
  json.begin_object().key("folder").text(folder).key("groups").begin_array();
  for (const node::BackedUpGroup& group : groups) {
    answer.text += fmt::format(
        "{}  {} up to block {} ({:.18}…){}\n", group.id, verb, group.number, to_hex0x(group.block),
        group.silent
            ? "; it votes again once the others have decided some 16 more blocks, or under Raft after an election"
            : "");
    json.begin_object()
        .key("group")
        .text(group.id)
        .key("block_number")
        .number(group.number)
        .key("block_hash")
        .hex(group.block);
    json.key("silent").boolean(group.silent).end_object();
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
  Result<node::BackedUpGroups> written;
  if (running_process(node_folder)) {
    written = node::write_backup(*config, to, [](const node::GroupFolder& group) {
      return node::request_copy(group.data_folder, kCopiedWithin);
    });
  } else {
    const auto lock = NodeLock::take(node_folder);  // so that nobody starts it meanwhile
    if (!lock) return pass(lock);
    written = node::write_backup(*config, to, node::copy_closed_store);
  }
  if (!written) return pass(written);
  if (!node::channel_stores_in(node_folder).empty())
    fmt::print(stderr, "warning: Fabric's channels are not in this backup: copy {}/fabric while the node is stopped\n",
               node_folder);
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
  const auto restored = node::restore_backup(from, *config, votes);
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
                    "let it vote at once: only where every member of the group is restored from a backup");
}

}  // namespace hanse::cli
