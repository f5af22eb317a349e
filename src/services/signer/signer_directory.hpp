// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse doctor` and `hanse backup` do with a signer's directory. Neither needs the password.
#pragma once

#include <vector>

#include "base/result.hpp"

namespace hanse::signer {

bool is_signer_directory(const std::string& folder);

struct SignerProblem {
  std::string subject, text, fix;
};
struct SignerDiagnosis {
  bool is_running = false;
  std::vector<SignerProblem> problems;
  std::vector<std::string> unchecked = {};
};
SignerDiagnosis examine_signer(const std::string& folder);

// Copies the configuration, the encrypted keys, the log and the outboxes of a running or stopped signer into a new or
// empty directory, from which a signer can run. Returns the other files, which may be plain secrets, and are left out.
// Errors: bad_request, bad_config, io.
Result<std::vector<std::string>> back_up_signer(const std::string& folder, const std::string& to);

}  // namespace hanse::signer
