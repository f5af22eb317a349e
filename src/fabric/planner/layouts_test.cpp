// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/planner/layouts.hpp"

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// A peer is named after its organisation. A lower-case letter is a member that lacks the peer role.
std::vector<IdentityPtr> peers_named(std::string_view names) {
  std::vector<IdentityPtr> peers;
  for (const char name : names) {
    const unsigned peer_role = std::isupper(name) != 0 ? 1U << static_cast<unsigned>(Role::peer) : 0;
    peers.push_back(std::make_shared<const Identity>(Identity{.msp_id = {static_cast<char>(std::toupper(name))},
                                                              .fingerprint = sha256_of({std::to_string(peers.size())}),
                                                              .roles = 1 | peer_role}));
  }
  return peers;
}

PolicyPtr compiled(std::string_view text) {
  return std::make_shared<const Policy>(Policy::from(parse_policy(text).value()).value());
}

// Returns each layout as the sorted names of its endorsers.
std::set<std::string> layouts_for(std::string_view names, const std::vector<PolicyPtr>& policies,
                                  SearchBudget budget = {}) {
  const EndorsementPlan plan = find_layouts(peers_named(names), policies, budget);
  std::set<std::string> all;
  for (const EndorsementPlan::Layout& layout : plan.layouts) {
    std::string endorsers;
    for (std::size_t group = 0; group < layout.size(); ++group)
      endorsers.append(layout[group], names[plan.groups[group].front()]);
    std::ranges::sort(endorsers);
    EXPECT_TRUE(all.insert(endorsers).second) << endorsers << " is listed twice";
  }
  return all;
}

PolicyPtr majority_of(std::string_view names) {
  std::vector<PolicyPtr> below;
  for (const char name : names) below.push_back(compiled(fmt::format("'{}.peer'", name)));
  return std::make_shared<const Policy>(Policy::from(ImplicitMetaPolicy{"Endorsement", kMajority}, below).value());
}

TEST(Layouts, ListsEveryMinimalCombinationOfTheRunningPeers) {
  struct Case {
    std::string_view peers;
    std::vector<std::string_view> policies;
    std::set<std::string> layouts;
  };
  const std::vector<Case> cases = {
      {"AABBC", {"AND('A.peer', 'B.peer')"}, {"AB"}},
      {"AABBC", {"OR('A.peer', 'B.peer')"}, {"A", "B"}},
      {"ABC", {"OutOf(2, 'A.peer', 'B.peer', 'C.peer')"}, {"AB", "AC", "BC"}},
      {"AC", {"OutOf(2, 'A.peer', 'B.peer', 'C.peer')"}, {"AC"}},
      {"A", {"AND('A.peer', 'B.peer')"}, {}},
      {"", {"'A.peer'"}, {}},
      {"AAAB", {"OR(AND('A.peer', 'A.peer'), 'B.peer')"}, {"AA", "B"}},
      {"AB", {"OR(AND('A.peer', 'A.peer'), 'B.peer')"}, {"B"}},
      {"AB", {"OR('A.peer', AND('A.peer', 'B.peer'))"}, {"A"}},
      {"ABC", {"OR('A.peer', 'B.peer')", "OR('B.peer', 'C.peer')"}, {"AC", "B"}},
      {"A", {"'A.peer'", "'A.member'"}, {"A"}},
      {"A", {"AND('A.member', 'A.peer')"}, {}},
      {"Aa", {"AND('A.member', 'A.peer')"}, {"Aa"}},
      {"ab", {"OR('A.peer', 'B.member')"}, {"b"}},
  };
  for (const Case& test : cases) {
    std::vector<PolicyPtr> policies;
    policies.reserve(test.policies.size());
    for (const std::string_view text : test.policies) policies.push_back(compiled(text));
    EXPECT_EQ(layouts_for(test.peers, policies), test.layouts) << fmt::format("{} {}", test.peers, test.policies);
  }
}

TEST(Layouts, FollowsImplicitMetaPolicies) {
  EXPECT_EQ(layouts_for("AABC", {majority_of("ABC")}), (std::set<std::string>{"AB", "AC", "BC"}));
}

TEST(Layouts, FindsNoneForAMalformedPolicy) { EXPECT_TRUE(layouts_for("A", {compiled("'A.peer'"), nullptr}).empty()); }

TEST(Layouts, AListThatIsCutShortSurvivesTheLossOfAnyTwoOrganisations) {
  const std::string names = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  const std::set<std::string> layouts = layouts_for(names + names, {majority_of(names)});
  EXPECT_EQ(layouts.size(), kLayoutsMax);
  for (const std::string& layout : layouts) EXPECT_EQ(layout.size(), 14);
  for (const char first : names)
    for (const char second : names)
      EXPECT_TRUE(std::ranges::any_of(
          layouts, [&](const std::string& layout) { return !layout.contains(first) && !layout.contains(second); }));
}

TEST(Layouts, ReturnsOnlyMinimalLayoutsWhenTheBudgetRunsOut) {
  const std::vector<PolicyPtr> policies = {majority_of("ABCDE")};
  const std::set<std::string> all = layouts_for("ABCDE", policies);
  std::set<std::size_t> sizes;
  for (std::size_t steps = 0; steps < 4000; steps += 20) {
    const std::set<std::string> some = layouts_for("ABCDE", policies, {steps});
    EXPECT_TRUE(std::ranges::includes(all, some)) << steps;
    sizes.insert(some.size());
  }
  EXPECT_EQ(sizes.size(), all.size() + 1);
}

// Each organisation appears at most once, so that Fabric's greedy evaluation is monotonic.
std::string random_rule(std::mt19937& random, std::string_view names) {
  if (names.size() == 1) return fmt::format("'{}.peer'", names);
  std::vector<std::string> parts;
  for (std::string_view rest = names; !rest.empty();) {
    const std::size_t size = 1 + random() % std::min(rest.size(), names.size() - 1);
    parts.push_back(random_rule(random, rest.substr(0, size)));
    rest.remove_prefix(size);
  }
  return fmt::format("OutOf({}, {})", 1 + random() % parts.size(), fmt::join(parts, ", "));
}

std::set<std::string> minimal_subsets(std::string_view names, const std::vector<PolicyPtr>& policies) {
  std::set<std::string> minimal;
  for (unsigned subset = 1; subset < 1U << names.size(); ++subset) {
    std::string chosen;
    for (std::size_t i = 0; i < names.size(); ++i)
      if ((subset >> i & 1) != 0) chosen += names[i];
    Signers signers;
    for (const IdentityPtr& peer : peers_named(chosen)) signers.add(peer);
    const auto is_satisfied = [&](const PolicyPtr& policy) { return policy->is_satisfied_by(signers); };
    const auto is_subset = [&](const std::string& smaller) { return std::ranges::includes(chosen, smaller); };
    if (std::ranges::all_of(policies, is_satisfied) && std::ranges::none_of(minimal, is_subset)) minimal.insert(chosen);
  }
  return minimal;
}

TEST(Layouts, EqualsAnExhaustiveSearchOnRandomPolicies) {
  for (unsigned seed = 0; seed < 300; ++seed) {
    std::mt19937 random(seed);
    std::string names = "ABCDEFG";
    std::vector<PolicyPtr> policies;
    for (unsigned count = 0; count <= seed % 2; ++count) {
      std::ranges::shuffle(names, random);
      policies.push_back(compiled(random_rule(random, names)));
    }
    EXPECT_EQ(layouts_for("ABCDEF", policies), minimal_subsets("ABCDEF", policies)) << "seed " << seed;
  }
}

}  // namespace
}  // namespace hanse::fabric
