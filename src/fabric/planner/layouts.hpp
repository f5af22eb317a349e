// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lists the combinations of peers that satisfy endorsement policies, for clients that collect endorsements themselves.
//
// Peers that match the same principals are interchangeable and form a group. A layout says how many peers of each group
// must endorse. Groups are disjoint, so any choice of peers that fills a layout satisfies the policies.
//
// A policy can have exponentially many layouts, so the search is bounded. It finds one minimal layout, then the
// alternatives for when one of that layout's endorsers is missing, then for when two are missing, and so on. A list
// that is cut short therefore has the alternatives that a client is most likely to need.
#pragma once
#include "fabric/policy/policy.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kLayoutsMax = 256;

// Bounds the work of several searches together. A step is about one comparison of a signer with a principal.
struct SearchBudget {
  std::size_t steps_left = 100'000'000;

  // Returns false, and leaves no steps, if fewer than `steps` are left.
  bool spend(std::size_t steps);
  bool is_spent() const { return steps_left == 0; }
};

struct EndorsementPlan {
  using Layout = std::vector<std::size_t>;  // The number of endorsers from each group.

  std::vector<std::vector<std::size_t>> groups;  // Indexes into the peers.
  std::vector<Layout> layouts;
};

// Returns up to kLayoutsMax minimal layouts. Returns none if all peers together do not satisfy the policies, or if the
// budget is spent before the first layout is found. A null policy is never satisfied.
EndorsementPlan find_layouts(std::span<const IdentityPtr> peers, std::span<const PolicyPtr> policies,
                             SearchBudget& budget);

}  // namespace hanse::fabric
