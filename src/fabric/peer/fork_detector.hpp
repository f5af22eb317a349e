// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares what other peers report about their blocks with this peer's ledger.
//
// A difference does not show which peer is wrong, and a report may be false. Any difference therefore raises an alarm,
// but this peer must stop only if it differs from most organisations. The detector has no clock and does no I/O.
#pragma once
#include <functional>

#include "fabric/config/channel_config.hpp"
#include "fabric/validator/commit_summary.hpp"
#include "protocol/types.hpp"

namespace hanse::fabric {

class ForkDetector {
 public:
  static constexpr TimeMs kForgetAfterMs = 60'000;
  static constexpr std::size_t kPeersPerOrganisationMax = 100;
  static constexpr std::size_t kWaitingMax = 64;  // Per peer. Further reports about later blocks are dropped.

  // Returns this peer's own summary of a block, or nothing if it has not committed the block.
  using Lookup = std::function<std::optional<CommitSummary>(std::uint64_t block)>;

  explicit ForkDetector(Lookup own) : own_(std::move(own)) {}

  // Records a report of an authenticated peer. A report about a later block waits until this peer has that block.
  void record_report(const Identity& peer, const std::string& address, CommitSummary report, TimeMs now_ms);
  // Compares the waiting reports, and forgets peers that have stopped reporting.
  void update(TimeMs now_ms);

  std::vector<std::string> differences() const;  // Returns one description for each peer that differs.
  // Returns true if at least two peers differ, and more than half of the organisations do. An organisation differs if
  // more of its peers differ than agree.
  bool is_outvoted(std::span<const Organisation> organisations) const;

 private:
  struct Reporter {
    std::string address;
    TimeMs heard_ms = 0;
    std::map<std::uint64_t, CommitSummary> waiting;  // By block number.
    std::optional<CommitSummary> compared;
    std::string difference;  // Empty unless `compared` differs from this peer's ledger.
  };

  void compare_waiting(Reporter& reporter) const;

  const Lookup own_;
  std::map<std::string, std::map<Hash, Reporter>> reporters_;  // By MSP id and certificate fingerprint.
};

}  // namespace hanse::fabric
