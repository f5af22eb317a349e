// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the files and settings that a takeover needs and that differ between the two processes of a pair, even across
// machines. Each process sends the other a digest of each one (failover::SettingsOffer).
//
// Whatever decides who may connect must be equal, wherever it is stored. A process's own certificates only have to
// exist, because each machine may have its own. Private keys are not compared: the standby loads them (TakeoverCheck).
//
// problems() is thread-safe. Call the other functions on the main thread.
#pragma once

#include <mutex>

#include "access/auth/policy/policy_files.hpp"
#include "node/config/node_config.hpp"
#include "server/standby/stale_access.hpp"

namespace hanse::node {

// Returns the files that decide who may connect, as the process would have them after a reload. An invalid policy
// leaves `in_force` in place.
std::vector<AccessFile> read_access_files(const NodeConfig& config, const auth::PolicyFiles& in_force);

class FileComparison {
 public:
  static constexpr TimeMs kGraceMs = 3'000;  // Commands and the exchange of settings remove most differences sooner.

  explicit FileComparison(std::string folder) : folder_(std::move(folder)) {}

  void receive(failover::Fingerprints other) { other_ = std::move(other); }
  // Reads the files and compares them. Without a link it reports nothing, because the other's files may have changed.
  void update(TimeMs now_ms, bool is_primary, bool is_linked);
  const failover::Fingerprints& own() const { return own_; }
  std::string unsafe_differences() const;  // Compares with what the other process sent last, however long ago.
  std::vector<port::Problem> problems() const;

 private:
  const std::string folder_;
  failover::Fingerprints own_, other_;
  TimeMs equal_at_ms_ = 0;
  mutable std::mutex mutex_;  // Guards the next member.
  std::vector<port::Problem> problems_;
};

}  // namespace hanse::node
