// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse dev` prints of a transaction or a call: a line of what it was, one for each line that its contracts said
// by console.log, and why it failed. What comes from contracts cannot end a line, steer the terminal or pass for ours.
#pragma once

#include <string>

#include "node/queries/run_report.hpp"

namespace hanse::cli {

std::string text_of(const node::RunReport& report);

}  // namespace hanse::cli
