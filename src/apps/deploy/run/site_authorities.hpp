// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The CAs in sites/NODE of the organisation's directory, each of which authenticates one node and its services.
#pragma once

#include "apps/deploy/plan/plan.hpp"

namespace hanse::deploy {

// A site's CA outlives its certificates, so that a renewal never has to reach all hosts at the same time.
constexpr std::int64_t kSiteAuthorityDays = 36'500;

// Reads the public files of the CA in `directory`. Errors: io, bad_certificate.
Result<SiteAuthorityState> load_site_authority(const std::string& directory);

// Adds all unexpired certificates with these names to the CA's revocation list.
Result<void> revoke_site_certificates(const std::string& directory, const std::vector<std::string>& names);

}  // namespace hanse::deploy
