// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the Prometheus text that a Registry renders (metrics.hpp).
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace hanse {

using Series = std::map<std::string, double, std::less<>>;  // by name and labels: hanse_view{group="group0"}

// Returns the samples of a page. Skips histogram buckets and lines that are not samples.
Series parse_series(std::string_view page);

// Returns the name without the labels.
std::string_view metric_of(std::string_view series);
// Returns the unescaped value of a label, or an empty string if the series has no such label.
std::string label_value(std::string_view series, std::string_view label);

}  // namespace hanse
