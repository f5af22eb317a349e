// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What each command that changes a site would do. The plan_ functions only read directories; site_change.hpp
// carries their plans out. A `first_port` of 0 stands for default_site_port().
#pragma once

#include "admin/layout/chain_files.hpp"
#include "admin/layout/local_node.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/identity_files.hpp"
#include "admin/site/site_change.hpp"

namespace hanse::admin {

// site_grow.cpp
Result<SiteChange> plan_split(const std::string& node_folder, const SitePlan& plan,
                              PortAllocator::Busy busy = PortAllocator::Busy::skip);
Result<SiteChange> plan_add_service(const std::string& folder, Role role, std::uint16_t first_port,
                                    PortAllocator::Busy busy = PortAllocator::Busy::skip);
Result<SiteChange> plan_add_node(const std::string& folder, const std::string& node_folder, std::uint16_t first_port);

// site_shrink.cpp
Result<SiteChange> plan_merge(const std::string& node_folder);
Result<SiteChange> plan_remove(const std::string& folder, const std::string& name);  // a service, or a further node

Result<SiteChange> plan_renew(const std::string& folder, std::int64_t days);

// Plans and makes all that `plan` asks of an Air node that has never run. Only the TLS files of `tikv` are used.
Result<void> make_site(const std::string& node_folder, const SitePlan& plan, PortAllocator::Busy busy,
                       node::TikvSettings tikv = {});

// The nodes of the site that a node's folder belongs to, its own node first. Errors: bad_config (an Air node), io.
Result<std::vector<LocalNode>> load_site_nodes(const std::string& folder);
// Tells the operator what is left to do for processes whose folders are on other machines.
void note_remote_processes(const std::string& site_folder, const std::string& what, SiteChange& change);

enum class SiteVerb : std::uint8_t { split, merge, add, sync, remove, renew };

struct SiteRequest {
  std::string folder;
  std::string role;         // add: rpc, gateway, executor, standby or node
  std::string node_folder;  // add: the Air node
  std::string name;         // remove: the process
  SitePlan plan;
  std::int64_t days = kCertificateDays;  // renew
};

// The entry point for changes to the processes and certificates of a site.
// Locks the site, plans the change and applies it. Repeating an interrupted request completes it.
Result<CertificateReport> change_site(SiteVerb verb, const SiteRequest& request, const Notify& notify);

}  // namespace hanse::admin
