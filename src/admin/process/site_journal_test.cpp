// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/site_journal.hpp"

#include <gtest/gtest.h>

namespace hanse::admin {
namespace {

TEST(SiteJournal, PathsFollowTheSiteWhenItIsMoved) {
  const SiteJournal journal{.command = "site merge DIR",
                            .stops = {{"node0", "/old/node0"}, {"node1", "/old/node1"}},
                            .retired_folders = {"/old/node0/rpc0"}};
  const auto moved = decode_site_journal("/new/node0", encode_site_journal("/old/node0", journal));
  ASSERT_TRUE(moved);
  EXPECT_EQ(moved->stops.at(0).folder, "/new/node0");
  EXPECT_EQ(moved->stops.at(1).folder, "/new/node1");
  EXPECT_EQ(moved->retired_folders.at(0), "/new/node0/rpc0");
}

TEST(SiteJournal, RejectsARecordWithoutACommand) {
  EXPECT_FALSE(decode_site_journal("/site", encode_site_journal("/site", {.is_committed = true})));
}

}  // namespace
}  // namespace hanse::admin
