// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The power fails everywhere, and some disks do not come back: fewer than a quorum, mostly more than the group
// tolerates. Then its people carry statements from those that kept theirs to the others, as `hanse recover` does
// (node/group/statements.hpp), before they start the nodes again.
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
