// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks what honest nodes say about the age of their heads (scheduling/group/head_check.hpp): at the time that a node
// names, no later block was final. A node that calls its head current names a time within the last ten seconds.
#pragma once

#include "sim/checkers/knowledge.hpp"

namespace hanse::sim {

class HeadChecker {
 public:
  explicit HeadChecker(Knowledge& known);

  void on_final(TimeUs now) { final_at_.push_back(now); }  // Call it for each block in order.
  // A node cannot always tell how long a report took to reach it, in the network or while the node was paused.
  void on_network_delay(NodeNumber to, TimeUs delay);
  void on_pause(NodeNumber node, TimeUs duration) { paused_[node] += duration; }
  void check(NodeNumber node, const group::GroupStatus& status, TimeUs now);

 private:
  Knowledge& known_;
  std::vector<TimeUs> final_at_{0};         // by block number
  std::vector<TimeUs> delay_max_, paused_;  // by node
};

}  // namespace hanse::sim
