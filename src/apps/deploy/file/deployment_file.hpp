// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses and validates deploy.ini. Whatever can be checked without a host is checked here.
#pragma once

#include "admin/layout/deployment_directory.hpp"
#include "apps/deploy/file/deployment.hpp"
#include "apps/deploy/file/section.hpp"

namespace hanse::deploy {

using admin::kDeploymentFile;

constexpr std::size_t kSectionCountMax = 512;

// Parses the bytes of the file at `path`. Errors: bad_encoding, and bad_config with the line and the fix.
Result<Deployment> parse_deployment(std::string_view saved, const std::string& path, const std::string& organisation,
                                    const ReadFile& read_file);

}  // namespace hanse::deploy
