// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Repairs one running group's database on a thread of its own, and keeps trying until it succeeds. The group must then
// restart, which installs the result.
#pragma once

#include <atomic>
#include <mutex>
#include <thread>

#include "node/group/group_host.hpp"
#include "node/repair/rebuild.hpp"

namespace hanse::node::repair {

struct RepairContext {
  StorePlace place;
  BlockSources sources;
  bool is_in_pair = false;               // A standby cannot follow a rebuilt database.
  std::optional<DamagedLedger> damaged;  // Set if the host is a placeholder.
  Log log;
};

class Repairer {
 public:
  // `host` must outlive this object.
  Repairer(GroupHost& host, RepairContext context) : host_(host), context_(std::move(context)) {}

  // Starts the thread if there is damage. Returns true once the group must restart. Only one thread may call it.
  bool poll();
  const std::string& folder() const { return context_.place.folder; }
  void stop() { thread_ = {}; }
  std::optional<port::Problem> problem() const;  // Says what the repair is doing or waiting for. Thread-safe.

 private:
  bool may_rebuild() const;
  void run(const std::stop_token& stop);
  Result<void> repair(const std::stop_token& stop);
  Result<void> give_up(const Error& damage);
  void report(std::string text);

  GroupHost& host_;
  const RepairContext context_;
  std::size_t dispensable_count_ = 0;  // Consecutive attempts at which the other sealers had a quorum.
  std::atomic<bool> is_done_ = false;
  mutable std::mutex mutex_;  // Guards `status_`.
  std::string status_;
  std::jthread thread_;
};

}  // namespace hanse::node::repair
