// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Formats a transaction or call for `hanse dev`: a summary, its console.log lines and the reason for a failure. Text
// from contracts cannot break a line, control the terminal or imitate Hanse's own output.
#pragma once

#include <string>

#include "node/queries/run_report.hpp"

namespace hanse::cli {

std::string text_of(const node::RunReport& report);

}  // namespace hanse::cli
