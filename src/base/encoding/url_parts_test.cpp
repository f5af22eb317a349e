// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/url_parts.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(UrlParts, SplitsAtTheSchemeAndAfterTheAuthority) {
  const auto split = [](std::string_view text) {
    const UrlParts url(text);
    return fmt::format("{}|{}|{}|{}", url.scheme, url.authority, url.target, url.origin);
  };
  EXPECT_EQ(split("https://u@[::1]:1/a?b=c://d"), "https|u@[::1]:1|/a?b=c://d|https://u@[::1]:1");
  EXPECT_EQ(split("ws://host?a/b"), "ws|host|?a/b|ws://host");
  EXPECT_EQ(split("host:1#a"), "|host:1|#a|host:1");
  EXPECT_EQ(split("http://"), "http|||http://");
  EXPECT_EQ(split(""), "|||");
}

TEST(UrlParts, TellsAnEmptySchemeFromAMissingOne) {
  EXPECT_TRUE(UrlParts("://host").has_scheme);
  EXPECT_FALSE(UrlParts("http").has_scheme);
}

}  // namespace
}  // namespace hanse
