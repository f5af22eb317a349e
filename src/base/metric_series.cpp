// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/metric_series.hpp"

#include <charconv>
#include <ranges>

#include "base/text_encoding.hpp"

namespace hanse {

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

std::string_view metric_of(std::string_view series) { return trimmed(series.substr(0, series.find('{'))); }

std::string label_value(std::string_view series, std::string_view label) {
  const std::string start = std::string(label) + "=\"";
  std::size_t at = series.find('{' + start);
  if (at == series.npos) at = series.find(',' + start);
  if (at == series.npos) return {};
  std::string value;
  for (at += 1 + start.size(); at < series.size() && series[at] != '"'; ++at) {
    const bool is_escape = series[at] == '\\' && at + 1 < series.size();
    if (is_escape) ++at;
    value += is_escape && series[at] == 'n' ? '\n' : series[at];
  }
  return value;
}

}  // namespace hanse
