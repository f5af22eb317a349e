// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Joins a channel by snapshot, one at a time. A job fills a temporary database, which gets the channel's name only when
// it is complete, so a crash or an error leaves the peer as it was. Use it only on the loop.
#pragma once
#include <stop_token>

#include "fabric/peer/peer_context.hpp"
#include "fabric/snapshot/format.hpp"
#include "fabric/wire/snapshot.hpp"

namespace hanse::fabric {

class SnapshotJoin {
 public:
  using OpenChannel = std::function<Result<void>(const std::string& channel_id)>;

  // Deletes what an interrupted join has left. `open` is called for each new database. `context` must outlive this.
  SnapshotJoin(PeerContext& context, OpenChannel open);
  ~SnapshotJoin() { stop_.request_stop(); }

  // In hex. The snapshot hash does not cover the commit hash.
  struct Hashes {
    std::string snapshot, commit;
  };

  // Checks the snapshot's metadata and starts the job. Errors: in_use, refused (the hashes are not the expected ones),
  // and those of read_snapshot_metadata().
  Result<void> start(const std::string& directory, const std::optional<Hashes>& expected);

  JoinBySnapshotStatus status() const { return {!directory_.empty(), directory_}; }
  bool is_joining(const std::string& channel_id) const { return !directory_.empty() && channel_id == channel_id_; }
  // Returns the error of the last join, or "" if it succeeded.
  const std::string& failure() const { return failure_; }

 private:
  Result<void> build_store(const std::string& directory, const SnapshotMetadata& metadata) const;
  void discard_store() const;
  void finish(Result<void> built);

  PeerContext& context_;
  const OpenChannel open_;
  std::string directory_, channel_id_, failure_;
  std::stop_source stop_;
  std::unique_ptr<node::Jobs> jobs_;  // Destroyed first, which waits for the job.
};

}  // namespace hanse::fabric
