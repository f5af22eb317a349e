// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes the fabric/ directory on the operator's machine (file/fabric_layout.hpp).
#pragma once

#include <functional>

#include "apps/deploy/plan/plan.hpp"

namespace hanse::deploy {

// Adds the public files and the genesis blocks that exist. Errors: io, too_large.
Result<void> load_fabric_files(const Deployment& deployment, LocalState& local);

using IssueCertificate = std::function<Result<std::string>(const CertificateSpec& spec, const std::string& request)>;

// These run the step of the same name and return its remark. An existing key or block is never replaced.
Result<std::string> create_identity(const Deployment& deployment, const Step& step, const IssueCertificate& issue);
Result<std::string> create_channel(const Deployment& deployment, const Step& step);

// Writes files that contain no secret into the organisation's directory. Errors: io.
Result<void> save_public_files(const Deployment& deployment, const Files& files);

}  // namespace hanse::deploy
