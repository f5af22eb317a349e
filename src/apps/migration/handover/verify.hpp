// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies a move offline, trusting only the old chain's genesis file.
#pragma once

#include <string>
#include <vector>

#include "base/progress.hpp"
#include "base/result.hpp"
#include "base/verdict.hpp"

namespace hanse::handover {

struct VerifyOptions {
  std::string genesis_file, blocks_file, manifest_file;
  std::vector<std::string> signature_files;
  std::string proof_file, archive;  // One of the two.
  std::string work_directory;       // Keeps the replay, so that it can resume. Defaults to a temporary directory.
  std::string client;               // The old nodes' client. Defaults to a guess.
  OnProgress on_progress;
};

struct Verification {
  std::vector<std::string> assumptions;  // What was taken from the genesis file, and cannot be verified.
  std::vector<std::string> facts;        // What was verified, in order.
  std::string failure;                   // Empty if the whole path is valid.

  Verdict verdict() const {
    Verdict verdict;
    if (!failure.empty()) verdict.fail();
    return verdict;
  }
};

// Invalid evidence is a failure in the result. An error means that the verification could not run, such as with io.
Result<Verification> verify_move(const VerifyOptions& options);

}  // namespace hanse::handover
