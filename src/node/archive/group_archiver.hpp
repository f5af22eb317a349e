// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Connects a group's archiver to its host and its network. Every node has one, because it also serves old blocks to the
// members that backfill.
#pragma once

#include <atomic>
#include <condition_variable>

#include "node/archive/running_group.hpp"
#include "node/group/group_host.hpp"
#include "node/index/group_index.hpp"

namespace hanse::node::archive {

class GroupArchiver {
 public:
  // `host` and `index` must outlive this object, and the host must stop before it is destroyed. If the host is a
  // placeholder, members are served from `damaged_ledger`.
  GroupArchiver(GroupHost& host, const GroupIndex& index, decltype(Network::send) send, ArchiverContext context,
                std::shared_ptr<const ledger::LedgerView> damaged_ledger = nullptr);

  // The host must run from start() until stop() has returned.
  void start();
  void stop();

  // These functions are thread-safe. passes() returns true if the message is not for the archiver.
  bool passes(const NodeId& from, Bytes& message);
  std::optional<port::Problem> problem() const;
  // Sends a request for old blocks, and waits for the response. Errors: timeout.
  Result<Bytes> ask(const NodeId& member, Bytes request, const std::stop_token& stop);

 private:
  GroupRoutes routes();
  std::vector<Hold> holds() const;
  Result<Bytes> request_blocks(BlockNumber last, const std::stop_token& stop);
  void serve(const NodeId& from, Bytes request);

  GroupHost& host_;
  const std::shared_ptr<const ledger::LedgerView> damaged_ledger_;
  const GroupIndex& index_;
  const decltype(Network::send) send_;
  const ArchiverContext context_;
  RunningGroup group_;
  std::atomic<int> serving_count_ = 0;
  std::size_t request_count_ = 0;

  std::mutex asking_;
  mutable std::mutex mutex_;  // Guards the four members below.
  std::optional<NodeId> awaited_;
  std::optional<Bytes> response_;
  std::condition_variable_any responded_;
  std::unique_ptr<Archiver> archiver_;
};

}  // namespace hanse::node::archive
