// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An organisation's directory whose nodes `hanse deploy` runs on other hosts. Commands change the files in it, and
// `hanse deploy apply` installs them.
#pragma once

#include <string>
#include <vector>

#include "admin/layout/chain_files.hpp"
#include "node/config/paths.hpp"

namespace hanse::admin {

constexpr const char* kDeploymentFile = "deploy.ini";
constexpr const char* kDeploymentPolicyFile = "access.ini";

inline bool is_deployment_directory(const std::string& directory) {
  return node::path_exists(directory + "/" + kDeploymentFile) && !node_folders(directory);
}

// The directory's file `history` has a line for each fact that tells it apart from an older copy. Lines are only added.
// These errors are io and too_large.
Result<std::vector<std::string>> read_deployment_history(const std::string& directory);
// Adds the lines that the file does not have yet.
Result<void> extend_deployment_history(const std::string& directory, const std::vector<std::string>& lines);

}  // namespace hanse::admin
