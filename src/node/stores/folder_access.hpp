// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that a node can access its own files. Editing them or starting the node as root can leave files that the
// node's user cannot read, which then appear damaged or missing.
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse::node {

// Checks access for the current user or, under root, for the directory's owner, as whom the node will run. The error
// (io) names the first inaccessible file, its owner, and the command that fixes the directory.
Result<void> check_folder_access(const std::string& folder);

// Explains a failed start. Returns the access error if there is one, as the likely cause, and otherwise `error`.
Error explain(const Error& error, const std::string& folder);

}  // namespace hanse::node
