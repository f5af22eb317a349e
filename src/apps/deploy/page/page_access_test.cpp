// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/page_access.hpp"

#include <gtest/gtest.h>

namespace hanse::deploy::page {
namespace {

bool is_allowed(const char* host, const char* origin) {
  return check_same_origin({.fields = {{"Host", host}, {"Origin", origin}}}).has_value();
}

TEST(PageAccess, AcceptsOnlyItsOwnOriginOnLoopback) {
  EXPECT_TRUE(is_allowed("127.0.0.1:4000", ""));
  EXPECT_TRUE(is_allowed("localhost:4000", "http://localhost:4000"));
  EXPECT_FALSE(is_allowed("", ""));
  EXPECT_FALSE(is_allowed("localhost.example:4000", "http://localhost.example:4000"));
  EXPECT_FALSE(is_allowed("127.0.0.1:4000", "http://127.0.0.1:4001"));
  EXPECT_FALSE(is_allowed("127.0.0.1:4000", "null"));
}

TEST(PageAccess, ExchangesTheLinkOnce) {
  PageAccess access;
  EXPECT_FALSE(access.is_session(""));
  EXPECT_FALSE(access.is_session(access.link_token()));
  EXPECT_FALSE(access.open_session(PageAccess().link_token()));
  const auto session = access.open_session(access.link_token());
  ASSERT_TRUE(session);
  EXPECT_TRUE(access.is_session(*session));
  EXPECT_FALSE(access.open_session(access.link_token()));
}

}  // namespace
}  // namespace hanse::deploy::page
