// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/risk.hpp"

#include <algorithm>

namespace hanse {

bool Risks::add(std::string_view name) {
  const auto* found = std::ranges::find(kRiskNames, name);
  if (found == std::end(kRiskNames)) return false;
  add(static_cast<Risk>(found - std::begin(kRiskNames)));
  return true;
}

std::vector<std::string_view> Risks::names() const {
  std::vector<std::string_view> found;
  for (std::size_t i = 0; i < std::size(kRiskNames); ++i)
    if (has(static_cast<Risk>(i))) found.push_back(kRiskNames[i]);
  return found;
}

}  // namespace hanse
