// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls the console of a running node as its administrator, with the token in the node's directory.
#pragma once

#include <string>
#include <vector>

#include "base/notify.hpp"
#include "base/result.hpp"

namespace hanse::admin {

struct ConsoleRequest {
  std::string folder, method;
  std::vector<std::string> arguments;  // NAME=VALUE or NAME=@FILE; a secret given as "-" is read from the terminal
};

// Returns the response, which is valid JSON. An error of the method keeps its code.
Result<std::string> call_console(const ConsoleRequest& options, const Notify& notify);

}  // namespace hanse::admin
