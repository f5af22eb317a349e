// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The vote that every kind of consensus ends with: "this proposal gave this header here, and both are durable". A
// quorum of equal ones is a Certificate. When a replica may say so, and how much a quorum is, depends on the kind.
#pragma once

#include "protocol/proposal.hpp"

namespace hanse::ordering {

struct GroupName {  // what every digest is bound to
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
