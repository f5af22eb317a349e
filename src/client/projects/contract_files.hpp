// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the contracts in the files and directories that a user names.
#pragma once

#include <filesystem>

#include "solidity/compilers.hpp"

namespace hanse::projects {

using solidity::Json;

constexpr const char* kArtifactFormat = "hh-sol-artifact-1";
// This file marks a directory that build_artifacts() maintains.
constexpr const char* kBuildRecord = ".hanse-build";

inline const char* suite_label(Suite suite) { return suite == Suite::sm ? "sm" : "standard"; }

// Artifacts in Hardhat's format with an added member `suite`, by contract name.
using Artifacts = std::map<std::string, Json>;

// Fails with bad_request if the name is taken or is not a Solidity identifier.
Result<void> add_artifact(Artifacts& artifacts, Json artifact);

struct ContractFiles {
  std::vector<std::filesystem::path> sources;
  Artifacts artifacts;  // from other tools' artifacts and from plain ABIs
};

// Searches directories recursively, except hidden ones, node_modules and build output. A directory's sources take
// precedence over its artifacts of the same name. Errors: not_found, bad_request, bad_encoding, io.
Result<ContractFiles> find_contract_files(const std::vector<std::string>& paths);

bool is_solidity_file(const std::filesystem::path& file);

}  // namespace hanse::projects
