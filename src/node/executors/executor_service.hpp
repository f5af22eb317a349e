// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The executor process, which dials its nodes and runs their jobs. It has no database or consensus key, and listens
// only on the console port.
#pragma once

#include "access/site/service.hpp"

namespace hanse::node {

// Has the same contract as site::Service::start.
Result<std::unique_ptr<site::Service>> start_executor_service(const site::ServiceConfig& config);

}  // namespace hanse::node
