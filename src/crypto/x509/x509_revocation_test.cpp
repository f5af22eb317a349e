// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/x509/x509_revocation.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace hanse::x509 {
namespace {

struct Authority {
  explicit Authority(std::string_view name) : own(create_authority(name, Validity::days(10)).value()) {}
  std::string issue(std::string_view name) const {
    return x509::issue(own, name, Usage::node, Validity::days(1))->certificate;
  }
  std::string revoke(const std::string& lists, std::vector<std::string> certificates,
                     Validity validity = Validity::days(30)) const {
    const auto next = x509::revoke(own, lists, certificates, validity);
    EXPECT_TRUE(next) << next.error().text;
    return next.value_or("");
  }
  Identity own;
};

std::vector<std::size_t> sizes(const std::string& lists) {
  const auto parsed = parse_revocation_lists(lists).value();
  std::vector<std::size_t> out(parsed.size());
  std::ranges::transform(parsed, out.begin(), [](const RevocationList& one) { return one.serials.size(); });
  return out;
}

TEST(Revocation, EachListHasWhatTheLastOneHad) {
  const Authority authority("ca");
  const std::string first = authority.issue("node0"), second = authority.issue("node1");
  const std::string one = authority.revoke("", {first}), two = authority.revoke(one, {second, first});
  const auto lists = parse_revocation_lists(two).value();
  ASSERT_EQ(lists.size(), 1u);
  EXPECT_EQ(lists[0].issuer, "ca");
  EXPECT_EQ(lists[0].next_s - lists[0].issued_s, 30 * 86'400);
  std::vector<std::string> expected{parse_certificate(first)->serial, parse_certificate(second)->serial},
      named = lists[0].serials;
  std::ranges::sort(expected);
  std::ranges::sort(named);
  EXPECT_EQ(named, expected);
  EXPECT_EQ(sizes(authority.revoke(one + two, {})), std::vector<std::size_t>{2}) << "the newest counts";
}

TEST(Revocation, OnlyWhoIssuedACertificateRevokesIt) {
  const Authority ours("ca"), twin("ca");
  const std::string theirs = twin.issue("node0");
  const auto refused = revoke(ours.own, "", std::span(&theirs, 1), Validity::days(1));
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::bad_certificate);
  EXPECT_EQ(sizes(ours.revoke(twin.revoke("", {theirs}), {})), std::vector<std::size_t>{0})
      << "another one's list is not continued";
}

TEST(Revocation, ALaterListReplacesTheOneOfTheSameAuthorityAlone) {
  const Authority ours("ca"), twin("ca"), other("other");
  const std::string first = ours.revoke("", {ours.issue("a")}), later = ours.revoke(first, {ours.issue("b")});
  const std::string of_twin = twin.revoke("", {}), of_other = other.revoke("", {other.issue("c")});
  EXPECT_EQ(sizes(merge_revocation_lists("", first).value()), (std::vector<std::size_t>{1}));
  EXPECT_EQ(sizes(merge_revocation_lists(first + of_twin + of_other, later).value()),
            (std::vector<std::size_t>{0, 1, 2}));
  EXPECT_EQ(sizes(merge_revocation_lists(later, first).value()), (std::vector<std::size_t>{2}))
      << "an old file takes nothing back";
  EXPECT_EQ(merge_revocation_lists(later, later).value(), later);
  EXPECT_EQ(keep_lists_of(other.own.certificate, first + of_other).value(), of_other);
  EXPECT_EQ(keep_lists_of(twin.own.certificate, first).value(), "");
}

TEST(Revocation, ALaterListFromAnOldCopyOfTheCaTakesNothingBack) {
  const Authority ours("ca");
  const std::string real = ours.revoke("", {ours.issue("a")});
  const std::string of_copy = ours.revoke(ours.revoke("", {ours.issue("b")}), {ours.issue("c")});
  const std::string both = merge_revocation_lists(real, of_copy).value();
  EXPECT_EQ(sizes(both), (std::vector<std::size_t>{1, 2}));
  EXPECT_EQ(sizes(merge_revocation_lists(both, ours.revoke(both, {})).value()), (std::vector<std::size_t>{3}));
}

TEST(Revocation, RubbishIsRefused) {
  const Authority authority("ca");
  EXPECT_EQ(parse_revocation_lists("rubbish").error().code, Code::bad_certificate);
  EXPECT_EQ(parse_revocation_lists(authority.own.certificate).error().code, Code::bad_certificate);
  EXPECT_EQ(revoke(authority.own, "rubbish", {}, Validity::days(1)).error().code, Code::bad_certificate);
  const std::string list = authority.revoke("", {});
  EXPECT_FALSE(parse_revocation_lists(list + list.substr(0, list.size() / 2)));
}

}  // namespace
}  // namespace hanse::x509
