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
    const char *current, *next, *voting, *non_voting;
    ConsensusKind consensus;
    bool is_accepted, is_accepted_by_force;
  } cases[] = {
      {"abcd", "abc", "abcd", "", kBft, true, true},  {"abcd", "abc", "abd", "c", kBft, false, false},
      {"abcd", "abc", "abd", "", kBft, false, true},  {"abcd", "abd", "abd", "c", kBft, true, true},
      {"abcd", "abce", "abd", "c", kBft, true, true}, {"abc", "ac", "ab", "c", kRaft, false, false},
      {"abcd", "abc", "abd", "c", kRaft, true, true}, {"a", "ab", "a", "", kRaft, true, true},
      {"abc", "cba", "", "a", kRaft, true, true},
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
