// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A rolling restart: nodes, then gateways, then RPC services, and of a chain one site after the other.
#pragma once

#include "admin/process/process_control.hpp"
#include "admin/process/site_health.hpp"
#include "base/notify.hpp"

namespace hanse::admin {

// Restarts the named processes, or by default all running ones. After each restart it waits only for the processes that
// were ready at the start, because the upgrade may be what fixes the others. It stops at the first failure, with an
// error that reports its progress.
Result<std::vector<ProcessHealth>> site_upgrade(const std::string& folder, const std::vector<std::string>& names,
                                                const StartOptions& options, const Notify& notify);

}  // namespace hanse::admin
