// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Simulates a total power failure that destroys some disks: fewer than a quorum, but usually more than the group
// tolerates. Before restarting, operators copy statements from the surviving nodes to the others, as with `hanse
// recover` (node/group/statements.hpp).
#pragma once

#include "node/group/statements.hpp"
#include "sim/whole/vote_watch.hpp"

namespace hanse::whole {

class World;

class LostDisks {
 public:
  explicit LostDisks(World& world) : world_(world) {}
  void happen();

 private:
  using Statements = std::vector<node::SignedStatement>;

  std::vector<NodeNumber> choose();
  void begin_again(NodeNumber node);
  void go_on();
  Statements ask_others(std::optional<View> view);
  std::unique_ptr<node::StoppedGroup> open(NodeNumber node);
  bool is_lost(NodeNumber node) const;

  World& world_;
  std::vector<ordering::LostLog> lost_;
};

}  // namespace hanse::whole
