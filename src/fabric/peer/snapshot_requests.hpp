// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel's pending snapshot requests. When a requested block is published, a job writes the snapshot from that
// block's view, while the channel keeps committing. Use it only on the loop.
//
// A request is an empty file, so it survives a restart. A snapshot appears under its final name only when it is
// complete. If the node stops while it writes one, and has already committed later blocks, that request fails.
#pragma once
#include <set>
#include <stop_token>

#include "fabric/peer/peer_context.hpp"
#include "fabric/validator/committer.hpp"

namespace hanse::fabric {

class SnapshotRequests {
 public:
  // Loads the saved requests. It must be constructed before the committer receives a block. All references must outlive
  // this object, and the caller keeps `state` up to date.
  SnapshotRequests(PeerContext& context, const ChannelState& state, Committer& committer, Log log);
  ~SnapshotRequests() { stop_.request_stop(); }

  // Requests a snapshot after block `number`, or after `newest` if that is 0. `newest` is the last block that was
  // pushed to the committer. Errors, with Fabric's texts: bad_request, in_use, io.
  Result<void> add(std::uint64_t number, std::uint64_t newest);
  Result<void> cancel(std::uint64_t number);  // Errors: not_found, in_use (it is being written), io.
  void on_published();

  const std::set<std::uint64_t>& pending() const { return pending_; }  // Includes those that are being written.
  const std::string& failure() const { return failure_; }  // Returns the last error, or "" after a later success.

 private:
  void start_writing(std::uint64_t number);
  void finish(std::uint64_t number, const Result<std::string>& hash);
  std::string path_of(std::string_view kind, std::uint64_t number) const;

  PeerContext& context_;
  const ChannelState& state_;
  Committer& committer_;
  const Log log_;
  std::set<std::uint64_t> pending_, writing_;
  std::string failure_;
  std::stop_source stop_;
  std::unique_ptr<node::Jobs> jobs_;  // Destroyed first, which waits for the jobs.
};

}  // namespace hanse::fabric
