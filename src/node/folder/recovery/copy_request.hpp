// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a command has a running node copy a store: only the node may read what it writes at that moment. Who may write
// into the node's folder may ask, and nobody else.
//
//   data.copy.wanted     somebody asks
//   data.copy            the answer: a store as of one moment. It takes little room, and more as the node goes on
//   data.copy.refused    or why there is none
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "base/result.hpp"

namespace hanse::node {

std::string copy_folder(const std::string& data_folder);

// For the node, from time to time. Errors: of a copy that somebody asked for and did not get.
Result<void> answer_copy_request(const std::string& data_folder,
                                 const std::function<Result<void>(const std::string& to)>& copy);

// Until copy_folder() is there. Errors: timeout, and what the node says.
Result<void> request_copy(const std::string& data_folder, std::chrono::seconds within);

}  // namespace hanse::node
