// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse {
namespace {

constexpr std::pair<char, std::int64_t> kDurationUnits[] = {{'d', kDaySeconds}, {'h', 3'600}, {'m', 60}, {'s', 1}};
constexpr std::int64_t kDurationCountMax = 1'000'000;

}  // namespace

std::optional<std::int64_t> parse_duration(std::string_view text) {
  const std::string lower = in_lower_case(text);
  for (const auto& [unit, unit_s] : kDurationUnits) {
    if (!lower.ends_with(unit)) continue;
    const auto count = parse_int<std::int64_t>(trimmed(std::string_view(lower).substr(0, lower.size() - 1)));
    if (count && *count >= 1 && *count <= kDurationCountMax) return *count * unit_s;
  }
  return std::nullopt;
}

std::string duration_text(std::int64_t seconds) {
  const auto* unit = std::ranges::find_if(kDurationUnits, [&](const auto& one) { return seconds % one.second == 0; });
  return fmt::format("{}{}", seconds / unit->second, unit->first);
}

}  // namespace hanse
