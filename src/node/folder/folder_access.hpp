// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether a node may use its own files. Whoever edits them or starts the node as root may leave some that its own user
// cannot read; then they look damaged or gone.
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse::node {

// For the user of this process; where that is root, for the owner of the folder, as whom the node will run. Error: io;
// it names the first such file, whose it is, and the command that mends the folder.
Result<void> check_folder_access(const std::string& folder);

// Why a node does not start: such a file, whatever failed for want of it, or else `error`.
Error explain(const Error& error, const std::string& folder);

}  // namespace hanse::node
