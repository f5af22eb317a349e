// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/membership.hpp"

#include <gtest/gtest.h>

namespace hanse::admin {
namespace {

NodeId numbered_node(std::uint8_t number) {
  NodeId id{};
  id.bytes[0] = number;
  return id;
}

GroupSeat seat_in(const std::string& group, std::uint8_t node, const std::vector<std::uint8_t>& sealers) {
  GroupSeat seat{group, numbered_node(node), "", {}};
  for (const std::uint8_t sealer : sealers) seat.members.sealers.push_back({numbered_node(sealer), 1});
  return seat;
}

std::string groups_changed_for(std::uint8_t node) {
  std::vector<GroupSeat> seats{seat_in("first", node, {1, 2, 3}), seat_in("private", node, {1, 2, 4}),
                               seat_in("shared", node, {3, 2, 1})};
  drop_private_groups(seats);
  std::string names;
  for (const GroupSeat& seat : seats) names += seat.group + ' ';
  return names;
}

TEST(Membership, ANewcomerIsNotAdmittedToAPrivateGroup) { EXPECT_EQ(groups_changed_for(9), "first shared "); }

TEST(Membership, AMemberIsChangedOnlyInItsOwnGroups) {
  EXPECT_EQ(groups_changed_for(1), "first private shared ");
  EXPECT_EQ(groups_changed_for(4), "private ");
}

TEST(Membership, PromotingASealerReplacesItsWeight) {
  const GroupSeat seat = seat_in("first", 1, {1, 2});
  EXPECT_EQ(sealers_after(seat, Step::seal, 5), (Sealers{{numbered_node(2), 1}, {numbered_node(1), 5}}));
  EXPECT_EQ(sealers_after(seat, Step::observe, 5), (Sealers{{numbered_node(2), 1}}));
}

}  // namespace
}  // namespace hanse::admin
