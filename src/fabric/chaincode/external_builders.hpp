// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the scripts of Fabric's external builders: bin/detect, bin/build, bin/release and bin/run.
//
// Each build runs in a new scratch directory, and its output is synced and then renamed into place. An output directory
// is therefore always complete, and a script that outlives a killed node cannot write to a later build. The object is
// immutable, so any thread may use it. build() blocks for minutes and must not run on the loop.
#pragma once
#include "fabric/chaincode/build_files.hpp"
#include "fabric/chaincode/builder_settings.hpp"
#include "fabric/chaincode/program.hpp"
#include "fabric/lifecycle/package.hpp"

namespace hanse::fabric {

struct BuilderOutcome {
  std::optional<Package> package;  // Not set if no builder accepted the package.
  std::string rejections;          // The status and output of each bin/detect that failed, each on a new line.
};

struct StartedChaincode {
  std::optional<ScratchDirectory> run_directory;  // Set if `process` is a builder's bin/run.
  std::optional<ChaincodeSandbox> sandbox;
  ChaincodeProcess process;
};

class ExternalBuilders {
 public:
  // `folder` is the absolute path of the peer's packages.
  ExternalBuilders(BuilderSettings settings, std::filesystem::path folder)
      : settings_(std::move(settings)), folder_(std::move(folder)) {}

  // Removes the scratch directories of an earlier process. Call it before any build or start.
  void remove_scratch() const;
  std::filesystem::path scratch() const { return folder_ / "scratch"; }
  std::filesystem::path log_file() const { return folder_ / "builder.log"; }
  // Returns null if no such builder is configured.
  const ExternalBuilder* find(const std::string& name) const;
  // Returns the paths of the required scripts that are missing or not executable.
  std::vector<std::string> missing_scripts() const;

  // Builds the package into `output`, which must not exist, with the first builder that accepts it. Errors:
  // execution_failed and timeout (both with the script's output), bad_request (an invalid archive or release), io,
  // and those of needs_sandbox() and ChaincodeSandbox.
  Result<BuilderOutcome> build(const RawPackage& raw, const std::filesystem::path& output,
                               const std::stop_token& stop) const;

  // Starts bin/run, which may connect to `peer_port`. Errors: not_found (the package's builder is not configured), io,
  // and those of needs_sandbox() and ChaincodeSandbox.
  Result<StartedChaincode> start(const Package& package, const std::filesystem::path& output,
                                 const std::string& chaincode_json, const std::string& log_file,
                                 std::uint16_t peer_port = 0) const;

 private:
  const BuilderSettings settings_;
  const std::filesystem::path folder_;
};

// Completes a package with the builder's name, the service and the indexes in the output of a build.
Result<Package> read_build_output(Package package, const std::filesystem::path& output);

}  // namespace hanse::fabric
