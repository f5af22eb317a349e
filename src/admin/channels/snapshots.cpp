// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/snapshots.hpp"

#include <fmt/ranges.h>

#include <filesystem>
#include <thread>

#include "admin/layout/chain_files.hpp"
#include "admin/process/node_pair.hpp"
#include "base/hex.hpp"
#include "fabric/snapshot/import.hpp"
#include "fabric/snapshot/join_progress.hpp"
#include "fabric/wire/snapshot.hpp"
#include "keys/encryption/file_stream.hpp"
#include "node/stores/encrypted_node.hpp"
#include "os/disk_usage.hpp"
#include "os/files.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr auto kSnapshotPollInterval = std::chrono::milliseconds(100);

Result<std::vector<std::uint64_t>> query_pending(LocalNetwork& network, const LocalNode& peer, const std::string& id) {
  const std::string response = TRY(network.call_snapshot_service(peer, kQueryPendingSnapshots, id));
  return decode_pending_snapshots(response);
}

bool is_encrypted_snapshot(const fs::path& directory) {
  const std::string state = directory / fmt::format("{}{}", kPublicStateFiles, kDataSuffix);
  return encryption::header_of_file(state).value_or(std::nullopt).has_value();
}

std::vector<CompletedSnapshot> list_completed(const node::ChannelFiles& files, const std::string& channel_id) {
  std::vector<CompletedSnapshot> all;
  std::error_code absent;
  for (fs::directory_iterator at(files.snapshots_folder() + "/completed/" + channel_id, absent), end; at != end;
       at.increment(absent))
    if (const auto metadata = read_snapshot_metadata(at->path()))
      all.push_back({metadata->last_block, at->path(), snapshot_hash(*metadata),
                     to_hex(as_bytes(metadata->commit_hash)), is_encrypted_snapshot(at->path())});
  std::ranges::sort(all, {}, &CompletedSnapshot::block);
  return all;
}

// Not even the peer knows a snapshot's size in advance, so the previous snapshot's size serves as the total until the
// new snapshot exceeds it.
Progress measure_unfinished_snapshot(const node::ChannelFiles& files, const std::string& id,
                                     std::uint64_t previous_bytes) {
  const std::uint64_t bytes = total_file_bytes(files.snapshots_folder() + "/temp/" + id);
  return {"writing the snapshot", ProgressUnit::bytes, bytes, bytes < previous_bytes ? previous_bytes : 0};
}

// The peer chooses the block, so its request is the one that was not pending before.
Result<void> take_snapshot_now(LocalNetwork& network, const LocalNode& peer, const std::string& id,
                               const OnProgress& on_progress) {
  const std::uint64_t height = TRY(network.height(peer, id));
  const auto before = TRY(query_pending(network, peer, id));
  const auto earlier = list_completed(peer.settings.files, id);
  const std::uint64_t previous_bytes = earlier.empty() ? 0 : total_file_bytes(earlier.back().directory);
  TRY(network.call_snapshot_service(peer, kGenerateSnapshot, id));
  while (true) {
    if (on_progress) on_progress(measure_unfinished_snapshot(peer.settings.files, id, previous_bytes));
    const auto pending = TRY(query_pending(network, peer, id));
    if (std::ranges::includes(before, pending)) break;
    std::this_thread::sleep_for(kSnapshotPollInterval);
  }
  const auto completed = list_completed(peer.settings.files, id);
  if (network.is_remote() || (!completed.empty() && completed.back().block + 1 >= height)) return {};
  return fail(Code::io, "the peer could not write the snapshot; for the cause, run: hanse doctor {}", peer.folder);
}

Result<std::vector<std::string>> channels_of_peer(LocalNetwork& network, const LocalNode& peer) {
  const std::string response = TRY(network.query_peer(peer, {"", "cscc", {"GetChannels"}}));
  const ChannelList list = TRY(decode<ChannelList>(response));
  std::vector<std::string> names;
  names.reserve(list.channels.size());
  for (const TextValue& channel : list.channels) names.push_back(channel.text);
  return names;
}

Result<node::ChannelFiles> joined_peer_files(const PeerChoice& choice, const std::string& channel_id) {
  auto files = TRY(stopped_peer_files(choice));
  if (std::ranges::count(channels_in(files.role_folder(node::kPeerRole)), channel_id) == 0)
    return fail(Code::not_found, "the peer has not joined the channel {}", channel_id);
  return files;
}

Result<const LocalNode*> choose_among(const std::vector<const LocalNode*>& nodes, const PeerChoice& choice,
                                      std::string_view role) {
  std::vector<std::string> names;
  for (const LocalNode* node : nodes) {
    names.push_back(admin::folder_name(node->folder));
    if (choice.node_name.empty() ? nodes.size() == 1 : names.back() == choice.node_name) return node;
  }
  if (nodes.empty()) return fail(Code::not_found, "{} has no {}", choice.folder, role);
  return fail(Code::bad_request, "choose {} {} with --node: {}", role == "peer" ? "a" : "an", role,
              fmt::join(names, ", "));
}

}  // namespace

Result<const LocalNode*> choose_peer(const LocalNetwork& network, const PeerChoice& choice) {
  return choose_among(network.peers(), choice, "peer");
}

Result<const LocalNode*> choose_orderer(const LocalNetwork& network, const PeerChoice& choice) {
  std::vector<const LocalNode*> orderers;
  for (const LocalNode& node : network.nodes())
    if (node.settings.orderer) orderers.push_back(&node);
  return choose_among(orderers, choice, "orderer");
}

