// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a PBFT replica writes into its log before it votes (docs/CONSENSUS.md, "Durability").
#pragma once

#include "scheduling/ordering/pbft/messages.hpp"

namespace hanse::ordering::pbft {

struct VoteBound {  // no PrePrepare or Prepare of (epoch, view) has left for a number above this one
  Epoch epoch = 0;
  View view = 0;
  BlockNumber number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.epoch), field(2, self.view), field(3, self.number); }
};
struct PreparedRecord {  // stands before a Commit leaves. The host stores the bodies with it.
  Proposal proposal;
  PreparedCertificate prepared;
  Hash header;  // the header hash voted
  static void fields(auto& self, auto&& field) {
    field(1, self.proposal), field(2, self.prepared), field(3, self.header);
  }
};
struct EarlierLife {  // of a replica whose log was lost: it may have decided up to this number in `epoch`
  Epoch epoch = 0;
  BlockNumber number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.epoch), field(2, self.number); }
};
struct ViewRecord {  // before anything of (epoch, view) leaves; with the NewView when entered by one
  Epoch epoch = 0;
  View view = 0;
  std::optional<NewView> entered_by;
  std::optional<View> stated_from =
      {};  // the highest view before, when a statement promised this one (quorum_recovery.hpp)
  std::optional<EarlierLife> earlier_life = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.epoch), field(2, self.view), field(3, self.entered_by), field(4, self.stated_from);
    field(5, self.earlier_life);
  }
};

}  // namespace hanse::ordering::pbft
