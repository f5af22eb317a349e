// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// All steps of quorum recovery (quorum_recovery.hpp) for one group whose stopped members are on this machine.
#pragma once

#include "node/folder/recovery/quorum_recovery.hpp"

namespace hanse::node {

struct GroupRecovery {
  enum class Outcome : std::uint8_t {
    unused,  // no member has voted yet
    intact,
    tolerated,  // the members in `lost` return by themselves
    recovered,
  };
  Outcome outcome = Outcome::intact;
  std::vector<const NodeConfig*> lost = {};
};

// Each of `nodes` lists the group. Nothing is changed unless some member has an intact log, and it may be repeated
// after an interruption. `loses_blocks` is as in StatementRequest. An error names the node that caused it.
Result<GroupRecovery> recover_group(std::span<const NodeConfig* const> nodes, const std::string& id, bool loses_blocks);

}  // namespace hanse::node
