// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/planner/requirement.hpp"

#include <algorithm>
#include <numeric>

namespace hanse::fabric {

std::optional<std::vector<std::size_t>> choose_endorsers(std::span<const IdentityPtr> candidates,
                                                         std::span<const PolicyPtr> policies) {
  std::vector<std::size_t> chosen(candidates.size());
  std::iota(chosen.begin(), chosen.end(), 0);
  const auto suffices_without = [&](std::size_t left_out) {
    Signers signers;
    for (const std::size_t one : chosen)
      if (one != left_out) signers.add(candidates[one]);
    return !signers.all().empty() && std::ranges::all_of(policies, [&](const PolicyPtr& policy) {
      return policy && policy->is_satisfied_by(signers);
    });
  };
  if (!suffices_without(candidates.size())) return std::nullopt;
  for (std::size_t one = candidates.size(); one-- > 0;)
    if (suffices_without(one)) std::erase(chosen, one);
  return chosen;
}

}  // namespace hanse::fabric
