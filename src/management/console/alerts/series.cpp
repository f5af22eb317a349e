// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/console/alerts/series.hpp"

#include <charconv>
#include <ranges>

#include "base/text_encoding.hpp"

namespace hanse::console {
namespace {

std::string_view metric_of(std::string_view series) { return trimmed(series.substr(0, series.find('{'))); }

bool has_labels(std::string_view series, std::string_view selector) {
  const std::size_t brace = selector.find('{');
  if (brace == std::string_view::npos) return true;
  selector.remove_prefix(brace + 1);
  for (const auto part : std::views::split(selector.substr(0, selector.rfind('}')), ',')) {
    const std::string label(trimmed({part.begin(), part.end()}));
    if (!label.empty() && !series.contains('{' + label) && !series.contains(',' + label)) return false;
  }
  return true;
}

}  // namespace

Series parse_series(std::string_view page) {
  Series all;
  for (const auto part : std::views::split(page, '\n')) {
    const std::string_view line(part.begin(), part.end());
    const std::size_t blank = line.rfind(' ');
    if (line.starts_with('#') || blank == std::string_view::npos || metric_of(line).ends_with("_bucket")) continue;
    if (double value = 0; std::from_chars(line.begin() + blank + 1, line.end(), value).ec == std::errc())
      all.emplace_hint(all.end(), line.substr(0, blank), value);
  }
  return all;
}

Series selected(const Series& all, std::string_view selector) {
  const std::string_view metric = metric_of(selector);
  Series found;
  for (auto one = all.lower_bound(metric); one != all.end() && one->first.starts_with(metric); ++one)
    if (metric_of(one->first) == metric && has_labels(one->first, selector)) found.insert(*one);
  return found;
}

std::optional<double> sum_of(const Series& all, std::string_view selector) {
  std::optional<double> sum;
  for (const auto& [series, value] : selected(all, selector)) sum = sum.value_or(0) + value;
  return sum;
}

Series with_rates(const Series& now, const Series& before, double seconds) {
  Series all;
  for (const auto& [series, value] : now) {
    const std::string_view metric = metric_of(series);
    if (!metric.ends_with("_total") && !metric.ends_with("_sum") && !metric.ends_with("_count"))
      all.emplace_hint(all.end(), series, value);
    else if (const auto earlier = before.find(series); earlier != before.end() && seconds > 0)
      all.emplace_hint(all.end(), series, std::max(0.0, value - earlier->second) / seconds);
  }
  return all;
}

}  // namespace hanse::console
