// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compiles a project's Solidity files. Planning reads the files and is fast; only run_compilation() starts solc.
#pragma once

#include "client/projects/contract_files.hpp"

namespace hanse::projects {

struct CompilerOptions {
  std::string solc;                    // A version or a path. If empty, the bundled compiler is used.
  std::string evm_version;             // If empty, cancun, or the default of a compiler that predates it.
  std::uint32_t optimizer_runs = 200;  // 0 disables the optimizer.
  bool via_ir = false;
  std::vector<std::string> remappings;  // PREFIX=TARGET
  std::vector<std::string> libraries;   // FILE:NAME=ADDRESS
};

struct CompilationPlan {
  solidity::Compiler compiler;
  Suite suite = Suite::standard;
  Json input;                                     // solc's standard JSON
  std::vector<std::string> package_sources = {};  // Users cannot fix warnings in these, so none are shown.
};

struct Compilation {
  Artifacts artifacts;   // for the contracts that the given files define
  std::string warnings;  // as solc formats them
};

// Errors: not_found (no such compiler), bad_config, and those of read_sources().
Result<CompilationPlan> plan_compilation(const std::vector<std::filesystem::path>& files, Suite suite,
                                         const CompilerOptions& options);

// Errors: bad_request with solc's messages, and those of run_compiler() and add_artifact().
Result<Compilation> run_compilation(const CompilationPlan& plan);

}  // namespace hanse::projects
