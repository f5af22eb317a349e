// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses the text of /metrics into values.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace hanse::console {

using Series = std::map<std::string, double, std::less<>>;  // by name and labels: hanse_view{group="group0"}

Series parse_series(std::string_view page);  // Omits histogram buckets.

// Returns the series that match a PromQL-style selector: a metric name, with any required labels in braces.
Series selected(const Series& all, std::string_view selector);
std::optional<double> sum_of(const Series& all, std::string_view selector);  // none: there is no such series

// Returns `now` with each counter replaced by its rate per second. Counters missing from `before` are omitted.
Series with_rates(const Series& now, const Series& before, double seconds);

}  // namespace hanse::console
