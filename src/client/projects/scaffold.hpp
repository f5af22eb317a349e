// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates projects from the bundled templates. templates/README.md describes what a template contains.
#pragma once

#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::projects {

struct ProjectTemplate {
  std::string name, summary;
  std::string start, test;          // shell commands
  std::vector<std::string> sample;  // the paths that existing contracts replace
};

Result<std::vector<ProjectTemplate>> list_templates();  // Errors: io, corrupt.

struct ProjectRequest {
  std::string directory;
  std::string template_name = "typescript";
  std::vector<std::string> contracts;  // as find_contract_files() accepts them
};

// The directory must be absent, or empty except for .git. Nothing is written until all inputs have been read.
// Errors: not_found, bad_request, io, and those of find_contract_files() and read_sources().
Result<ProjectTemplate> create_project(const ProjectRequest& request);

// Writes the package @hanse/contracts to a new directory. Errors: io.
Result<void> copy_contract_library(const std::string& directory);

}  // namespace hanse::projects
