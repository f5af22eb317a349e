// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Works out what stopping an orderer does to the quorums of its Fabric channels.
//
// An orderer reports its margin: the consenters that vote, minus the quorum of the channel's current configuration. The
// margin counts consenters that are still catching up, so this organisation's are subtracted. If the orderer reports no
// margin, because its release is too old or it does not respond, another orderer's margin is used. Failing that, the
// stop is safe only if the organisation's other orderers are a quorum of a configuration that has never changed.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

struct ChannelVerdict {
  bool is_safe = false;
  std::string text;
};

// Returns a verdict for each channel whose quorum may count on the running node.
std::vector<ChannelVerdict> assess_channels(const Context& context, const Process& node);

// Returns why an upgrade must not start or continue, or an empty string: every consenter has to be up.
std::string missing_consenters(const Context& context);

bool is_ready_on_channels(const ProcessState& state);

}  // namespace hanse::deploy
