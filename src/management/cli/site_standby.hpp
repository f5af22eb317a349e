// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A site's standby: a second folder for its first node, with the same keys and its own ports and stores (docs/MAX.md).
#pragma once

#include "management/cli/process_control.hpp"
#include "management/cli/site_plans.hpp"

namespace hanse::cli {

// site_standby.cpp
Result<SiteChange> plan_add_standby(const std::string& folder, const SitePlan& plan,
                                    PortAllocator::Busy busy = PortAllocator::Busy::skip);
Result<SiteChange> plan_sync(const std::string& folder);  // gives the standby the node's present files
Result<void> take_out_standby(const LocalNode& home, SiteChange& change);
std::vector<std::string> stale_files(const LocalProcess& standby);  // that differ from those of a node beside it

// site_switch.cpp
bool leads(const LocalProcess& process);      // it says that it is the primary of a pair
bool stands_by(const LocalProcess& process);  // it says that it is the other one
// Of one of a pair: etcd and TiKV answer, and have their data.
Result<void> check_could_start(const LocalProcess& process);
Result<void> check_is_synced(const LocalProcess& process);  // a standby has no stale files
// The other process of this folder's pair, if it is on this machine and leads, or has led later.
std::optional<LocalProcess> later_leader(const std::string& folder);
Result<Answer> site_switch(const std::string& folder, const StartOptions& options);
Result<Answer> site_promote(const std::string& folder, bool has_votes);

}  // namespace hanse::cli
