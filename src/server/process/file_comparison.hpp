// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the files that a takeover needs and that differ between the two processes of a pair, even across machines. Each
// process sends the other a digest of each file (failover::SettingsOffer).
//
// Private keys are not compared. TakeoverCheck verifies that each one matches its certificate, and a standby with
// another node key cannot replicate at all. A file outside the process's directory may be specific to its machine, so
// it only has to exist.
//
// problems() is thread-safe. Call the other functions on the main thread.
#pragma once

#include <mutex>

#include "node/failover/messages.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::node {

class FileComparison {
 public:
  static constexpr TimeMs kGraceMs = 3'000;  // Commands and the exchange of settings remove most differences sooner.

  explicit FileComparison(std::string folder) : folder_(std::move(folder)) {}

  void receive(failover::Fingerprints other) { other_ = std::move(other); }  // An older release sends none.
  void update(TimeMs now_ms);                                                // Reads the files and compares them.
  const failover::Fingerprints& own() const { return own_; }
  std::vector<port::Problem> problems() const;

 private:
  const std::string folder_;
  failover::Fingerprints own_, other_;
  TimeMs equal_at_ms_ = 0;
  mutable std::mutex mutex_;  // Guards the next member.
  std::vector<std::string> differing_;
};

}  // namespace hanse::node
