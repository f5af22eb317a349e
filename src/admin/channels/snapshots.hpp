// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Takes ledger snapshots at a peer, joins it to a channel with one, and makes it leave a channel. Each function acts on
// one peer: that of the directory `folder`, or the one called `node_name` if the directory has several.
#pragma once
#include "admin/channels/local_network.hpp"
#include "fabric/snapshot/block_archive.hpp"

namespace hanse::fabric {

struct PeerChoice {
  std::string folder, node_name;
  std::vector<std::string> signers = {};  // As for LocalNetwork::open().
};

Result<const LocalNode*> choose_peer(const LocalNetwork& network, const PeerChoice& choice);
Result<const LocalNode*> choose_orderer(const LocalNetwork& network, const PeerChoice& choice);
// Errors: in_use (the node is running), not_found, not_supported (a remote node).
Result<node::ChannelFiles> stopped_files(const LocalNetwork& network, const LocalNode& node);
Result<node::ChannelFiles> stopped_peer_files(const PeerChoice& choice);

struct SnapshotOptions {
  PeerChoice peer;
  std::string channel_id;
  std::uint64_t block = 0;  // 0 means the newest block, and waits until the snapshot is written.
  std::uint64_t cancelled_block = 0;
  bool only_lists = false;
};

struct CompletedSnapshot {
  std::uint64_t block = 0;
  std::string directory, hash, commit_hash;  // The hashes are in hex.
  bool is_encrypted = false;
};

struct PeerSnapshots {
  std::vector<std::uint64_t> pending;
  std::vector<CompletedSnapshot> completed;  // Empty for a peer on another machine.
};

// Requests or cancels a snapshot, and returns the channel's snapshots afterwards. Errors: those of the peer.
Result<PeerSnapshots> manage_snapshots(const SnapshotOptions& options, const OnProgress& on_progress = {});

struct SnapshotJoinOptions {
  PeerChoice peer;
  std::string directory;          // A path on the peer's machine.
  std::string hash, commit_hash;  // As other peers report them. A snapshot of block 0 has no commit hash.
};

// Makes the running peer join by the snapshot, if it has the given hashes. Waits until the peer has joined, and returns
// the channel's name. Errors: bad_request (no hash), those of the peer, refused (the import failed).
Result<std::string> join_by_snapshot(const SnapshotJoinOptions& options, const OnProgress& on_progress = {});

// Moves the channel's database out of a stopped peer, and returns its new path. The node's orderer is not affected.
// Errors: in_use (the node is running, or the new path exists), not_found, not_supported (a remote peer), io.
Result<std::string> leave_channel(const PeerChoice& choice, const std::string& channel_id);

struct ArchiveOptions {
  PeerChoice peer;
  std::string channel_id;
  std::string directory;     // The files are in a subdirectory that is named after the channel.
  std::uint64_t before = 0;  // 0 means the block of the peer's newest snapshot.
};

// These move a stopped peer's blocks to and from an archive. The node's orderer is not affected. Errors: those of
// leave_channel() and of block_archive.hpp; refused if the peer has no snapshot that covers the blocks.
Result<MovedBlocks> archive_channel(const ArchiveOptions& options, const OnProgress& on_progress = {});
Result<MovedBlocks> unarchive_channel(const ArchiveOptions& options, const OnProgress& on_progress = {});

}  // namespace hanse::fabric
