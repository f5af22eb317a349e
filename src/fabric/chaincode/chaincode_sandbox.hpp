// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a builder or chaincode runs in a sandbox, and what it may use there
// (docs/operate/chaincode-sandbox.md).
#pragma once
#include "fabric/chaincode/build_files.hpp"
#include "fabric/chaincode/builder_settings.hpp"
#include "os/sandbox.hpp"

namespace hanse::fabric {

// Applies the setting of `builder`, or that of the built-in package types if it is null. Errors: not_supported, with
// the setting that would allow the package to run.
Result<bool> needs_sandbox(const SandboxSettings& settings, const ExternalBuilder* builder,
                           const Result<void>& support = Sandbox::check_support());

// The rules and the private home directory of one build, or of one run of a chaincode. It must outlive its processes.
class ChaincodeSandbox {
 public:
  // Returns nothing unless needs_sandbox(). `own` has what this build or run needs besides its builder, the toolchains
  // and the settings. The home directory is created in `scratch`. Errors: those of needs_sandbox(), io, bad_config (a
  // granted path contains one of the node's private paths).
  static Result<std::optional<ChaincodeSandbox>> create_if_needed(const SandboxSettings& settings,
                                                                  const ExternalBuilder* builder, AccessRules own,
                                                                  const std::filesystem::path& scratch);

  // Adds the rules, and the variables that name the home directory. An empty `directory` means the home directory.
  SandboxPlan plan(std::vector<std::string> argv, std::vector<std::string> environment, const std::string& directory,
                   const std::string& log_file) const;
  // Returns NAME=VALUE for each variable that the operator passes to the built-in package types.
  const std::vector<std::string>& variables() const { return variables_; }

 private:
  explicit ChaincodeSandbox(ScratchDirectory home) : home_(std::move(home)) {}

  ScratchDirectory home_;
  SandboxPlan limits_;
  std::vector<std::string> variables_;
};

// Returns NAME=VALUE for each of the variables that this process has.
std::vector<std::string> inherited_variables(const std::vector<std::string>& names);

}  // namespace hanse::fabric
