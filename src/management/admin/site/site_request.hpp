// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The entry point for changes to the processes and certificates of a site.
#pragma once

#include "management/admin/pki/identity_files.hpp"
#include "management/admin/site/site_plans.hpp"

namespace hanse::admin {

enum class SiteVerb : std::uint8_t { split, merge, add, sync, remove, renew };

struct SiteRequest {
  std::string folder;
  std::string role;         // add: rpc, gateway, executor, standby or node
  std::string node_folder;  // add: the Air node
  std::string name;         // remove: the process
  SitePlan plan;
  std::int64_t days = kCertificateDays;  // renew
};

// Locks the site, plans the change and applies it. Repeating an interrupted request completes it.
Result<CertificateReport> change_site(SiteVerb verb, const SiteRequest& request, const Notify& notify);

}  // namespace hanse::admin
