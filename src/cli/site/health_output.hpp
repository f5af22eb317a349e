// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Renders the health of a process for `site status`, `site upgrade` and `chain status`.
#pragma once

#include "admin/process/site_health.hpp"
#include "cli/command.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {

// Writes the member "pid", which is null if the process is not running or runs in another container.
void write_pid(JsonWriter& json, pid_t pid);
void write_health(JsonWriter& json, const ProcessHealth& health);
std::string health_line(const ProcessHealth& health);

}  // namespace hanse::cli
