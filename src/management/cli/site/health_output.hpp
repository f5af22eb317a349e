// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Renders the health of a process for `site status`, `site upgrade` and `chain status`.
#pragma once

#include "codec/json_writer.hpp"
#include "management/admin/site/site_health.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {

void write_health(JsonWriter& json, const ProcessHealth& health);
std::string health_line(const ProcessHealth& health);

}  // namespace hanse::cli
