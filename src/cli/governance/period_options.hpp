// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "admin/governance/governance.hpp"
#include "cli/parser/options.hpp"

namespace hanse::cli {

struct PeriodNames {
  std::string time_option, blocks_option, description;
};
struct PeriodBounds {
  precompiled::Period usual, max;
  BlockNumber blocks_min = 1;
};

// Adds two options that exclude each other: one takes a time such as 7d, and the other a number of blocks.
inline void add_period_options(Command& app, const PeriodNames& names, admin::WantedPeriod& period,
                               const PeriodBounds& bounds) {
  const auto set_time = [&period](const std::string& text) { period.seconds = parse_duration(text); };
  const auto check_time = [max_s = bounds.max.seconds](const std::string& text) {
    const auto seconds = parse_duration(text);
    if (seconds && *seconds <= max_s) return std::string();
    return fmt::format("must be a time such as 90s, 15m, 2h or 7d, and at most {}", duration_text(max_s));
  };
  Option* time = app.add_option_function(
      names.time_option, set_time,
      fmt::format("{}, such as 12h (default: {}, or {} blocks in a group without feature_timed_governance)",
                  names.description, duration_text(bounds.usual.seconds), bounds.usual.blocks));
  time->check(check_time)->type_name("DURATION");
  app.add_option(names.blocks_option, period.blocks, names.description + ", in blocks")
      ->check(Range(bounds.blocks_min, bounds.max.blocks))
      ->excludes(time);
}

}  // namespace hanse::cli
