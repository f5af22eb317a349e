// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A rolling restart: nodes, then gateways, then RPC services, and of a chain one site after the other.
#pragma once

#include "management/admin/process/process_control.hpp"
#include "management/admin/notify.hpp"
#include "management/admin/site/site_health.hpp"

namespace hanse::admin {

// Restarts the named processes, or without names all that run. After each it waits until all that were ready at the
// beginning are so again; it cannot ask for more, because the upgrade may be what mends the others. The first failure
// ends it, with an error that says how far it came.
Result<std::vector<ProcessHealth>> site_upgrade(const std::string& folder, const std::vector<std::string>& names,
                            const StartOptions& options, const Notify& notify);

}  // namespace hanse::admin