Result<node::ChannelFiles> stopped_files(const LocalNetwork& network, const LocalNode& node) {
  if (network.is_remote()) return fail(Code::not_supported, "run this command on the node's host");
  if (node::running_process(node.settings.files.folder))
    return fail(Code::in_use, "the node is running; stop it first with: hanse chain stop {}", node.folder);
  return node.primary_files();
}

Result<node::ChannelFiles> stopped_peer_files(const PeerChoice& choice) {
  const auto network = TRY(LocalNetwork::open(choice.folder));
  const LocalNode* peer = TRY(choose_peer(*network, choice));
  return stopped_files(*network, *peer);
}

Result<PeerSnapshots> manage_snapshots(const SnapshotOptions& options, const OnProgress& on_progress) {
  const auto network = TRY(LocalNetwork::open(options.peer.folder, options.peer.signers));
  const LocalNode* peer = TRY(choose_peer(*network, options.peer));
  const std::string& id = options.channel_id;
  if (options.cancelled_block != 0) {
    TRY(network->call_snapshot_service(*peer, kCancelSnapshot, id, options.cancelled_block));
  } else if (options.block != 0) {
    TRY(network->call_snapshot_service(*peer, kGenerateSnapshot, id, options.block));
  } else if (!options.only_lists) {
    TRY(take_snapshot_now(*network, *peer, id, on_progress));
  }
  auto pending = TRY(query_pending(*network, *peer, id));
  return PeerSnapshots{std::move(pending), list_completed(peer->settings.files, id)};
}

Result<std::string> join_by_snapshot(const SnapshotJoinOptions& options, const OnProgress& on_progress) {
  if (options.hash.empty())
    return fail(Code::bad_request,
                "a snapshot is not signed, so pass --snapshot-hash and --commit-hash; ask several organisations for "
                "the hashes that `hanse channel snapshot --list` shows for this block");
  const auto network = TRY(LocalNetwork::open(options.peer.folder, options.peer.signers));
  const LocalNode* peer = TRY(choose_peer(*network, options.peer));
  const auto before = TRY(channels_of_peer(*network, *peer));
  const std::string directory = fs::absolute(options.directory);
  TRY(network->query_peer(*peer,
                          {"", "cscc", {"JoinChainByVerifiedSnapshot", directory, options.hash, options.commit_hash}}));
  while (true) {
    if (on_progress)
      on_progress(read_join_progress(peer->settings.files.snapshots_folder()).value_or(Progress{"joining"}));
    const std::string response = TRY(network->query_peer(*peer, {"", "cscc", {"JoinBySnapshotStatus"}}));
    if (!TRY(decode<JoinBySnapshotStatus>(response)).in_progress) break;
    std::this_thread::sleep_for(kSnapshotPollInterval);
  }
  const auto after = TRY(channels_of_peer(*network, *peer));
  for (const std::string& id : after)
    if (std::ranges::count(before, id) == 0) return id;
  const std::string failure = TRY(network->query_peer(*peer, {"", "cscc", {"JoinBySnapshotFailure"}}));
  return fail(Code::refused, "{}", failure.empty() ? "the peer restarted during the import; try again" : failure);
}

Result<std::string> leave_channel(const PeerChoice& choice, const std::string& channel_id) {
  const node::ChannelFiles files = TRY(joined_peer_files(choice, channel_id));
  const node::ChannelStore store{node::kPeerRole, channel_id};
  std::string kept = files.left_folder() + "/" + channel_id;
  std::error_code error;
  if (fs::exists(kept, error))
    return fail(Code::in_use, "{} remains from when the peer last left this channel; move or delete it first", kept);
  // Without its marker, the node does not report the database as lost. It writes the marker again if the move fails.
  fs::remove(files.mark_of(store), error);
  if (!error) fs::create_directories(files.left_folder(), error);
  if (!error) fs::rename(files.folder_of(store), kept, error);
  if (error) return fail(Code::io, "cannot move {} to {}: {}", files.folder_of(store), kept, error.message());
  TRY(sync_path(files.left_folder()));
  return kept;
}

Result<MovedBlocks> archive_channel(const ArchiveOptions& options, const OnProgress& on_progress) {
  const std::string& id = options.channel_id;
  const node::ChannelFiles files = TRY(joined_peer_files(options.peer, id));
  const auto locks = TRY(admin::lock_pair(files.folder));
  std::optional<std::uint64_t> newest;
  for (const admin::LocalProcess& member : admin::pair_members(files.folder))
    for (const CompletedSnapshot& one : list_completed({member.folder}, id))
      newest = std::max(newest.value_or(0), one.block);
  if (!newest || options.before > *newest)
    return fail(
        Code::refused,
        "only blocks before a snapshot can be archived, and the peer {}; start it and run `hanse channel snapshot`",
        newest ? fmt::format("has no snapshot after block {}", *newest) : "has no snapshot");
  const std::string database = files.folder_of({node::kPeerRole, id}), archive = fs::path(options.directory) / id;
  if (std::error_code error; fs::exists(node::keys_file_in(files.folder), error) || error) {
    fs::create_directories(archive, error);
    TRY(node::copy_keys_file(node::keys_file_in(files.folder), archive));
  }
  return archive_blocks(database, options.before != 0 ? options.before : *newest, archive, on_progress);
}

Result<MovedBlocks> unarchive_channel(const ArchiveOptions& options, const OnProgress& on_progress) {
  const std::string& id = options.channel_id;
  const node::ChannelFiles files = TRY(joined_peer_files(options.peer, id));
  const auto locks = TRY(admin::lock_pair(files.folder));
  return restore_blocks(files.folder_of({node::kPeerRole, id}), fs::path(options.directory) / id, on_progress);
}

}  // namespace hanse::fabric
