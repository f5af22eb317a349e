// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/member_change.hpp"

#include <algorithm>
#include <functional>
#include <numeric>

namespace hanse::admin {
namespace {

Weight weight_of(const Sealers& sealers) {
  return std::accumulate(sealers.begin(), sealers.end(), Weight{0}, [](Weight sum, const Sealer& one) { return sum + one.weight; });
}

// Those that vote right after a change, before a candidate has claimed a vacant seat.
Sealers voters_of(const Sealers& sealers, const Voting& voting) {
  Sealers voters = sealers;
  std::erase_if(voters, [&](const Sealer& one) { return !voting.counts(one.node); });
  if (voters.empty() && !sealers.empty()) voters.push_back(sealers.front());  // the last seat is handed over at once
  return voters;
}

std::string in_words(const Sealers& sealers, const Voting& voting) {
  const std::size_t bearable = may_fail(sealers, voting);
  std::string text = fmt::format("{} sealer{}, ", sealers.size(), sealers.size() == 1 ? "" : "s");
  if (voting.kind == ConsensusKind::rpbft)
    text += fmt::format("{} working, of which ", voters_of(sealers, voting).size());
  return text + (bearable == 0 ? "none" : std::to_string(bearable)) + " may fail";
}

}  // namespace

std::size_t may_fail(const Sealers& sealers, const Voting& voting) {
  Sealers voters = voters_of(sealers, voting);
  std::ranges::sort(voters, std::greater(), &Sealer::weight);
  const Weight bearable = faulty_weight_max(voting.kind, weight_of(voters));
  std::size_t count = 0;
  for (Weight failed = 0; count < voters.size() && failed + voters[count].weight <= bearable; ++count)
    failed += voters[count].weight;
  return count;
}

std::string change_text(const Sealers& before, const Sealers& after, const Voting& voting) {
  return in_words(before, voting) + " → " + in_words(after, voting);
}

std::optional<std::string> standstill(const Sealers& sealers, const std::set<NodeId>& answering, const Voting& voting) {
  const Sealers voters = voters_of(sealers, voting);
  Sealers present;
  std::ranges::copy_if(voters, std::back_inserter(present),
                       [&](const Sealer& one) { return answering.contains(one.node); });
  const Weight total = weight_of(voters), quorum = quorum_weight(voting.kind, total), here = weight_of(present);
  if (total > 0 && here >= quorum) return std::nullopt;
  return fmt::format("{} of {} sealers can vote, with a total weight of {}; a quorum needs {}", present.size(),
                     voters.size(), here, quorum);
}

}  // namespace hanse::admin
