// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "protocol/types.hpp"

namespace hanse::ordering {

// Marks a ledger that was restored from a backup while no quorum of intact sealers is left (restore_barrier.hpp).
struct RestoredBackup {
  BlockNumber number = 0;     // the last block in the backup
  Epoch epoch_min = 0;        // an epoch that other members are known to have reached
  bool skips_absent = false;  // the operator accepts the loss of blocks that only absent sealers have
  static void fields(auto& self, auto&& field) {
    field(1, self.number);
    field(2, self.epoch_min);
    field(3, self.skips_absent);
  }
};

}  // namespace hanse::ordering
