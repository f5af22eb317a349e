// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The final vote of every consensus kind: the proposal produced this header, and both are durable at the voter. A
// quorum of equal Commits is a Certificate. Each kind defines when a replica may vote and the size of a quorum.
#pragma once

#include "protocol/proposal.hpp"

namespace hanse::ordering {

// Every digest is bound to this name.
struct GroupName {
  Suite suite = Suite::standard;
  std::string chain_id;
  std::string group_id;
};

struct Commit {
  Epoch epoch = 0;
  View view = 0;
  BlockNumber number = 0;
  Hash proposal;
  Hash header;
  bool operator==(const Commit&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.epoch), field(2, self.view), field(3, self.number), field(4, self.proposal), field(5, self.header);
  }
};

Hash commit_digest(const GroupName& group, const Commit& vote);

}  // namespace hanse::ordering
