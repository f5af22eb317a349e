// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lets a command request a database copy from a running node, since only the node can read an open database
// consistently. A request requires write access to the node's directory.
//
//   data.copy.wanted     the request
//   data.copy            a point-in-time copy, which uses more disk space as the node continues
//   data.copy.refused    the reason, if no copy was made
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "base/result.hpp"

namespace hanse::node {

std::string copy_folder(const std::string& data_folder);

// Serves a pending request, if any. The node calls it periodically. Fails if the requested copy could not be made.
Result<void> answer_copy_request(const std::string& data_folder,
                                 const std::function<Result<void>(const std::string& to)>& copy);

// Requests a copy and waits until copy_folder() exists. Errors: timeout, or the failure that the node reports.
Result<void> request_copy(const std::string& data_folder, std::chrono::seconds within);

}  // namespace hanse::node
