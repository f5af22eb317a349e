// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the [rpc NAME], [gateway NAME] and [executor NAME] sections, which put their node in Pro or Max mode. The three
// kinds are independent: a node keeps the work of each kind for which it has no service.
//
// A node and its services depend on each other, so they are read in this order: draft_node(), draft_services(),
// finish_node(), finish_site().
#pragma once

#include "apps/deploy/file/process_section.hpp"

namespace hanse::deploy {

// Returns the drafts of all services, and adds the site's ports and certificates to the drafts of their nodes.
std::vector<ProcessDraft> draft_services(SectionList& sections, std::vector<ProcessDraft>& nodes,
                                         const Deployment& deployment);

// Completes the `process` of each of the node's services, and moves the node's client and P2P ports to them.
void finish_site(const ProcessDraft& draft, Process& node, std::vector<ProcessDraft>& services,
                 const Deployment& deployment);

// Returns the name in a process's site certificate, which has to start with its role.
std::string site_certificate_name(const Process& process);
// Returns the key of the node's port for this kind of service, such as "site.rpc_port".
std::string site_port_key(Kind kind);
// Returns "::" for an IPv6 address, and otherwise "0.0.0.0".
std::string wildcard_for(const std::string& address);
// Returns "" if the process's host is not defined.
std::string address_of_host(const Process& process, const Deployment& deployment);

}  // namespace hanse::deploy
