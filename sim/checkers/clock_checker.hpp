// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that no honest sealer helps to date the chain ahead of the machines' clocks.
#pragma once

#include "sim/checkers/knowledge.hpp"

namespace hanse::sim {

class ClockChecker {
 public:
  explicit ClockChecker(Knowledge& known) : known_(known) {}

  void on_clock_read(NodeNumber node, TimeMs wall_ms);
  void on_asked(NodeNumber node, const ordering::Message& message);

 private:
  // Returns true if the time is neither forced by the parent nor near one that a quorum's clocks have ever shown.
  bool is_unfounded(const ProposalHead& head) const;

  Knowledge& known_;
  std::map<NodeNumber, TimeMs> latest_ms_, highest_ms_;
  std::set<std::pair<NodeNumber, Hash>> prepared_;  // A Prepare is repeated without another look at the clock.
};

}  // namespace hanse::sim
