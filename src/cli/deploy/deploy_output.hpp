// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Renders the results of `hanse deploy`. Much of their text comes from hosts, so every line is escaped.
#pragma once

#include "apps/deploy/run/apply.hpp"
#include "apps/deploy/run/status.hpp"
#include "cli/command.hpp"

namespace hanse::cli {

// The exit status when the hosts differ from the file, or when the rest depends on other organisations.
constexpr auto kNotConverged = static_cast<ExitCode>(3);

Answer plan_answer(const deploy::Plan& plan);
Answer apply_answer(const deploy::ApplyResult& result);
Answer status_answer(const deploy::Status& status);
std::string progress_line(const deploy::Progress& progress);

}  // namespace hanse::cli
