// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a node or a service in the calling process until SIGINT or SIGTERM; SIGHUP reloads it. Both functions lock the
// directory and block these signals, so call them before any thread starts.
#pragma once

#include "management/admin/notify.hpp"
#include "management/admin/site/site_folder.hpp"

namespace hanse::admin {

// Restarts the node within the process when one of its stores can recover in no other way.
Result<void> run_node(const std::string& folder, const Notify& notify);
// Fails with bad_config if the directory belongs to another role.
Result<void> run_service(const std::string& folder, Role role, const Notify& notify);

}  // namespace hanse::admin
