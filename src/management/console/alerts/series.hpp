// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Metrics as values, read from the text that /metrics shows.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace hanse::console {

using Series = std::map<std::string, double, std::less<>>;  // by name and labels: hanse_view{group="group0"}

Series parse_series(std::string_view page);  // without the buckets of histograms

// Those that a selector names: a metric's name, and in braces labels that they must have, as in PromQL.
Series selected(const Series& all, std::string_view selector);
std::optional<double> sum_of(const Series& all, std::string_view selector);  // none: there is no such series

// With what counters gained in a second in place of their sums. They are left out where `before` lacks them.
Series with_rates(const Series& now, const Series& before, double seconds);

}  // namespace hanse::console
