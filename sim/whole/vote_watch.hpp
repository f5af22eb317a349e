// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Stands where messages leave a node and looks at its disk: a vote may leave only when its record, with the bodies that
// the record needs, would be there after a power cut right now; and a node never says two things for one (epoch, view,
// number), however often it crashed in between.
#pragma once

#include <map>
#include <tuple>

#include "node/group/peers/envelope.hpp"
#include "sim/whole/disk.hpp"
#include "sim/whole/violation.hpp"

namespace hanse::whole {

using NodeNumber = std::size_t;

class VoteWatch {
 public:
  VoteWatch(ordering::GroupName group, Violations& violations) : group_(std::move(group)), violations_(violations) {}
  void leaves(NodeNumber from, const ordering::Message& message, const DurableLog& disk);

  // Of a node with a standby: the disk of a primary that begins, in that epoch, holds the records of all that the node
  // has said, and of what its predecessor still says.
  void remember(NodeNumber from, const ordering::Message& message) { remembered_[from].push_back(message); }
  void check_successor(NodeNumber node, const DurableLog& disk, Epoch epoch);
  void check_successor(NodeNumber node, const ordering::Message& message, const DurableLog& disk, Epoch epoch);

 private:
  void check(NodeNumber from, const pbft::PrePrepare& vote, const DurableLog& disk);
  void check(NodeNumber from, const pbft::Prepare& vote, const DurableLog& disk);
  void check(NodeNumber from, const ordering::Commit& vote, const DurableLog& disk);
  void check(NodeNumber from, const pbft::ViewChange& message, const DurableLog& disk);
  void check(NodeNumber from, const pbft::NewView& message, const DurableLog& disk);
  void check(NodeNumber from, const raft::AppendEntry& message, const DurableLog& disk);
  void check(NodeNumber, const raft::AppendReply&, const DurableLog&) {}  // it promises nothing
  void check(NodeNumber from, const raft::TermMessage auto& vote, const DurableLog& disk) {
    if (vote.term > 0) view_recorded(from, "a vote", vote.epoch, vote.term, disk);
  }
  void once(NodeNumber from, const char* kind, Epoch epoch, View view, BlockNumber number, const Hash& said);
  void view_recorded(NodeNumber from, const char* kind, Epoch epoch, View view, const DurableLog& disk);

  const ordering::GroupName group_;
  Violations& violations_;
  std::map<std::tuple<NodeNumber, std::string, Epoch, View, BlockNumber>, Hash> said_;
  std::map<NodeNumber, std::vector<ordering::Message>> remembered_;
};

}  // namespace hanse::whole
