// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An executor as a process: it dials its nodes and works for them. It has no disk, no key and no port but the
// console's.
#pragma once

#include "access/site/service.hpp"

namespace hanse::node {

// As site::Service::start.
Result<std::unique_ptr<site::Service>> start_executor_service(const site::ServiceConfig& config);

}  // namespace hanse::node
