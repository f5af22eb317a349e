// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/group_status.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

TEST(GroupStatusFile, IsReadAsPeopleSaveIt) {
  const TemporaryFolder folder("status");
  const GroupFolder group = group_in("trade", folder.path());
  EXPECT_EQ(read_status(group).value(), GroupStatus::running);
  ASSERT_TRUE(write_small_file(status_file(group), "removed\n", kPublicMode));
  EXPECT_EQ(read_status(group).value(), GroupStatus::removed);
  std::ofstream(folder.path() / "status") << "\xef\xbb\xbf Stopped \r\n\r\n";
  EXPECT_EQ(read_status(group).value(), GroupStatus::stopped);
  std::ofstream(folder.path() / "status") << "paused";
  EXPECT_FALSE(read_status(group));
}

TEST(GroupsReport, AnswersTheTokenOfARequest) {
  const TemporaryFolder folder("report");
  const std::string token = request_groups(folder.path()).value();
  ASSERT_TRUE(
      write_groups_report(folder.path(), {requested_token(folder.path()), "", {{"a", ""}, {"b", "two\nlines"}}}));
  const GroupsReport report = read_groups_report(folder.path()).value();
  EXPECT_EQ(report.token, token);
  EXPECT_EQ(report.groups, (std::map<std::string, std::string>{{"a", ""}, {"b", "two lines"}}));
  EXPECT_NE(request_groups(folder.path()).value(), token);
}

}  // namespace
}  // namespace hanse::node
