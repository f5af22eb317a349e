// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An organisation's directory whose nodes `hanse deploy` runs on other hosts. Commands change the files in it, and
// `hanse deploy apply` installs them.
#pragma once

#include <string>

#include "admin/layout/chain_files.hpp"
#include "node/folder/paths.hpp"

namespace hanse::admin {

constexpr const char* kDeploymentFile = "deploy.ini";
constexpr const char* kDeploymentPolicyFile = "access.ini";

inline bool is_deployment_directory(const std::string& directory) {
  return node::path_exists(directory + "/" + kDeploymentFile) && !node_folders(directory);
}

}  // namespace hanse::admin
