// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reports what is installed and running on this host. It changes nothing.
#pragma once

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

Result<HostState> observe_host(const HostLayout& layout, const ObserveRequest& request);

// Returns true if a process serves from the directory, however it was started.
bool serves_from(const std::string& directory);

// Returns why the health check at http://MONITORING/PATH fails, or an empty string. Without `monitoring` it passes.
std::string probe(const std::string& monitoring, const std::string& path);

// Returns what a release reported about itself when it was unpacked.
ReleaseInfo describe_release(const HostLayout& layout, const std::string& digest);
// Returns what this binary reports.
ReleaseInfo describe_this_release();

}  // namespace hanse::deploy
