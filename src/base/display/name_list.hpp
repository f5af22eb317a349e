// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps output short when it concerns many nodes, groups or governors.
#pragma once

#include <fmt/ranges.h>

#include <algorithm>
#include <span>
#include <string>

namespace hanse {

inline constexpr std::size_t kNamedMax = 8;

// "node0, node1 and 41 more"
inline std::string some_of(std::span<const std::string> names) {
  const std::string first = fmt::format("{}", fmt::join(names.first(std::min(names.size(), kNamedMax)), ", "));
  return names.size() <= kNamedMax ? first : fmt::format("{} and {} more", first, names.size() - kNamedMax);
}

// Appends a line and its advice. Lines with the same advice share one copy of it, below them.
inline void add_advice(std::string& text, std::string_view line, std::string_view advice) {
  if (text.ends_with(advice)) text.resize(text.size() - advice.size());
  text.append(line).append(advice);
}

}  // namespace hanse
