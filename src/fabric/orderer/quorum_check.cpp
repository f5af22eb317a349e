// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/quorum_check.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/text_encoding.hpp"

namespace hanse::fabric {

Result<void> check_quorum_after_update(const ChannelConfig& current, const ChannelConfig& next,
                                       const ConsenterStates& states, bool accepts_outage) {
  const auto key = &ConsenterEntry::vote_key;
  if (std::ranges::is_permutation(current.consenters, next.consenters, {}, key, key)) return {};
  std::vector<std::string> missing;
  for (const ConsenterEntry& one : next.consenters) {
    if (std::ranges::count(current.consenters, one.vote_key, key) == 0) continue;
    if (std::ranges::count(states.non_voting, one.vote_key) > 0)
      missing.push_back(printable(one.address) + " is non-voting");
    else if (!accepts_outage && std::ranges::count(states.voting, one.vote_key) == 0)
      missing.push_back(printable(one.address) + " is unreachable");
  }
  const std::uint64_t quorum = quorum_weight(next.consensus, next.consenters.size());
  if (next.consenters.size() - missing.size() >= quorum) return {};
  return fail(Code::bad_request,
              "the update would result in quorum loss: the channel would need {} of {} consenters, but {}; send it "
              "again when they are voting",
              quorum, next.consenters.size(), fmt::join(missing, " and "));
}

}  // namespace hanse::fabric
