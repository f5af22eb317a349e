// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A site's standby: a second folder for its first node, with the same keys and its own ports and stores
// (docs/operate/high-availability.md).
#pragma once

#include "admin/process/node_pair.hpp"
#include "admin/process/process_control.hpp"
#include "admin/site/site_plans.hpp"

namespace hanse::admin {

// site_standby.cpp
Result<SiteChange> plan_add_standby(const std::string& folder, const SitePlan& plan,
                                    PortAllocator::Busy busy = PortAllocator::Busy::skip);
Result<SiteChange> plan_sync(const std::string& folder);  // gives the standby the node's present files
Result<void> take_out_standby(const LocalNode& home, SiteChange& change);

// site_switch.cpp
constexpr const char* kSwitchCommand = "site switch DIR";  // as the site's journal names it
// Checks for a member of a pair that etcd and TiKV respond and still have their data, and that etcd accepts writes.
Result<void> check_could_start(const LocalProcess& process);
Result<void> check_is_synced(const LocalProcess& process);  // a standby has no stale files
// Restarts the primary so that its standby takes over. Fails unless the standby is in sync.
Result<CertificateReport> site_switch(const std::string& folder, const StartOptions& options, const Notify& notify);
// Makes a member of a stopped pair the primary. Without data_loss, it fails if the other member is on this machine
// and has newer data.
Result<CertificateReport> site_promote(const std::string& folder, Risks accepted);

}  // namespace hanse::admin
