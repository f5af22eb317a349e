// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a process serves although deploy.ini does not say so. Commands on the host, or another version of the file, have
// set it up. Groups are kept. A step that would end anything else is refused.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Returns the groups that the process's config.ini lists and [chain] does not.
std::vector<std::string> unlisted_groups(const Context& context, const Process& process);
// Returns those of them that have not been stopped or removed.
std::vector<std::string> running_unlisted_groups(const Context& context, const Process& process);

// Adds the settings and the managed files that these groups have on the host.
void keep_groups(const ProcessState& state, const std::vector<std::string>& groups, Files& files);

// Gives an RPC service or a standby the [group NAME] groups that its node has joined.
void inherit_added_groups(const Context& context, const Process& process, Files& files);

// Refuses the step if it would take away the node's database, channels or hand-made services.
void guard_unlisted_work(const Context& context, const Process& node, Step& step);

}  // namespace hanse::deploy
