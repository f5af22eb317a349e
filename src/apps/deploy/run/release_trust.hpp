// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a release may be sent to a host. It may if the deployment file has a release key or the release's
// SHA-256, which hash_archives() has checked, or if the running program was unpacked from it.
#pragma once

#include <filesystem>

#include "apps/deploy/file/deployment.hpp"

namespace hanse::deploy {

// `sha256` is the digest of the bytes that will be sent. Errors: bad_config (nothing vouches for the release), io.
Result<void> check_release_trusted(const Deployment& deployment, const std::string& archive, const std::string& sha256);

// Returns true if the archive has this digest, and contains `program` as bin/hanse and nothing that differs from the
// installation around it. Errors: io.
Result<bool> is_installed_at(const std::string& archive, const std::string& sha256,
                             const std::filesystem::path& program);

}  // namespace hanse::deploy
