// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a directory of artifacts up to date. A record in the directory lists the files of the last build with their
// hashes. It lets a build skip the compiler, and tells the build's own files from the user's.
#pragma once

#include "client/projects/compilation.hpp"

namespace hanse::projects {

struct BuildRequest {
  std::vector<std::string> paths{"contracts"};
  std::string directory = "artifacts";
  Suite suite = Suite::standard;
  CompilerOptions compiler;
};

struct BuildReport {
  std::vector<std::string> contracts;
  std::string warnings;
  bool was_up_to_date = false;
};

// Writes NAME.json, NAME.abi and NAME.bin for each contract, and removes those of contracts that are gone. A failed
// compilation changes nothing. Errors: io, and those of find_contract_files() and compilation.hpp.
Result<BuildReport> build_artifacts(const BuildRequest& request);

}  // namespace hanse::projects
