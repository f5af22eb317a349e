// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks every honest consenter's blocks as a peer would receive them. Each number has one block, across consenters and
// over time. A block links to its parent, satisfies BlockValidation, respects the configured batch size, and contains
// only valid envelopes that a client submitted, each once.
#pragma once

#include "sim/channel/organisations.hpp"
#include "sim/whole/violation.hpp"

namespace hanse::channel {

class BlockWatch {
 public:
  explicit BlockWatch(const ChannelHistory& history);

  void submitted(const std::string& envelope) { waiting_.insert(envelope); }  // a transaction without a flaw
  void check(NodeNumber node, std::uint64_t number, const Result<std::string>& bytes);

  std::uint64_t height() const { return chain_.size(); }
  std::size_t sequence() const { return chain_.back().sequence; }
  const fabric::ChannelConfig& config() const { return *history_.configs[sequence()]; }
  const std::optional<sim::Violation>& violation() const { return violations_.first(); }
  const std::set<std::string>& waiting() const { return waiting_; }  // submitted, and in no block

 private:
  struct Link {
    std::string hash;
    std::size_t sequence = 0;  // of the configuration after it
    std::uint64_t last_config = 0;
  };
  void extend(const fabric::Block& block);
  void check_limits(const fabric::Block& block);
  void check_signatures(NodeNumber node, const fabric::Block& block);

  const ChannelHistory& history_;
  whole::Violations violations_;
  std::vector<Link> chain_;
  std::set<std::string> waiting_;
};

}  // namespace hanse::channel
