// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse channel snapshot, join-snapshot, leave, archive, unarchive
#include "admin/channels/snapshots.hpp"
#include "cli/fabric/commands.hpp"
#include "cli/progress/progress_bar.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {
namespace {

Result<cli::Answer> channel_snapshot(const SnapshotOptions& options, cli::Format format) {
  cli::ProgressBar bar(format);
  const PeerSnapshots snapshots = TRY(manage_snapshots(options, bar.on_progress()));
  std::string text;
  Json json{{"completed", Json::array()}, {"pending", snapshots.pending}};
  for (const auto& [block, directory, hash, commit_hash, is_encrypted] : snapshots.completed) {
    text += fmt::format("block {}: {}\n  snapshot hash {}\n  commit hash   {}\n", block, directory, hash, commit_hash);
    if (is_encrypted) text += fmt::format("  encrypted; export it with: hanse encryption decrypt {} COPY\n", directory);
    json["completed"].push_back({{"block", block},
                                 {"directory", directory},
                                 {"snapshot_hash", hash},
                                 {"commit_hash", commit_hash},
                                 {"encrypted", is_encrypted}});
  }
  for (const std::uint64_t block : snapshots.pending) text += fmt::format("block {}: pending\n", block);
  if (text.empty())
    text = "no snapshot is pending; completed ones are in fabric/snapshots/completed on the peer's host";
  return cli::Answer{text, json.dump(-1, ' ', false, Json::error_handler_t::replace)};
}

void add_channel_snapshot(cli::Commands& commands, cli::Command& channel) {
  const auto options = std::make_shared<SnapshotOptions>();
  cli::Command& app = commands.add(channel, "snapshot", "take a snapshot of a peer's ledger, in Fabric's format",
                                   "hanse channel snapshot mychannel --dir /tmp/chain/node0",
                                   [options](cli::Format format) { return channel_snapshot(*options, format); });
  app.add_option("NAME", options->channel_id, "channel name")->required();
  add_peer_options(app, options->peer);
  add_sign_option(app, options->peer.signers);
  cli::Option* block =
      app.add_option("--block", options->block, "schedule the snapshot for this block (default: take it now)");
  cli::Option* cancel =
      app.add_option("--cancel", options->cancelled_block, "cancel the pending snapshot for this block")
          ->check(cli::Range(std::uint64_t{1}, std::numeric_limits<std::uint64_t>::max(), "BLOCK"))
          ->excludes(block);
  app.add_flag("--list", options->only_lists, "only list the completed and pending snapshots")
      ->excludes(block)
      ->excludes(cancel);
}

struct PeerAndArgument {
  PeerChoice peer;
  std::string argument;
};

Result<cli::Answer> channel_join_snapshot(const SnapshotJoinOptions& options, cli::Format format) {
  cli::ProgressBar bar(format);
  const std::string id = TRY(join_by_snapshot(options, bar.on_progress()));
  return cli::Answer{"the peer has joined " + id, Json{{"channel", id}}.dump()};
}

void add_channel_join_snapshot(cli::Commands& commands, cli::Command& channel) {
  const auto options = std::make_shared<SnapshotJoinOptions>();
  cli::Command& join =
      commands.add(channel, "join-snapshot", "join a running peer to a channel using a ledger snapshot",
                   "hanse channel join-snapshot /mnt/snapshots/mychannel/1000 --snapshot-hash HASH --commit-hash HASH "
                   "--dir /tmp/chain/node4",
                   [options](cli::Format format) { return channel_join_snapshot(*options, format); });
  join.add_option("SNAPSHOT", options->directory, "snapshot directory on the peer's machine")->required();
  join.add_option("--snapshot-hash", options->hash, "snapshot hash that other organisations report; required");
  join.add_option("--commit-hash", options->commit_hash, "commit hash that they report; required after block 0");
  add_peer_options(join, options->peer);
  add_sign_option(join, options->peer.signers);
}

Result<cli::Answer> channel_leave(const PeerAndArgument& options) {
  const std::string kept = TRY(leave_channel(options.peer, options.argument));
  return cli::Answer{fmt::format("the peer has left {}; its database is now in {}", options.argument, kept),
                     Json{{"database", kept}}.dump(-1, ' ', false, Json::error_handler_t::replace)};
}

Result<cli::Answer> moved_blocks_answer(std::string_view verb, const Result<MovedBlocks>& moved) {
  if (!moved) return pass(moved);
  return cli::Answer{
      fmt::format("{} {} block(s); the peer's first block is {}", verb, moved->count, moved->first_block),
      Json{{"blocks", moved->count}, {"first_block", moved->first_block}}.dump()};
}

void add_archive_commands(cli::Commands& commands, cli::Command& channel) {
  const auto options = std::make_shared<ArchiveOptions>();
  cli::Command& archive = commands.add(
      channel, "archive", "move a stopped peer's old blocks into files",
      "hanse channel archive mychannel /mnt/archive --dir /tmp/chain/node0", [options](cli::Format format) {
        cli::ProgressBar bar(format);
        return moved_blocks_answer("archived", archive_channel(*options, bar.on_progress()));
      });
  cli::Command& unarchive = commands.add(
      channel, "unarchive", "copy archived blocks back into a stopped peer",
      "hanse channel unarchive mychannel /mnt/archive --dir /tmp/chain/node0", [options](cli::Format format) {
        cli::ProgressBar bar(format);
        return moved_blocks_answer("restored", unarchive_channel(*options, bar.on_progress()));
      });
  for (cli::Command* app : {&archive, &unarchive}) {
    app->add_option("NAME", options->channel_id, "channel name")->required();
    app->add_option("ARCHIVE", options->directory, "archive directory")->required();
    add_peer_options(*app, options->peer);
  }
  archive
      .add_option("--below,--before", options->before,
                  "first block to keep (default: the block at which the latest snapshot was taken)")
      ->check(cli::Range(std::uint64_t{1}, std::numeric_limits<std::uint64_t>::max(), "BLOCK"));
}

}  // namespace

void add_sign_option(cli::Command& app, std::vector<std::string>& signers) {
  app.add_option("--sign", signers, "MSPID=DIR: sign as the administrator in this MSP directory; repeatable")
      ->allow_extra_args(false);
}

void add_peer_options(cli::Command& app, PeerChoice& peer) {
  app.add_option("--dir", peer.folder, "node, chain or organisation directory")->required();
  app.add_option("--node", peer.node_name, "node to act on, if the directory contains several peers");
}

void add_snapshot_commands(cli::Commands& commands, cli::Command& channel) {
  add_channel_snapshot(commands, channel);
  add_channel_join_snapshot(commands, channel);
  const auto options = std::make_shared<PeerAndArgument>();
  cli::Command& leave = commands.add(channel, "leave", "remove a stopped peer from a channel; its database is kept",
                                     "hanse channel leave mychannel --dir /tmp/chain/node4",
                                     [options](cli::Format) { return channel_leave(*options); });
  leave.add_option("NAME", options->argument, "channel name")->required();
  add_peer_options(leave, options->peer);
  add_archive_commands(commands, channel);
}

}  // namespace hanse::fabric
