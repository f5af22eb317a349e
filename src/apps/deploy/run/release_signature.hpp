// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies a release against the files that `./dev package --sign` writes next to it: SHA256SUMS, and its signature
// SHA256SUMS.sig, which the system's ssh-keygen checks.
#pragma once

#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::deploy {

// Succeeds only if one of the OpenSSH public `keys` has signed a SHA256SUMS that lists the archive's name with the
// digest `sha256`. It does not read the archive, so the caller must install only bytes that have this digest. Errors:
// bad_config (the release does not verify), not_found (there is no ssh-keygen), io, timeout.
Result<void> verify_release(const std::string& archive, const std::string& sha256,
                            const std::vector<std::string>& keys);

}  // namespace hanse::deploy
