// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes a process's systemd unit. A system unit has the same sandbox as packaging/hanse@.service.
#pragma once

#include "apps/deploy/file/deployment.hpp"

namespace hanse::deploy {

std::string unit_file_text(const Process& process, bool is_system_unit, const std::string& release_directory,
                           const std::string& process_directory);

}  // namespace hanse::deploy
