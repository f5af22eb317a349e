// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the [standby NAME] sections. A standby has its node's configuration, with its own addresses and certificates.
// The pair does not exchange settings, because `apply` installs them on both hosts.
//
// Call draft_standbys() after draft_services(), direct_services() between finish_node() and finish_site(), and
// finish_standby() last.
#pragma once

#include "apps/deploy/file/process_section.hpp"

namespace hanse::deploy {

constexpr const char* kFailoverPortKey = "failover.port";

// Returns the drafts of all standbys, and adds [failover] to the drafts of their nodes.
std::vector<ProcessDraft> draft_standbys(SectionList& sections, std::vector<ProcessDraft>& nodes,
                                         const std::vector<ProcessDraft>& services, const Deployment& deployment);

// Makes the node's services dial the standby too, and adds the node's replication port.
void direct_services(ProcessDraft& standby, Process& node, std::vector<ProcessDraft>& services,
                     const Deployment& deployment);

Process finish_standby(ProcessDraft draft, const Process& node, const Deployment& deployment);

}  // namespace hanse::deploy
