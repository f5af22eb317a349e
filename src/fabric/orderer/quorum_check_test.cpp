// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/quorum_check.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric {
namespace {

std::vector<NodeId> keys_of(std::string_view names) {
  std::vector<NodeId> keys;
  for (const char name : names) keys.emplace_back().bytes[0] = static_cast<std::uint8_t>(name);
  return keys;
}

ChannelConfig config_of(ConsensusKind consensus, std::string_view names) {
  ChannelConfig config{.consensus = consensus};
  for (const NodeId& key : keys_of(names)) config.consenters.push_back({.vote_key = key});
  return config;
}

TEST(QuorumCheck, CountsConsentersThatVoteOrAreNew) {
  constexpr ConsensusKind kRaft = ConsensusKind::raft, kBft = ConsensusKind::pbft;
  const struct {
    ConsensusKind consensus;
    const char *current, *next, *voting, *non_voting;
    bool is_accepted, is_accepted_by_force;
  } cases[] = {
      {kBft, "abcd", "abc", "abcd", "", true, true},  {kBft, "abcd", "abc", "abd", "c", false, false},
      {kBft, "abcd", "abc", "abd", "", false, true},  {kBft, "abcd", "abd", "abd", "c", true, true},
      {kBft, "abcd", "abce", "abd", "c", true, true}, {kRaft, "abc", "ac", "ab", "c", false, false},
      {kRaft, "abcd", "abc", "abd", "c", true, true}, {kRaft, "a", "ab", "a", "", true, true},
      {kRaft, "abc", "cba", "", "a", true, true},
  };
  for (const auto& one : cases) {
    SCOPED_TRACE(fmt::format("{} to {} while {} vote", one.current, one.next, one.voting));
    const ChannelConfig current = config_of(one.consensus, one.current);
    const ChannelConfig next = config_of(one.consensus, one.next);
    const ConsenterStates states{keys_of(one.voting), keys_of(one.non_voting)};
    EXPECT_EQ(check_quorum_after_update(current, next, states, false).has_value(), one.is_accepted);
    EXPECT_EQ(check_quorum_after_update(current, next, states, true).has_value(), one.is_accepted_by_force);
  }
}

}  // namespace
}  // namespace hanse::fabric
