// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/last_release_problems.hpp"

#include <gtest/gtest.h>

namespace hanse::admin {
namespace {

TEST(LastReleaseProblems, GetTheSubjectsOfThisRelease) {
  EXPECT_EQ(subject_in_last_release("no link to the node at [::1]:30400: connection refused"), "[::1]:30400");
  EXPECT_EQ(subject_in_last_release("cannot load the new certificates: expired"), port::kRejectedFiles);
  EXPECT_EQ(subject_in_last_release("the previous access policy is still in force: line 3"), port::kRejectedFiles);
  EXPECT_EQ(subject_in_last_release("etcd has lost its data or was restored"), failover::kEtcdLostData);
  EXPECT_EQ(subject_in_last_release("no other member is connected"), "");
}

}  // namespace
}  // namespace hanse::admin
