// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The output of `hanse doctor`.
#pragma once

#include "admin/doctor/doctor.hpp"
#include "cli/command.hpp"

namespace hanse::cli {

// A finding that several nodes share appears once in the text, after their names.
Answer render_diagnosis(const std::vector<Examined>& nodes);

}  // namespace hanse::cli
