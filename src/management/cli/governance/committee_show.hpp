// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who governs a group of a folder, which sealers are suspended, and what their owners decided.
#pragma once

#include "management/cli/command.hpp"
#include "protocol/committee.hpp"

namespace hanse::cli {

std::string governors_text(const Committee& committee);  // " 0x…:1 0x…:2"
Result<Answer> show_committee(const std::string& folder, const std::string& group_id);

}  // namespace hanse::cli
