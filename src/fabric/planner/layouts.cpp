// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/planner/layouts.hpp"

#include <algorithm>
#include <deque>
#include <numeric>
#include <set>

namespace hanse::fabric {
namespace {

using Layout = EndorsementPlan::Layout;

// Bounds the memory of one search.
constexpr std::size_t kVisitedMax = 4096;

bool fits_within(const Layout& layout, const Layout& available) {
  return std::ranges::equal(layout, available, std::less_equal());
}

class LayoutSearch {
 public:
  LayoutSearch(std::span<const IdentityPtr> peers, std::span<const PolicyPtr> policies, SearchBudget& budget)
      : peers_(peers), policies_(policies), budget_(budget) {}

  EndorsementPlan run() {
    const Layout all = group_peers();
    std::set<Layout> visited{all};
    for (std::deque<Layout> queue{all}; !queue.empty() && plan_.layouts.size() < kLayoutsMax; queue.pop_front()) {
      const std::optional<Layout> layout = layout_within(queue.front());
      if (!layout) continue;
      // Every other minimal layout uses fewer peers than this one from at least one group.
      for (std::size_t group = 0; group < layout->size() && visited.size() < kVisitedMax; ++group) {
        if ((*layout)[group] == 0) continue;
        Layout fewer = queue.front();
        fewer[group] = (*layout)[group] - 1;
        if (visited.insert(fewer).second) queue.push_back(std::move(fewer));
      }
    }
    return std::move(plan_);
  }

 private:
  // Forms the groups, and returns how many peers of each can be useful.
  Layout group_peers() {
    std::vector<const Principal*> rules;
    for (const PolicyPtr& policy : policies_)
      policy->for_each_rule([&](const Principal* principal) { rules.push_back(principal); });
    rule_count_ = rules.size();

    // A rule takes the first signer that matches, so peers that match fewer rules sign first.
    using Key = std::pair<std::size_t, std::vector<bool>>;
    std::map<Key, std::vector<std::size_t>> groups;
    for (std::size_t peer = 0; peer < peers_.size() && budget_.spend(rule_count_); ++peer) {
      std::vector<bool> matches;
      matches.reserve(rules.size());
      for (const Principal* principal : rules) matches.push_back(principal && principal->is(*peers_[peer]));
      const auto count = static_cast<std::size_t>(std::count(matches.begin(), matches.end(), true));
      if (count > 0) groups[{count, std::move(matches)}].push_back(peer);
    }
    Layout useful;
    for (auto& [key, members] : groups) {
      useful.push_back(std::min(key.first, members.size()));
      plan_.groups.push_back(std::move(members));
    }
    return useful;
  }

  // Returns a known layout that needs no more than `available`, or else finds and records a new one.
  std::optional<Layout> layout_within(const Layout& available) {
    if (!budget_.spend(plan_.layouts.size() * available.size())) return std::nullopt;
    for (const Layout& known : plan_.layouts)
      if (fits_within(known, available)) return known;
    if (!is_sufficient(available)) return std::nullopt;
    Layout layout = available;
    for (std::size_t group = layout.size(); group-- > 0;) {
      layout[group] = 0;
      while (layout[group] < available[group] && !is_sufficient(layout)) ++layout[group];
    }
    if (budget_.is_spent()) return std::nullopt;
    plan_.layouts.push_back(layout);
    return layout;
  }

  bool is_sufficient(const Layout& layout) {
    const std::size_t count = std::reduce(layout.begin(), layout.end());
    if (count == 0 || !budget_.spend((rule_count_ + count) * count)) return false;
    Signers signers;
    for (std::size_t group = 0; group < layout.size(); ++group)
      for (std::size_t i = 0; i < layout[group]; ++i) signers.add(peers_[plan_.groups[group][i]]);
    return std::ranges::all_of(policies_, [&](const PolicyPtr& policy) { return policy->is_satisfied_by(signers); });
  }

  const std::span<const IdentityPtr> peers_;
  const std::span<const PolicyPtr> policies_;
  SearchBudget& budget_;
  std::size_t rule_count_ = 0;
  EndorsementPlan plan_;
};

}  // namespace

bool SearchBudget::spend(std::size_t steps) {
  steps_left -= std::min(steps, steps_left);
  return !is_spent();
}

EndorsementPlan find_layouts(std::span<const IdentityPtr> peers, std::span<const PolicyPtr> policies,
                             SearchBudget& budget) {
  if (std::ranges::count(policies, nullptr) > 0) return {};
  return LayoutSearch(peers, policies, budget).run();
}

}  // namespace hanse::fabric
