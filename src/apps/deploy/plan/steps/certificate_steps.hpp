// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Revokes each of the deployment's certificates whose key no listed process uses. This one rule covers processes that
// were removed, deleted, moved or rebuilt, and keys that were replaced.
//
// A site's CA issues only the deployment's certificates. The organisation's CA also serves clients, so there the
// deployment owns the names that its processes have or once had. The directory's history records these names.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Returns the names in the organisation's CA that belong to the deployment.
std::set<std::string> deployed_certificate_names(const Context& context);

// Adds the steps. Each waits until the certificate's process has left its groups and, if it can be reached, has
// stopped.
void plan_revocations(const Context& context, Plan& plan);

}  // namespace hanse::deploy
