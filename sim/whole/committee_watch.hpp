// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares a governed group with the model of its rules: the result of each request in chain order, the configuration
// after each block, and the nodes' responses to committee queries.
#pragma once

#include <unordered_map>

#include "sim/whole/committee_model.hpp"
#include "sim/whole/probes.hpp"
#include "sim/whole/vote_watch.hpp"

namespace hanse::whole {

std::string text_of(const Deed& deed);  // for the trace

class CommitteeWatch {
 public:
  CommitteeWatch(Violations& violations, Probes& probes) : violations_(violations), probes_(probes) {}

  // While the chain runs.
  void asked(const Hash& transaction, Deed deed) { deeds_.emplace(transaction, std::move(deed)); }
  void told(NodeNumber node, BlockNumber at, std::optional<std::uint64_t> proposal, Bytes answer) {
    told_[at].push_back({node, proposal, std::move(answer)});  // of getProposalStatus, or getCommitteeInfo
  }

  // These are called during the final serial execution. They do nothing if the group has no committee.
  void begin(const Genesis& genesis);
  void begin_block(BlockNumber number);
  void ran(const Transaction& tx, const Receipt& receipt);
  void end_block(BlockNumber number, const GroupConfig& next);

 private:
  struct Told {
    NodeNumber node;
    std::optional<std::uint64_t> proposal;
    Bytes answer;
  };
  void compare(const Deed& deed, const Receipt& receipt);
  void count(const CommitteeModel::Counts& before, const CommitteeModel::Counts& after);

  Violations& violations_;
  Probes& probes_;
  std::unordered_map<Hash, Deed> deeds_;  // looked up only
  std::map<BlockNumber, std::vector<Told>> told_;
  std::optional<CommitteeModel> model_;
};

}  // namespace hanse::whole
